package org.quorate.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Observed;
import org.quorate.cli.output.Terminal;
import org.quorate.diff.Hazard;
import org.quorate.diff.Hazards;
import org.quorate.diff.Interruptions;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.model.Design;

/// Says what the result of `fix` interrupts if it is applied to a running cluster.
final class FixInterruptions {

    /// Limits the objects of a design, so that fixing a large one stays quick.
    private static final int MOST_OBJECTS = 500;

    private FixInterruptions() {
    }

    /// Returns the lines to print; empty if the change has no risk and interrupts nothing.
    static List<String> lines(Design before, Design after, Optional<Observed> status) {
        List<ObjectChange> changes = Differences.between(before, after);
        if (changes.isEmpty()) {
            return List.of();
        }
        if (after.topology().elements().size() > MOST_OBJECTS) {
            return List.of("Interruptions were not simulated for this large design. Run 'quorate diff' before you change the cluster.");
        }
        List<Hazard> hazards = Hazards.of(before, after, changes);
        List<String> sentences = new ArrayList<>(Interruptions.of(before, after, changes, hazards, status));
        hazards.forEach(hazard -> sentences.add(hazard.what()));
        if (sentences.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        lines.add("If the cluster is running, plan a maintenance window for these fixes. Use 'quorate diff' for details.");
        sentences.forEach(sentence -> lines.add("  " + Terminal.line(sentence)));
        return lines;
    }
}
