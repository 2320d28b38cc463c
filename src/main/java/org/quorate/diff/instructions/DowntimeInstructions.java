package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.List;
import org.quorate.diff.instructions.Delta.Changed;
import org.quorate.model.Equipment;

/// Names the existing equipment that is off during the work. New equipment is installed in its final place.
record DowntimeInstructions(Delta delta) {

    List<Instruction> all() {
        List<Instruction> work = new ArrayList<>();
        for (Changed<Equipment> change : delta.changed(Equipment.class)) {
            Equipment old = change.old();
            if (delta.isMoved(change)) {
                String text = delta.earlier().nodes().on(old.id())
                        .map(node -> "Put %s into standby, and shut it down for the move".formatted(node.name()))
                        .orElse("Move %s in a maintenance window, because it is off during the move".formatted(old.name()));
                work.add(Instruction.changing(text, List.of(old)));
            } else if (losesOnlyCord(change)) {
                work.add(Instruction.changing("Move the only power cord of %s in a maintenance window".formatted(old.name()), List.of(
                        old)));
            }
        }
        return work;
    }

    private static boolean losesOnlyCord(Changed<Equipment> change) {
        return change.old().supplies().size() == 1 && change.now().supplies().size() == 1
                && !PowerInstructions.sources(change.now()).containsAll(PowerInstructions.sources(change.old()));
    }
}
