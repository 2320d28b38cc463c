package org.quorate.importing.survey;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.Asset;
import org.quorate.importing.survey.Interfaces.Address;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.NaturalId;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;

/// Makes a network of each subnet in which machines have addresses, plugs the machines in, and finds the networks of corosync's links.
/// Ports and links that a design has already stay.
public final class Networks {

    private final Map<ElementId, MachineText> said;
    private final Map<ElementId, Interfaces> interfaces = new LinkedHashMap<>();
    /// addresses that the cluster moves belong to no machine
    private final Set<String> floating;
    private Topology topology;

    private Networks(Topology topology, Map<ElementId, MachineText> said) {
        this.topology = topology;
        this.said = said;
        said.forEach((machine, text) -> interfaces.put(machine, new Interfaces(text.text())));
        floating = topology.all(Primitive.class)
                .flatMap(primitive -> AgentDescriptions.bundled().of(primitive).provided(Asset.ADDRESS))
                .collect(Collectors.toSet());
    }

    /// The topology with what the machines say. Where it has a network without a subnet, any address may be in that one: nothing is added.
    public static Topology in(Topology topology, Map<ElementId, MachineText> said) {
        return said.isEmpty() || topology.all(Network.class).anyMatch(network -> network.subnet().isEmpty()) ? topology
                : new Networks(topology, said).plugged();
    }

    private Topology plugged() {
        interfaces.keySet()
                .forEach(id -> topology.find(id, Machine.class).filter(machine -> machine.ports().isEmpty()).ifPresent(this::plug));
        Corosync corosync = topology.cluster().corosync();
        return topology.withCluster(topology.cluster().withCorosync(corosync.withLinks(links().stream()
                .map(link -> new Corosync.Link(link.number(), link.network().or(() -> carrier(link)), link.options())).toList())));
    }

    private List<Corosync.Link> links() {
        return topology.cluster().corosync().links();
    }

    private Stream<Address> addresses(ElementId machine) {
        return Stream.ofNullable(interfaces.get(machine)).flatMap(own -> own.addresses().stream())
                .filter(address -> !floating.contains(address.address()));
    }

    private void plug(Machine machine) {
        Map<List<String>, Port> ports = new LinkedHashMap<>();
        addresses(machine.id()).forEach(address -> ports.putIfAbsent(List.of(address.device(), address.subnet()),
                new Port(known(address.subnet()).orElseGet(() -> added(address.subnet())), Optional.empty(),
                        Optional.of(address.isDynamic() ? "dhcp" : address.address()))));
        topology = topology.withElements(topology.elements().with(machine.withPorts(List.copyOf(ports.values()))));
    }

    private Optional<ElementId> known(String subnet) {
        return topology.all(Network.class).filter(network -> network.subnet().equals(Optional.of(subnet))).map(Network::id).findFirst();
    }

    private ElementId added(String subnet) {
        Optional<Corosync.Link> link = links().stream().filter(each -> ends(each).anyMatch(end -> isIn(end, subnet))).findFirst();
        ElementId id = NaturalId.free(topology.elements(), Network.class,
                link.map(each -> "ring" + each.number()).orElseGet(() -> "net-" + subnet.replaceFirst(":*/.*", "")));
        topology = topology.withElements(topology.elements().with(new Network(id, id.value(),
                link.isPresent() ? Network.Purpose.CLUSTER : Network.Purpose.SERVICE, Optional.of(subnet),
                isBonded(subnet).orElse(false))));
        return id;
    }

    /// Empty: not known. A virtual machine does not see the cards of its host.
    private Optional<Boolean> isBonded(String subnet) {
        List<Optional<Boolean>> answers = new ArrayList<>();
        interfaces.forEach((machine, own) -> addresses(machine).filter(address -> address.subnet().equals(subnet))
                .forEach(address -> answers.add(own.isBonded(address.device())
                        .filter(bonded -> bonded || !Objects.requireNonNull(said.get(machine)).isVirtual()))));
        return answers.contains(Optional.of(false)) ? Optional.of(false) : answers.stream().flatMap(Optional::stream).findFirst();
    }

    /// The one network that has all ends of a link. A network is bonded or not, and a single link is judged by that: where it is not known,
    /// such a link gets no network.
    private Optional<ElementId> carrier(Corosync.Link link) {
        List<String> ends = ends(link).toList();
        return interfaces.keySet().stream().flatMap(this::addresses).map(Address::subnet).distinct()
                .filter(subnet -> !ends.isEmpty() && ends.stream().allMatch(end -> isIn(end, subnet)))
                .filter(subnet -> links().size() > 1 || isBonded(subnet).isPresent()).flatMap(subnet -> known(subnet).stream())
                .filter(this::reachesAll).findFirst();
    }

    private boolean reachesAll(ElementId network) {
        return topology.all(ClusterNode.class).flatMap(node -> topology.find(node.machine(), Machine.class).stream()).map(Machine::ports)
                .allMatch(ports -> ports.isEmpty() || ports.stream().anyMatch(port -> port.network().equals(network)));
    }

    private Stream<String> ends(Corosync.Link link) {
        int index = links().indexOf(link);
        return topology.all(ClusterNode.class).flatMap(node -> node.addresses().stream().skip(index).limit(1))
                .map(end -> interfaces.values().stream().flatMap(own -> own.resolved(end).stream()).findFirst().orElse(end));
    }

    private static boolean isIn(String address, String subnet) {
        return Interfaces.subnet(address, Integer.parseInt(subnet.substring(subnet.indexOf('/') + 1))).equals(Optional.of(subnet));
    }
}
