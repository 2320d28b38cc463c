package org.quorate.designfile;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// The machine of a remote or guest node, where the file does not say it (from version 2 of the format on): the only one that has the
/// node's name.
final class MachinesByName {

    private MachinesByName() {
    }

    /// The resources for which a machine follows, as they are with it.
    ///
    /// @param said the keys that the file has at a resource
    static List<Primitive> completed(Topology topology, Function<Primitive, Set<String>> said) {
        Set<ElementId> taken = Stream.concat(topology.all(ClusterNode.class).map(ClusterNode::machine),
                topology.all(Primitive.class).filter(each -> node(topology, each).isPresent()).map(Primitive::machine))
                .flatMap(Optional::stream).collect(Collectors.toSet());
        Map<String, List<Machine>> machines = topology.all(Machine.class).collect(Collectors.groupingBy(Machine::name));
        return topology.all(Primitive.class)
                .filter(each -> each.machine().isEmpty() && !said.apply(each).contains(NodesByHost.AS_WRITTEN))
                .flatMap(each -> machine(topology, each, machines).filter(id -> !taken.contains(id))
                        .map(id -> each.withMachine(Optional.of(id)))
                        .stream())
                .toList();
    }

    private static Optional<String> node(Topology topology, Primitive resource) {
        return topology.isRemoteConnection(resource) ? Optional.of(resource.name()) : resource.guestNode();
    }

    private static Optional<ElementId> machine(Topology topology, Primitive resource, Map<String, List<Machine>> machines) {
        List<Machine> named = node(topology, resource).map(machines::get).orElse(List.of()).stream()
                .filter(each -> topology.isRemoteConnection(resource) || each instanceof VirtualMachine).toList();
        return named.size() == 1 ? Optional.of(named.getFirst().id()) : Optional.empty();
    }
}
