package org.quorate.compose.drop;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.services.Location;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.PlaceTree;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.Placement;

/// Chooses the cluster node for a host that has become a managed VM.
final class NearestHost {

    private NearestHost() {
    }

    /// Adds a preference for a node that can run the VM: in its rack, else in its site, else where Pacemaker would start it.
    ///
    /// @param former the host before its conversion
    static Draft preferred(Draft draft, Host former) {
        Primitive vm = draft.resourceOf(draft.find(former.id(), Machine.class).orElseThrow()).orElseThrow();
        Location location = new Location(draft, vm.name(), draft.fresh());
        PlaceTree places = PlaceTree.of(draft.topology());
        List<Element> around = places.around(former);
        Comparator<Node> byDistance = Comparator.comparingLong(
                node -> around.stream().filter(place -> node.machine().filter(id -> places.isIn(id, place.id())).isEmpty()).count());
        List<Node> hosts = draft.facts().locations().allowed(vm).stream().filter(Node::isClusterNode)
                .sorted(byDistance.thenComparing(node -> !runs(draft, vm, node))).toList();
        for (Node host : hosts) {
            Draft trial = draft.next(Edit.put("", location.preference(host.name())).apply(draft.design()));
            if (runs(trial, vm, host) && hasMemory(trial, host)) {
                return trial;
            }
        }
        return draft;
    }

    private static boolean runs(Draft draft, Primitive vm, Node host) {
        return Placement.onceFenced(draft.facts()).node(vm.name()).equals(Optional.of(host.name()));
    }

    /// An unknown size excludes no host.
    private static boolean hasMemory(Draft draft, Node host) {
        Capacity capacity = Capacity.of(draft.facts());
        long needed = capacity.vms().filter(vm -> runs(draft, vm, host)).mapToLong(vm -> capacity.demand(vm).getOrDefault(Capacity.MEMORY,
                0))
                .sum();
        return needed <= capacity.offer(host).getOrDefault(Capacity.MEMORY, Integer.MAX_VALUE);
    }
}
