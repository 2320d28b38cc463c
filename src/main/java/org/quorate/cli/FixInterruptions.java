package org.quorate.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.effective.Observed;
import org.quorate.cli.output.Terminal;
import org.quorate.diff.Interruptions;
import org.quorate.model.Design;

/// Says what the result of `fix` interrupts if it is applied to a running cluster.
final class FixInterruptions {

    private FixInterruptions() {
    }

    /// Returns the lines to print; empty if the change has no risk and interrupts nothing.
    static List<String> lines(Design before, Design after, Optional<Observed> status) {
        List<String> sentences = Interruptions.ofProposal(before, after, status, true);
        if (sentences.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        lines.add("If the cluster is running, plan a maintenance window for these fixes. Use 'quorate diff' for details.");
        sentences.forEach(sentence -> lines.add("  " + Terminal.line(sentence)));
        return lines;
    }
}
