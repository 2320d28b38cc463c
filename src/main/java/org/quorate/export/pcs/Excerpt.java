package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.InitialDefaults;
import org.quorate.export.Prerequisites;
import org.quorate.export.RuntimeNotes;
import org.quorate.export.WatchdogNotice;
import org.quorate.export.cib.ApplyCommand;
import org.quorate.export.cib.CibElements;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.export.pcs.command.PcsPlanner;
import org.quorate.export.pcs.command.PcsRefusals;
import org.quorate.export.pcs.command.PcsVersion;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.export.pcs.command.Spelling;
import org.quorate.export.pcs.command.Step;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;

/// The commands of one section or of selected elements, with what must be in place and the command that applies them.
final class Excerpt {
    private final PcsPlan plan;
    private final ExportOptions options;
    private final PcsVersion version;
    private final StoredPasswords stored;
    private final ScriptText text = new ScriptText();

    /// @throws IllegalArgumentException if the plan has no such section
    Excerpt(PcsPlan plan, PcsVersion version, ExportOptions options, StoredPasswords stored) {
        this.stored = stored;
        this.plan = plan;
        this.options = options;
        this.version = version;
        List<String> sections = plan.parts().stream().map(Part::section).distinct().toList();
        options.section().filter(section -> !sections.contains(section)).ifPresent(section -> {
            throw new IllegalArgumentException("The pcs script has no commands for the section " + section
                    + (sections.isEmpty() ? "" : ". Use one of: " + String.join(", ", sections)));
        });
    }

    /// The caution for an excerpt that can contain a rule or the writer of its node attribute.
    static Optional<String> caution(Topology topology, ExportOptions options) {
        boolean isConcerned = options.isPartial() && options.section().map(List.of("resources", "constraints")::contains).orElse(true);
        return isConcerned ? RuntimeNotes.singlePush(topology, options) : Optional.empty();
    }

    /// @param replacesDefaults see [InitialDefaults#areReplaced]
    ExportResult render(Topology topology, CibElements cib, boolean replacesDefaults) {
        List<Part> parts = plan.parts().stream().filter(part -> options.section().map(part.section()::equals).orElse(true))
                .map(part -> part.withSteps(part.steps().stream().filter(this::isWanted).toList())).filter(part -> !part.steps().isEmpty()).toList();
        if (parts.isEmpty()) {
            text.comment("The selection needs no pcs command.");
        } else {
            commands(topology, cib, parts, replacesDefaults);
        }
        ExportResult commands = text.result(plan.leftOut()).withWarnings(PcsRefusals.of(topology, parts, PcsRefusals.WILL_REFUSE));
        Set<ElementId> written = commands.origins().stream().flatMap(origin -> origin.elements().stream()).collect(Collectors.toSet());
        List<String> header = new ArrayList<>(caution(topology, options).stream().toList());
        header.addAll(WatchdogNotice.unchecked(topology, options));
        header.addAll(Prerequisites.of(topology, written, stored.toSupply(PcsPlanner.secrets(parts)).stream()
                .map("Set a secret, unless its object exists:  read -rs %1$s; export %1$s"::formatted).toList()));
        return commands.withHeader(header.stream().map(line -> "# " + ShellQuoting.comment(line)).toList());
    }

    /// The commands that read and change the cluster are comments, because users' automation runs an excerpt on its own work.xml.
    /// The subshell lets a failure end the commands, but not the terminal into which they were pasted.
    private void commands(Topology topology, CibElements cib, List<Part> parts, boolean replacesDefaults) {
        text.lines("""
                # 1. In bash, as root on a cluster node, copy the configuration:
                #    (umask 077; pcs cluster cib before.xml && cp before.xml work.xml)
                # 2. Run the following commands. They edit only work.xml, and fail if a selected object exists with other values.
                (
                set -e; trap 'echo "A command failed. Do not apply work.xml." >&2' ERR""");
        text.lines(RepeatableSteps.FUNCTIONS);
        Secrets secrets = PcsPlanner.secrets(parts);
        stored.write(text, secrets);
        if (!secrets.names().isEmpty()) {
            ScriptSnippet.functions(text, "pcs/fill-secrets.bash");
        }
        if (!options.needs().isEmpty()) {
            text.comment("Objects that the selection only needs are created if they are missing. Their values are not compared.");
        }
        if (replacesDefaults) {
            BuildText.withoutInitialSet("work.xml").forEach(text::line);
        }
        new ExistingObjectCheck(topology, options, parts, new ComparedSecrets(stored, secrets)).write(cib, text);
        RepeatableSteps steps = new RepeatableSteps(topology, Spelling.excerpt(version), text);
        String title = "";
        for (Part part : parts) {
            if (!part.title().equals(title)) {
                title = part.title();
                text.line("");
                text.comment(title);
            }
            steps.write(part.steps());
        }
        if (!secrets.names().isEmpty()) {
            text.line("");
            text.line("fill_secrets work.xml " + String.join(" ", secrets.assignments()));
        }
        text.lines("""
                )

                # 3. Review the result with "pcs -f work.xml config". Then apply it:""");
        String push = "pcs cluster cib-push work.xml diff-against=before.xml";
        text.line("#    " + (secrets.names().isEmpty() ? push
                : ApplyCommand.unlessPlaceholder("work.xml", "work.xml has a placeholder. Set each secret, and start again.", push)));
    }

    private boolean isWanted(Step step) {
        return options.select().isEmpty() || step.from().stream().anyMatch(options.select()::contains);
    }
}
