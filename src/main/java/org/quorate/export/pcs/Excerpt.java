package org.quorate.export.pcs;

import java.util.List;
import java.util.Optional;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.RuntimeNotes;
import org.quorate.export.WatchdogNotice;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.export.pcs.command.PcsRefusals;
import org.quorate.export.pcs.command.PcsVersion;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.Spelling;
import org.quorate.export.pcs.command.Step;
import org.quorate.model.Topology;

/// The commands of one section or of selected elements, to be read or to be run by hand on a copy of the configuration.
final class Excerpt {
    private final PcsPlan plan;
    private final ExportOptions options;
    private final PcsVersion version;
    private final ScriptText text = new ScriptText();

    /// @throws IllegalArgumentException if the plan has no such section
    Excerpt(PcsPlan plan, PcsVersion version, ExportOptions options) {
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
        return isConcerned ? RuntimeNotes.singlePush(topology) : Optional.empty();
    }

    ExportResult render(Topology topology) {
        caution(topology, options).ifPresent(text::comment);
        text.comment("Commands for work.xml, a copy of the configuration (pcs cluster cib work.xml)");
        WatchdogNotice.unchecked(topology, options).forEach(text::comment);
        List<Part> parts = plan.parts().stream().filter(part -> options.section().map(part.section()::equals).orElse(true))
                .map(part -> part.withSteps(part.steps().stream().filter(this::isWanted).toList())).filter(part -> !part.steps().isEmpty()).toList();
        text.parts(parts, Spelling.excerpt(version), "");
        return text.result(plan.leftOut()).withWarnings(PcsRefusals.of(topology, parts, PcsRefusals.WILL_REFUSE));
    }

    private boolean isWanted(Step step) {
        return options.select().isEmpty() || step.from().stream().anyMatch(options.select()::contains);
    }
}
