package org.quorate.compose.hosts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Port;

/// Chooses the network for an address of a VM that is not a node. Such an address need not be on a corosync link.
final class VmNetworks {

    private final Inventory inventory;
    private final List<Network> networks;
    private final Lazy<List<ElementId>> nodes;

    VmNetworks(Inventory inventory) {
        this.inventory = inventory;
        networks = inventory.all(Network.class).toList();
        nodes = new Lazy<>(() -> inventory.all(ClusterNode.class).map(ClusterNode::id).toList());
    }

    /// The port that a link's columns show if the VM is not on that link.
    static Optional<Port> port(MachineRow row, int link) {
        return defaultPort(row, link).or(() -> row.machine().filter(_ -> link == 0).stream()
                .flatMap(machine -> machine.ports().reversed().stream())
                .filter(port -> row.inventory().find(Optional.of(port.network()), Network.class)
                        .filter(network -> network.purpose() != Network.Purpose.CLUSTER && network.subnet().isPresent()).isPresent())
                .findFirst());
    }

    /// The port on the network for addresses that are in no known subnet.
    static Optional<Port> defaultPort(MachineRow row, int link) {
        return row.inventory().named(Network.class, defaultName(link)).map(Network::id).flatMap(row::portOn);
    }

    private static String defaultName(int link) {
        return link == 0 ? "vm-network" : "vm-network-" + (link + 1);
    }

    /// Keeps the VM's ports on other known networks.
    void write(MachineRow row, int link, String address) {
        Machine machine = row.provideMachine();
        if (machine.ports().stream().anyMatch(port -> port.address().equals(Optional.of(address)))) {
            return;
        }
        ElementId network = provide(link, address);
        Port written = new Port(network, row.portOn(network).flatMap(Port::through), Optional.of(address));
        List<Port> ports = new ArrayList<>(machine.ports());
        row.portOn(network).or(() -> defaultPort(row, link))
                .ifPresentOrElse(old -> ports.set(ports.indexOf(old), written), () -> ports.add(written));
        inventory.put(machine.withPorts(ports));
    }

    private ElementId provide(int link, String address) {
        String name = defaultName(link);
        return IpAddress.parse(address).flatMap(parsed -> containing(link, parsed)).orElseGet(() -> inventory
                .provide(Network.class, name, id -> new Network(id, name, Network.Purpose.SERVICE, Optional.empty(), false)).id());
    }

    private Optional<ElementId> containing(int link, IpAddress address) {
        if (subnets(link).anyMatch(subnet -> subnet.contains(address))) {
            return Optional.of(LinkNetworks.provide(inventory, link));
        }
        return networks.stream().filter(network -> subnet(network).filter(subnet -> subnet.contains(address)).isPresent())
                .map(Network::id).findFirst();
    }

    /// The subnet of a link's network, or else the usual subnets of the cluster nodes' addresses.
    private Stream<Subnet> subnets(int link) {
        return inventory.find(LinkNetworks.find(inventory, link), Network.class).flatMap(VmNetworks::subnet).map(Stream::of)
                .orElseGet(() -> nodes.get().stream().flatMap(id -> inventory.find(Optional.of(id), ClusterNode.class).stream())
                        .flatMap(node -> node.addresses().stream().skip(link).findFirst().flatMap(IpAddress::parse).stream())
                        .map(IpAddress::usualSubnet));
    }

    private static Optional<Subnet> subnet(Network network) {
        return network.subnet().flatMap(Subnet::parse);
    }
}
