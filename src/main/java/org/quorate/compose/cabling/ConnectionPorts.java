package org.quorate.compose.cabling;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.NvSet;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.Value;

/// Relates the connection address of a remote or guest node to the ports of its host or VM.
public final class ConnectionPorts {

    private static final List<Network.Purpose> PREFERRED =
            List.of(Network.Purpose.SERVICE, Network.Purpose.CLUSTER, Network.Purpose.STORAGE, Network.Purpose.MANAGEMENT);

    private final Topology topology;
    /// The networks in which every cluster node has a port.
    private final Set<ElementId> shared;

    public ConnectionPorts(Topology topology) {
        this.topology = topology;
        List<Machine> members =
                topology.all(ClusterNode.class).flatMap(node -> topology.find(node.machine(), Machine.class).stream()).toList();
        shared = topology.all(Network.class).map(Network::id)
                .filter(network -> !members.isEmpty()
                        && members.stream().allMatch(member -> !Ports.on(member, network).isEmpty()))
                .collect(Collectors.toSet());
    }

    /// @param resource the connection of a remote node, or the VM resource of a guest node
    public static Primitive withAddress(Topology topology, Primitive resource, String address) {
        Optional<Value> value = Optional.of(Value.of(address));
        return topology.isRemoteConnection(resource)
                ? resource.withInstanceAttributes(NvSet.with(resource.instanceAttributes(), "server", value))
                : resource.withMetaAttributes(NvSet.with(resource.metaAttributes(), "remote-addr", value));
    }

    /// Returns the networks of a machine's ports, or without ports those of the cluster nodes. The best one for a connection is first.
    public List<Network> networks(Optional<Machine> machine) {
        List<ElementId> own = machine.stream().flatMap(each -> each.ports().stream()).map(Port::network).distinct().toList();
        Stream<Network> candidates = own.isEmpty() ? topology.all(Network.class).filter(network -> shared.contains(network.id()))
                : own.stream().flatMap(id -> topology.find(id, Network.class).stream());
        return candidates.sorted(Comparator.comparing((Network network) -> !shared.contains(network.id()))
                .thenComparingInt(network -> PREFERRED.indexOf(network.purpose()))).toList();
    }

    /// Returns the port address that suits a connection best.
    public Optional<String> portAddress(Machine machine) {
        return networks(Optional.of(machine)).stream().flatMap(network -> Ports.on(machine, network.id()).stream())
                .flatMap(port -> port.fixedAddress().stream()).map(Addresses::plain).findFirst();
    }

    /// Returns the port that takes a new connection address: that in the subnet of the address, or else that with the old address
    /// if its subnet is unknown. In a bond, this is the port that has an address.
    public Optional<Port> portFor(Machine machine, Optional<String> old, String address) {
        List<Port> inSubnet = machine.ports().stream().filter(port -> contains(port, address).orElse(false)).toList();
        Optional<Port> withOld = machine.ports().stream().filter(port -> old.isPresent() && port.address().equals(old))
                .filter(port -> Addresses.isNumeric(address) && contains(port, address).orElse(true)).findFirst();
        return withOld.or(() -> inSubnet.stream().filter(port -> port.address().isPresent()).findFirst())
                .or(() -> inSubnet.stream().findFirst()).filter(port -> !port.isDynamic());
    }

    /// Gives a new connection address to [its port][#portFor], unless a port has it already.
    public Machine following(Machine machine, Optional<String> old, String address) {
        boolean isPresent = machine.ports().stream().flatMap(port -> port.fixedAddress().stream()).map(Addresses::plain)
                .anyMatch(Addresses.plain(address)::equals);
        return portFor(machine, old, address).filter(_ -> !isPresent)
                .map(port -> machine.withPorts(BondAddress.set(machine.ports(), port.network(), port.address(), address))).orElse(machine);
    }

    private Optional<Boolean> contains(Port port, String address) {
        return topology.find(port.network(), Network.class).flatMap(Network::subnet).flatMap(subnet -> Addresses.isIn(address, subnet));
    }
}
