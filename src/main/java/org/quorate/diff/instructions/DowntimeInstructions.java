package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.List;
import org.quorate.analysis.Node;
import org.quorate.diff.instructions.Delta.Changed;
import org.quorate.model.Equipment;
import org.quorate.text.Ranges;

/// Names the existing equipment that is off during the work. New equipment is installed in its final place.
record DowntimeInstructions(Delta delta) {

    List<Instruction> all() {
        List<Instruction> work = new ArrayList<>();
        List<Equipment> nodeHosts = new ArrayList<>();
        for (Changed<Equipment> change : delta.changed(Equipment.class)) {
            Equipment old = change.old();
            if (delta.isMoved(change) && delta.earlier().nodes().on(old.id()).isPresent()) {
                nodeHosts.add(old);
            } else if (delta.isMoved(change)) {
                String text = "Move %s in a maintenance window, because it is off during the move".formatted(old.name());
                work.add(Instruction.changing(text, List.of(old)));
            } else if (losesOnlyCord(change)) {
                work.add(Instruction.changing("Move the only power cord of %s in a maintenance window".formatted(old.name()), List.of(
                        old)));
            }
        }
        if (!nodeHosts.isEmpty()) {
            work.add(Instruction.changing(standby(nodeHosts), nodeHosts));
        }
        return work;
    }

    private String standby(List<Equipment> hosts) {
        List<String> nodes = hosts.stream().flatMap(host -> delta.earlier().nodes().on(host.id()).stream()).map(Node::name).toList();
        return nodes.size() == 1 ? "Put %s into standby, and shut it down for the move".formatted(nodes.getFirst())
                : "Move %s one at a time. Put each node into standby, and shut it down for the move".formatted(Ranges.all(nodes));
    }

    private static boolean losesOnlyCord(Changed<Equipment> change) {
        return change.old().supplies().size() == 1 && change.now().supplies().size() == 1
                && !PowerInstructions.sources(change.now()).containsAll(PowerInstructions.sources(change.old()));
    }
}
