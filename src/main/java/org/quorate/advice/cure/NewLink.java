package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Machine;
import org.quorate.model.NaturalId;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// A corosync link that a design does not have yet.
///
/// @param number  the next one
/// @param network it runs over
record NewLink(int number, Network network) {

    /// The design with the network, on a switch of its own into which every machine with a cluster node is plugged. The switch has a place
    /// and power, and the network a subnet, if others have.
    static Design drawn(Design design, Network network, Installation installation) {
        Facts facts = Facts.of(design.topology());
        Optional<Switch> model = design.topology().all(Switch.class).max(Comparator.comparing(each -> each.place().isPresent()));
        Equipment device = installation.installedBeside(new Switch(NaturalId.free(design.topology().elements(), Switch.class, "new-switch"),
                "new-switch", model.flatMap(Switch::place), List.of(network.id()), model.map(Switch::supplies).orElse(List.of())));
        Set<Machine> machines = new LinkedHashSet<>();
        facts.nodes().clusterNodes().forEach(node -> facts.links().plugged(node.machine()).ifPresent(machines::add));
        String prefix = prefix(design.topology());
        boolean hasSubnets = design.topology().all(Network.class).anyMatch(each -> each.subnet().isPresent());
        Optional<String> subnet = hasSubnets ? Optional.of(prefix + "0/24") : Optional.empty();
        Network added = new Network(network.id(), network.name(), network.purpose(), subnet, network.bonded());
        Design drawn = Edit.put("", List.of(added, device)).apply(design);
        int host = 1;
        for (Machine machine : machines) {
            List<Port> ports = new ArrayList<>(machine.ports());
            ports.add(new Port(network.id(), Optional.of(device.id()), Optional.of(prefix + host++)));
            drawn = Edit.put("", machine.withPorts(ports)).apply(drawn);
        }
        return drawn;
    }

    /// `10.N.0.` of which no subnet, and no address of a node or a port is
    private static String prefix(Topology topology) {
        Set<String> used = new LinkedHashSet<>();
        topology.all(ClusterNode.class).forEach(node -> used.addAll(node.addresses()));
        topology.all(Machine.class).forEach(machine -> machine.ports().forEach(port -> port.address().ifPresent(used::add)));
        topology.all(Network.class).forEach(each -> each.subnet().ifPresent(used::add));
        return Stream.iterate(1, octet -> octet + 1).map("10.%d.0."::formatted).filter(prefix -> used.stream().noneMatch(address -> address.startsWith(prefix))).findFirst().orElseThrow();
    }

    /// Whether addresses are known as far as the nodes have some: a node has one for each link, or none at all.
    boolean fits(Topology topology) {
        Facts facts = Facts.of(topology);
        return topology.all(ClusterNode.class).allMatch(node -> node.addresses().isEmpty())
                || facts.nodes().clusterNodes().stream().map(node -> address(facts, node)).flatMap(Optional::stream).distinct().count() == facts.nodes().clusterNodes().size();
    }

    Design in(Design design) {
        Facts facts = Facts.of(design.topology());
        List<Corosync.Link> links = new ArrayList<>(design.topology().cluster().corosync().links());
        links.add(new Corosync.Link(number, Optional.of(network.id()), Map.of()));
        Design linked = Changes.corosync(design, corosync -> corosync.withLinks(links));
        for (Node node : facts.nodes().clusterNodes()) {
            linked = addressed(linked, node.element(), address(facts, node));
        }
        return linked;
    }

    private static Design addressed(Design design, ElementId node, Optional<String> address) {
        return Changes.element(design, node, ClusterNode.class, each -> each.addresses().isEmpty() || address.isEmpty() ? each
                : each.withAddresses(Stream.concat(each.addresses().stream(), address.stream()).toList()));
    }

    private Optional<String> address(Facts facts, Node node) {
        return facts.links().plugged(node.machine()).stream().flatMap(machine -> machine.ports().stream()).filter(port -> port.network().equals(network.id()))
                .flatMap(port -> port.address().stream()).findFirst();
    }
}
