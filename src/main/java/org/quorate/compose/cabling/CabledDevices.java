package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.DirectCable;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// The hosts, arrays and PDUs to cable, and the networks that each of them needs.
final class CabledDevices {

    private final Topology topology;
    private final Facts facts;
    private final List<Host> hosts;
    private final List<SharedStorage> arrays;
    private final List<Pdu> pdus;
    private final boolean isAll;
    /// The hosts that run any node, and those that run a cluster node, either directly or in a VM.
    private final Set<ElementId> nodeHosts = new HashSet<>();
    private final Set<ElementId> memberHosts = new HashSet<>();
    private final Map<ElementId, String> remoteAddresses = new HashMap<>();

    /// @param selection devices, or their nodes, racks or sites; without any of these, all devices are cabled
    CabledDevices(Topology topology, Facts facts, Collection<ElementId> selection) {
        this.topology = topology;
        this.facts = facts;
        Set<ElementId> selected = new HashSet<>(selection);
        for (Node node : facts.nodes().all()) {
            node.machine().filter(_ -> selection.contains(node.element())).ifPresent(selected::add);
            Optional<ElementId> host =
                    topology.find(node.machine(), VirtualMachine.class).flatMap(VirtualMachine::host).or(node::machine);
            host.ifPresent(nodeHosts::add);
            host.filter(_ -> node.isClusterNode()).ifPresent(memberHosts::add);
        }
        for (Remote remote : facts.remotes()) {
            remote.node().machine().ifPresent(id -> remote.writtenAddress().ifPresent(address -> remoteAddresses.put(id, address)));
        }
        List<Element> devices = topology.elements().stream().filter(this::takesCables).toList();
        List<Element> picked = devices.stream().filter(device -> isSelected(device, selected)).toList();
        List<Element> chosen = picked.isEmpty() ? devices : picked;
        isAll = chosen.size() == devices.size();
        hosts = only(chosen, Host.class);
        arrays = only(chosen, SharedStorage.class);
        Set<ElementId> sources = hosts.stream().flatMap(host -> host.supplies().stream()).flatMap(supply -> supply.source().stream())
                .collect(Collectors.toCollection(HashSet::new));
        only(chosen, Pdu.class).forEach(pdu -> sources.add(pdu.id()));
        pdus = topology.all(Pdu.class).filter(pdu -> sources.contains(pdu.id())).toList();
    }

    /// Storage that a machine serves uses the ports of that machine.
    private boolean takesCables(Element element) {
        return element instanceof Host || element instanceof Pdu
                || (element instanceof SharedStorage storage && !PlaceTree.of(topology).isInMachine(storage));
    }

    private boolean isSelected(Element device, Set<ElementId> selected) {
        DevicePlace place = DevicePlace.of(topology, device);
        return Stream.of(Optional.of(device.id()), place.rack(), place.site()).flatMap(Optional::stream).anyMatch(selected::contains);
    }

    private static <E> List<E> only(List<Element> elements, Class<E> type) {
        return elements.stream().filter(type::isInstance).map(type::cast).toList();
    }

    List<Host> hosts() {
        return hosts;
    }

    List<SharedStorage> arrays() {
        return arrays;
    }

    List<Pdu> pdus() {
        return pdus;
    }

    /// Whether a host has no port, and gets none on a ring because it runs no cluster node.
    boolean hasBareOutsider() {
        return !memberHosts.isEmpty() && hosts.stream().anyMatch(host -> host.ports().isEmpty() && !memberHosts.contains(host.id()));
    }

    boolean isAll() {
        return isAll;
    }

    /// Whether a machine, or the host of a VM, is among the devices.
    boolean includes(Optional<ElementId> machine) {
        Optional<ElementId> host = topology.find(machine, VirtualMachine.class).flatMap(VirtualMachine::host).or(() -> machine);
        return hosts.stream().anyMatch(each -> host.equals(Optional.of(each.id())));
    }

    /// Returns the address at which the cluster connects to the remote node on a host.
    Optional<String> remoteAddress(ElementId host) {
        return Optional.ofNullable(remoteAddresses.get(host));
    }

    /// Whether a network has direct cables, and no cable to a switch.
    boolean isDirect(ElementId network) {
        return DirectCable.all(topology).stream().anyMatch(cable -> cable.network().equals(network))
                && topology.elements().stream().flatMap(each -> Ports.all(each).stream())
                        .noneMatch(port -> port.network().equals(network) && topology.find(port.through(), Switch.class).isPresent());
    }

    /// Returns the two hosts of a ring or storage network that has no cables and needs no other device, or else none.
    List<Host> directEnds(CableRow row) {
        List<Host> ends = hostsOn(row);
        boolean isComplete = row.purpose() == Network.Purpose.STORAGE || (row.purpose() == Network.Purpose.CLUSTER
                && facts.nodes().clusterNodes().stream().allMatch(node -> includes(node.machine())));
        boolean isFree = topology.elements().stream().filter(each -> !(each instanceof VirtualMachine)).allMatch(each -> Ports.all(each)
                .stream().filter(port -> port.network().equals(row.id())).allMatch(port -> port.through().isEmpty() && ends.contains(
                        each)));
        return ends.size() == 2 && isComplete && isFree ? ends : List.of();
    }

    private List<Host> hostsOn(CableRow row) {
        List<Host> members = new ArrayList<>();
        boolean hasMembers = hosts.stream().anyMatch(host -> memberHosts.contains(host.id()));
        boolean hasNodes = hosts.stream().anyMatch(host -> nodeHosts.contains(host.id()));
        for (Host host : hosts) {
            boolean isUsual = switch (row.purpose()) {
                case CLUSTER -> hasMembers ? memberHosts.contains(host.id()) : facts.nodes().role(host.id()) == MachineRole.OUTSIDE;
                case STORAGE -> !hasNodes || nodeHosts.contains(host.id());
                case SERVICE -> true;
                case MANAGEMENT -> false;
            };
            if (isUsual || hasPort(host, row) || remoteAddress(host.id()).filter(row::contains).isPresent()) {
                members.add(host);
            }
        }
        return members;
    }

    /// Returns the hosts and arrays that have or need ports on a network.
    List<Element> on(CableRow row, List<CableRow> rows) {
        if (row.pattern() == CablePattern.DIRECT) {
            return List.copyOf(directEnds(row));
        }
        List<Element> members = new ArrayList<>(hostsOn(row));
        members.removeIf(host -> Ports.on(host, row.id()).stream().anyMatch(port -> DirectCable.isIn(topology, port)));
        boolean takesArrays = first(rows, Network.Purpose.STORAGE).or(() -> first(rows, Network.Purpose.SERVICE)).equals(Optional.of(row));
        for (SharedStorage array : arrays) {
            boolean isNewNetwork = row.purpose() == Network.Purpose.STORAGE && topology.find(row.id()).isEmpty();
            if (hasPort(array, row) || isNewNetwork || (takesArrays && array.ports().isEmpty())) {
                members.add(array);
            }
        }
        return members;
    }

    private static boolean hasPort(Element device, CableRow row) {
        return !Ports.on(device, row.id()).isEmpty();
    }

    /// Returns the row of a BMC or PDU: that of its port, else that of its address, else the first management network.
    static Optional<CableRow> rowOf(Optional<Port> port, Optional<String> address, List<CableRow> rows) {
        if (port.isPresent()) {
            return rows.stream().filter(row -> row.id().equals(port.get().network())).findFirst();
        }
        return rows.stream().filter(row -> address.filter(row::contains).isPresent()).findFirst()
                .or(() -> first(rows, Network.Purpose.MANAGEMENT).filter(row -> address.filter(row::excludes).isEmpty()));
    }

    static Optional<CableRow> first(List<CableRow> rows, Network.Purpose purpose) {
        return rows.stream().filter(row -> row.isWanted() && row.purpose() == purpose && row.pattern() != CablePattern.DIRECT).findFirst();
    }

    boolean isFibreChannel(Network network) {
        return isFibreChannel(topology, network);
    }

    /// Whether a network is for Fibre Channel, which has no IP addresses and shares no switch with Ethernet.
    static boolean isFibreChannel(Topology topology, Network network) {
        List<SharedStorage> users = topology.all(SharedStorage.class)
                .filter(array -> array.ports().isEmpty() || !Ports.on(array, network.id()).isEmpty()).toList();
        return network.purpose() == Network.Purpose.STORAGE && !users.isEmpty()
                && users.stream().allMatch(array -> array.protocol().filter("FC"::equalsIgnoreCase).isPresent());
    }
}
