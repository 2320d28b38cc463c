package org.quorate.export.deployment;

import java.util.ArrayList;
import java.util.List;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.finding.LeftOut;
import org.quorate.text.WordWrap;

/// Writes the steps of a deployment as plain text. A command is never wrapped, so that it can be pasted.
final class StepsText {

    private static final int WIDTH = 95;
    private static final String INDENT = "   ";

    private StepsText() {
    }

    static String of(String cluster, List<DeploymentStep> steps, List<String> errors, DeploymentFiles files) {
        List<String> lines = new ArrayList<>(List.of("Deployment of the " + PcsPlan.phrase(ShellQuoting.comment(cluster)),
                Deployment.CAUTION, "Run one command at a time, and stop if it fails."));
        addList(lines, "Errors in the design:", errors);
        addList(lines, "Warnings:", files.warnings());
        addList(lines, "Converted or not exported:", files.leftOut().stream().map(LeftOut::message).toList());
        for (int i = 0; i < steps.size(); i++) {
            DeploymentStep step = steps.get(i);
            lines.addAll(List.of("", (i + 1) + ". " + step.title()));
            addParagraph(lines, step.place() + ".");
            step.notes().forEach(note -> addParagraph(lines, note));
            step.commands().forEach(command -> lines.add(INDENT + INDENT + command));
        }
        return String.join("\n", lines) + "\n";
    }

    /// Does not wrap the items, because they can contain commands.
    private static void addList(List<String> lines, String heading, List<String> items) {
        if (!items.isEmpty()) {
            lines.addAll(List.of("", heading));
            items.forEach(item -> lines.add(INDENT + "- " + ShellQuoting.comment(item)));
        }
    }

    private static void addParagraph(List<String> lines, String text) {
        WordWrap.lines(text, WIDTH).forEach(line -> lines.add(INDENT + line));
    }
}
