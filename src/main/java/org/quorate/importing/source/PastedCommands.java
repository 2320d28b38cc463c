package org.quorate.importing.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.CommandMerge;
import org.quorate.importing.Form;
import org.quorate.importing.Merged;
import org.quorate.importing.NamedText;
import org.quorate.importing.crmsh.CrmConfiguration;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.InitialCluster;
import org.quorate.importing.pcs.PcsCommands;
import org.quorate.model.Design;
import org.quorate.model.ElementId;

/// The effect of pasted pcs or crm commands on a design. Nothing is executed. If any line has an error, the design is unchanged.
///
/// @param changes  one sentence for each change
/// @param problems errors, warnings and skipped lines
public record PastedCommands(Design design, List<String> changes, List<FileProblem> problems) {

    private static final int MAX_CHARACTERS = 200_000;

    public PastedCommands {
        changes = List.copyOf(changes);
        problems = List.copyOf(problems);
    }

    /// Whether a text has pcs or crm commands that change a cluster, with or without prompts.
    public static boolean areIn(String text) {
        return extracted(text.substring(0, Math.min(text.length(), MAX_CHARACTERS))).files().stream().anyMatch(PastedCommands::isCommands);
    }

    /// @param nodeIds the Corosync id of each cluster node
    public static PastedCommands apply(String text, Design design, Map<ElementId, String> nodeIds) {
        if (text.length() > MAX_CHARACTERS) {
            return refused(design, "The text is longer than the limit of %d characters. Import it as a file.".formatted(MAX_CHARACTERS));
        }
        Source source = extracted(text);
        if (source.files().stream().noneMatch(PastedCommands::isCommands)) {
            return refused(design, "The text has no command that changes a cluster. Start each command with pcs or crm.");
        }
        if (source.files().stream().filter(file -> !Form.of(file.text()).isSupplement()).count() > 1) {
            return refused(design, "The text has both commands and configuration files. Paste only the commands.");
        }
        try {
            return run(source, design, InitialCluster.of(design.topology(), nodeIds));
        } catch (UnusableFileException unusable) {
            return refused(design, unusable.problems().getFirst().message());
        } catch (StackOverflowError tooDeep) {
            return refused(design, "The configuration is nested too deeply. Check its groups and rules.");
        }
    }

    private static PastedCommands run(Source source, Design design, InitialCluster cluster) throws UnusableFileException {
        String text = source.files().getFirst().text();
        boolean isPcs = Form.of(text) == Form.PCS_COMMANDS;
        BiFunction<String, InitialCluster, CibDraft> reader = isPcs ? PcsCommands::apply : CrmConfiguration::apply;
        CibDraft after = reader.apply(text, cluster);
        List<String> lines = text.lines().toList();
        after.lines().close(lines);
        if (!after.lines().errors().isEmpty()) {
            return new PastedCommands(design, List.of(), after.lines().errors());
        }
        CommandMerge merge = new CommandMerge(design, reader.apply("", cluster), after);
        // The pcs reader rejects a command with an unknown effect; the crm reader marks the affected parts.
        Merged merged = merge.merged(isPcs ? List.of() : after.unknown());
        List<FileProblem> problems = new ArrayList<>(after.problems());
        for (String parameter : merge.secretParameters()) {
            problems.add(new FileProblem(Severity.INFO, 0, 0,
                    "The typed value of %s is not stored. The design refers to a secret instead.".formatted(parameter)));
        }
        problems.addAll(source.told());
        problems.addAll(after.lines().skippedLines(lines, 0));
        if (!design.goals().equals(merged.design().goals()) || !design.scenarios().equals(merged.design().scenarios())) {
            problems.addFirst(
                    new FileProblem(Severity.WARNING, 0, 0, "Goals or scenarios that name a deleted or renamed object also change."));
        }
        return new PastedCommands(merged.design(), merged.changes(), problems);
    }

    private static Source extracted(String text) {
        return PastedTextExtractor.of(new NamedText("", text));
    }

    private static boolean isCommands(NamedText file) {
        Form form = Form.of(file.text());
        return form == Form.PCS_COMMANDS || form == Form.CRMSH;
    }

    private static PastedCommands refused(Design design, String message) {
        return new PastedCommands(design, List.of(), List.of(new FileProblem(Severity.ERROR, 0, 0, message)));
    }
}
