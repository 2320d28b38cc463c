package org.quorate.analysis.effective;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// A cluster node that does not say on which machine it runs, runs on the host of its name, or else on the VM of its name.
public final class HostsByName {

    private HostsByName() {
    }

    /// @return the same object where every node says it, or has no such host
    public static Topology in(Topology topology) {
        List<ClusterNode> silent = topology.all(ClusterNode.class).filter(node -> node.machine().isEmpty()).toList();
        if (silent.isEmpty()) {
            return topology;
        }
        Set<ElementId> taken = new HashSet<>();
        topology.all(ClusterNode.class).flatMap(node -> node.machine().stream()).forEach(taken::add);
        Map<String, ElementId> free = new HashMap<>();
        topology.all(Host.class).filter(host -> !taken.contains(host.id())).forEach(host -> free.putIfAbsent(host.name(), host.id()));
        topology.all(Primitive.class).filter(each -> topology.isRemoteConnection(each) || each.guestNode().isPresent())
                .flatMap(each -> each.machine().stream()).forEach(taken::add);
        topology.all(VirtualMachine.class).filter(vm -> !taken.contains(vm.id())).forEach(vm -> free.putIfAbsent(vm.name(), vm.id()));
        List<ClusterNode> found = silent.stream().filter(node -> free.containsKey(node.name()))
                .map(node -> node.withMachine(Optional.of(Objects.requireNonNull(free.get(node.name()))))).toList();
        return found.isEmpty() ? topology : topology.withElements(topology.elements().with(found));
    }
}
