package org.quorate.simulate.goal.search;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.Services;

/// Defines `duringMaintenance`: one cluster node is shut down, or one remote node that can run a service is in standby.
record Maintenance(List<Node> nodes) {

    static Maintenance of(Facts facts) {
        return facts.keep(Maintenance.class, () -> new Maintenance(nodes(facts)));
    }

    private static List<Node> nodes(Facts facts) {
        Set<Node> eligible = new HashSet<>();
        for (Services.Unit unit : Services.of(facts).units()) {
            if (unit.isService()) {
                eligible.addAll(facts.locations().allowed(unit.resource()));
            }
        }
        return facts.nodes().all().stream()
                .filter(node -> node.isClusterNode() || (node.kind() == Node.Kind.REMOTE && eligible.contains(node))).toList();
    }

    /// Returns the event that begins the maintenance of a node.
    static Event start(Node node) {
        return node.isClusterNode() ? new Event.Shutdown(Part.of(node.element())) : new Event.Standby(node.name(), true);
    }

    boolean beginsWith(Event event) {
        return nodes.stream().map(Maintenance::start).anyMatch(event::equals);
    }
}
