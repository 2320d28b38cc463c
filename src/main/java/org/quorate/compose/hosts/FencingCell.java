package org.quorate.compose.hosts;

import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.table.Table.Cell;
import org.quorate.compose.table.Table.State;
import org.quorate.simulate.sweep.NodeFenceability;
import org.quorate.text.Count;

/// Summarises how the machine of a row is fenced.
final class FencingCell {

    private FencingCell() {
    }

    /// @param sharesBmc whether another host has the same BMC address
    static Cell of(MachineRow row, boolean sharesBmc) {
        Facts facts = row.inventory().facts();
        Fencing fencing = facts.fencing();
        Optional<Node> found = row.fencedNode().flatMap(facts.nodes()::find);
        if (found.isEmpty()) {
            return Cell.readOnly(row.role() == Role.GUEST_NODE ? "By its host" : "", State.INACTIVE);
        }
        Node node = found.get();
        NodeFenceability answer = NodeFenceability.of(facts, node);
        if (!fencing.isKnown()) {
            return Cell.readOnly("Unknown", State.UNKNOWN);
        } else if (!fencing.isEnabled()) {
            return Cell.readOnly("Disabled", State.ERROR);
        } else if (!answer.isNeeded()) {
            return Cell.readOnly("Only member", State.INACTIVE);
        } else if (!fencing.isCovered(node)) {
            return Cell.readOnly("Not fenced", State.ERROR);
        } else if (row.bmcDevice().flatMap(device -> fencing.device(device.name())).filter(device -> sharesBmc
                || row.host().filter(host -> facts.fenceWiring().misses(device, node.name(), host)).isPresent()).isPresent()) {
            return Cell.readOnly("Wrong BMC", State.ERROR);
        }
        String levels = Count.of(Math.max(1, fencing.levels(node.name()).size()), "level");
        return switch (answer.assurance()) {
            case WORKS -> Cell.readOnly(levels, State.GOOD);
            case HAS_DEVICE -> Cell.readOnly(levels, State.UNKNOWN);
            case CONDITIONAL -> Cell.readOnly(levels, State.OPEN);
            case UNKNOWN -> Cell.readOnly("Unknown", State.UNKNOWN);
            case IMPOSSIBLE -> Cell.readOnly("Not fenced", State.ERROR);
        };
    }
}
