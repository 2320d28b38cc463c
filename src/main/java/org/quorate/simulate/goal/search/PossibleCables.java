package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.cabling.UncabledQnetd;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.hardware.PortSwitches;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Attachment;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.DirectCable;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteCables;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.goal.MissingFact;

/// Lists the [PossibleDependency]s on switches: the cables, ports and networks that a design leaves out.
final class PossibleCables {

    private final Facts facts;
    private final Lazy<Map<Part, List<Part>>> devicesByNeed = new Lazy<>(this::findDevicesByNeed);
    private final Topology topology;
    private final List<Switch> switches;
    private final List<PossibleDependency> all = new ArrayList<>();

    private PossibleCables(Facts facts) {
        this.facts = facts;
        topology = facts.topology();
        switches = topology.all(Switch.class).toList();
    }

    static List<PossibleDependency> of(Facts facts) {
        PossibleCables found = new PossibleCables(facts);
        if (!found.switches.isEmpty()) {
            found.topology.all(Host.class).forEach(found::addHost);
            facts.asWritten().all(VirtualMachine.class).forEach(found::addVirtualPorts);
            found.topology.all(SharedStorage.class).forEach(found::addStorage);
            found.topology.all(Pdu.class).forEach(found::addPdu);
            facts.nodes().clusterNodes().stream().filter(found::hasPorts).forEach(found::addLinks);
            found.topology.all(Primitive.class).forEach(found::addClients);
            found.addStoragePaths();
            found.addRemoteAddresses();
            found.addUplinks();
            UncabledQnetd.in(facts).ifPresent(found::addQnetd);
            found.topology.all(Site.class).forEach(found::addTransit);
        }
        return found.all;
    }

    /// Returns the switches that carry a storage network, or all ports of a storage.
    static List<ElementId> storageSwitches(Facts facts) {
        List<ElementId> networks = networks(facts.topology(), Network.Purpose.STORAGE::equals);
        Set<Set<ElementId>> ofStorages =
                facts.topology().all(SharedStorage.class).map(each -> through(each.ports().stream())).collect(Collectors.toSet());
        return facts.topology().all(Switch.class)
                .filter(each -> !Collections.disjoint(each.networks(), networks) || ofStorages.contains(Set.of(each.id()))).map(Element::id)
                .toList();
    }

    private void addHost(Host host) {
        Part whole = Part.of(host.id());
        if (host.ports().stream().allMatch(port -> DirectCable.isIn(topology, port))) {
            all.add(new PossibleDependency(MissingFact.PORTS, whole, host.name(), carrying(List.of()), List.of(whole)));
        }
        for (int number = 1; number <= host.ports().size(); number++) {
            Port port = host.ports().get(number - 1);
            if (port.through().isEmpty()) {
                Part part = Part.port(host.id(), number);
                all.add(new PossibleDependency(MissingFact.SWITCH, part, "port %d of %s".formatted(number, host.name()),
                        candidates(host.id(), port), List.of(part)));
            }
        }
        Part bmc = Part.controller(host.id());
        for (ManagementController controller : host.controller().stream().toList()) {
            addAppliance(bmc, "the BMC of " + host.name(), host.bmcPort(), controller.address(), List.of(bmc));
        }
    }

    /// A VM's port on a network where its host has none can share any port of the host.
    private void addVirtualPorts(VirtualMachine vm) {
        Optional<Host> host = topology.find(vm.host(), Host.class);
        for (int number = 1; host.isPresent() && number <= vm.ports().size(); number++) {
            Port port = vm.ports().get(number - 1);
            if (port.through().isEmpty() && PortSwitches.lacksPort(host.get(), port.network())) {
                all.add(new PossibleDependency(MissingFact.PORTS, Part.of(host.get().id()), "port %d of %s".formatted(number, vm.name()),
                        carrying(List.of()), List.of(Part.port(vm.id(), number))));
            }
        }
    }

    private void addQnetd(UncabledQnetd qnetd) {
        Part whole = Part.of(qnetd.device().id());
        all.add(new PossibleDependency(MissingFact.PORTS, whole, qnetd.device().name(), qnetd.switches(), List.of(whole)));
    }

    /// A site link names no switch. A site between two others is assumed to pass their traffic only while one of its switches works.
    private void addTransit(Site site) {
        List<SiteLink> links =
                topology.all(SiteLink.class).filter(link -> link.from().equals(site.id()) || link.to().equals(site.id())).toList();
        long neighbours = links.stream().map(link -> link.from().equals(site.id()) ? link.to() : link.from()).distinct().count();
        if (neighbours > 1) {
            List<ElementId> own = switches.stream().map(Element::id)
                    .filter(id -> Endpoints.of(facts).of(Part.of(id)).site().equals(Optional.of(site.id()))).toList();
            all.add(new PossibleDependency(MissingFact.UPLINKS, Part.of(site.id()), "the route through " + site.name(), own,
                    links.stream().map(link -> Part.of(link.id())).toList(), own));
        }
    }

    /// A PDU without a network keeps its power. Only its fence devices fail.
    private void addPdu(Pdu pdu) {
        if (pdu.port().flatMap(Port::through).isPresent()) {
            return;
        }
        List<Part> devices = devicesByNeed.get().getOrDefault(Part.of(pdu.id()), List.of());
        addAppliance(Part.of(pdu.id()), "the port of " + pdu.name(), pdu.port(), pdu.address(), devices);
    }

    /// Returns the fence devices whose destination needs each part.
    private Map<Part, List<Part>> findDevicesByNeed() {
        Map<Part, List<Part>> devices = new HashMap<>();
        for (Node node : facts.nodes().clusterNodes().stream().limit(1).toList()) {
            for (FenceDevice device : facts.fencing().devices()) {
                List<Part> needs = Flows.of(facts).fencing(node, device, node).stream()
                        .flatMap(flow -> flow.destinations().getFirst().needs().stream()).distinct().toList();
                needs.forEach(need -> devices.computeIfAbsent(need, _ -> new ArrayList<>()).add(Part.of(device.primitive().id())));
            }
        }
        return devices;
    }

    private void addAppliance(Part part, String subject, Optional<Port> port, Optional<String> address, List<Part> losses) {
        if (port.flatMap(Port::through).isEmpty()) {
            List<ElementId> candidates = port.map(own -> candidates(part.element(), own))
                    .orElseGet(() -> carrying(address.flatMap(Endpoints.of(facts)::network).stream().toList()));
            all.add(new PossibleDependency(MissingFact.SWITCH, part, subject, candidates, losses));
        }
    }

    private void addStorage(SharedStorage storage) {
        Part whole = Part.of(storage.id());
        List<ElementId> storageNetworks = networks(topology, Network.Purpose.STORAGE::equals);
        boolean isInMachine = PlaceTree.of(topology).isInMachine(storage);
        if (storage.ports().isEmpty() && !isInMachine && (!storageNetworks.isEmpty() || mayUseEthernet(storage))) {
            all.add(new PossibleDependency(MissingFact.PORTS, whole, storage.name(), carrying(storageNetworks), List.of(whole)));
        }
        List<ElementId> known = storage.ports().stream().flatMap(port -> port.through().stream()).toList();
        List<ElementId> candidates = storage.ports().stream().filter(port -> port.through().isEmpty())
                .flatMap(port -> candidates(storage.id(), port).stream()).distinct().toList();
        all.add(new PossibleDependency(MissingFact.SWITCH, whole, storage.name(), candidates, List.of(whole), known));
    }

    /// Fibre Channel and SAS do not pass the switches of other networks.
    private boolean mayUseEthernet(SharedStorage storage) {
        return storage.protocol().filter(protocol -> protocol.strip().matches("(?i)fc|fibre ?channel|nvme.?fc|sas")).isEmpty();
    }

    private boolean hasPorts(Node node) {
        return Links.of(facts).plugged(node.machine()).isPresent();
    }

    /// A Corosync link on an unknown network, or on one where its node has no port, can share any port of the node.
    private void addLinks(Node node) {
        List<Flow> links = Flows.of(facts).membership(node, node);
        for (int number = 0; number < links.size(); number++) {
            List<Attachment> ends = links.get(number).source().attachments();
            Part link = number < Links.of(facts).count() ? Part.link(node.element(), number) : Part.of(node.element());
            String subject = "Corosync link %d of %s".formatted(number, node.name());
            if (ends.stream().allMatch(end -> end.ports().isEmpty())) {
                MissingFact fact =
                        links.get(number).source().address().isPresent() || !ends.isEmpty() ? MissingFact.PORTS : MissingFact.ADDRESS;
                Part owner = Part.of(fact == MissingFact.PORTS ? node.machine().orElse(node.element()) : node.element());
                all.add(new PossibleDependency(fact, owner, subject, carrying(List.of()),
                        List.of(link)));
            }
        }
    }

    /// Clients reach a floating IP address over unknown ports if its network is unknown, or if a node has no port on it.
    private void addClients(Primitive resource) {
        Part part = Part.of(resource.id());
        for (Node first : facts.nodes().clusterNodes().stream().limit(1).toList()) {
            for (Flow flow : Flows.of(facts).of(resource, first)) {
                if (flow.purpose() != Flow.Purpose.CLIENTS) {
                    continue;
                }
                List<ElementId> networks = flow.source().attachments().stream().map(Attachment::network).toList();
                String subject = "the path of clients to " + resource.name();
                if (networks.isEmpty()) {
                    addUnknownNetwork(part, subject);
                }
                for (Node node : networks.isEmpty() ? List.<Node>of() : Flows.of(facts).places(resource)) {
                    if (hasPorts(node) && networksOf(Endpoints.of(facts).of(node)).noneMatch(networks::contains)) {
                        all.add(new PossibleDependency(MissingFact.PORTS, Part.of(node.machine().orElseThrow()),
                                subject + " on " + node.name(), carrying(List.of()), List.of(part)));
                    }
                }
            }
        }
    }

    /// A node without a port on the storage network of its volumes can reach them through a single switch. That can be worse than the
    /// loss of the node, because a mount hangs.
    private void addStoragePaths() {
        List<ElementId> storageNetworks = networks(topology, Network.Purpose.STORAGE::equals);
        Set<PossibleDependency> paths = new LinkedHashSet<>();
        for (Node first : storageNetworks.isEmpty() ? List.<Node>of() : facts.nodes().clusterNodes().stream().limit(1).toList()) {
            for (Primitive resource : topology.all(Primitive.class).toList()) {
                for (Flow flow : Flows.of(facts).of(resource, first)) {
                    if (flow.purpose() == Flow.Purpose.STORAGE) {
                        paths.addAll(storagePaths(flow.destinations(), storageNetworks, Flows.of(facts).places(resource)));
                    }
                }
            }
        }
        all.addAll(paths);
    }

    private List<PossibleDependency> storagePaths(List<Endpoint> copies, List<ElementId> storageNetworks, List<Node> users) {
        List<ElementId> networks = copies.stream().flatMap(PossibleCables::networksOf).distinct().toList();
        if (networks.isEmpty() || !storageNetworks.containsAll(networks)) {
            return List.of();
        }
        List<Part> arrays = copies.stream().flatMap(copy -> copy.needs().stream().limit(1)).toList();
        List<PossibleDependency> paths = new ArrayList<>();
        for (Node node : users) {
            boolean isUncabled = node.kind() != Node.Kind.GUEST && networksOf(Endpoints.of(facts).of(node)).noneMatch(networks::contains);
            node.machine().filter(_ -> isUncabled).ifPresent(machine -> paths.add(new PossibleDependency(MissingFact.PORTS,
                    Part.of(machine), "the storage path of " + node.name(), carrying(networks), arrays)));
        }
        return paths;
    }

    private void addUnknownNetwork(Part resource, String subject) {
        List<Network> withoutSubnet = topology.all(Network.class).filter(each -> each.subnet().isEmpty()).toList();
        Optional<Network> likely = withoutSubnet.stream().filter(each -> each.purpose() == Network.Purpose.SERVICE).findFirst()
                .or(() -> withoutSubnet.stream().findFirst());
        all.add(new PossibleDependency(likely.isPresent() ? MissingFact.SUBNET : MissingFact.ADDRESS,
                likely.map(network -> Part.of(network.id())).orElse(resource), subject,
                carrying(withoutSubnet.stream().map(Element::id).toList()), List.of(resource)));
    }

    /// The connection to a remote node whose address is on no known network can use any of its ports.
    private void addRemoteAddresses() {
        for (Node holder : facts.nodes().clusterNodes().stream().limit(1).toList()) {
            facts.remotes().stream().filter(remote -> remote.node().kind() == Node.Kind.REMOTE).forEach(remote -> {
                Endpoint end = Flows.of(facts).remoteConnection(holder, remote).destinations().getFirst();
                Part connection = Part.of(remote.resource().id());
                if (networksOf(end).distinct().count() > 1) {
                    all.add(new PossibleDependency(MissingFact.ADDRESS, connection, "the connection to " + remote.node().name(),
                            end.attachments().stream().flatMap(each -> each.through().stream()).distinct().toList(), List.of(connection)));
                }
            });
        }
    }

    /// A switch that lists no uplink may need one that others use as theirs, or that has no cable at all. If no host is connected to it,
    /// it may need any switch that has hosts. Two switches that serve one object side by side do not need each other.
    private void addUplinks() {
        Set<ElementId> targets = new HashSet<>();
        SiteCables cables = SiteCables.of(topology);
        switches.forEach(each -> SwitchPairs.uplinks(topology, each).stream().filter(other -> !cables.join(each.id(), other))
                .forEach(targets::add));
        List<Set<ElementId>> ofHosts = topology.all(Host.class).map(host -> through(host.ports().stream())).distinct().toList();
        List<Set<ElementId>> ofObjects = new ArrayList<>(ofHosts);
        topology.all(SharedStorage.class).forEach(each -> ofObjects.add(through(each.ports().stream())));
        topology.all(Pdu.class).forEach(pdu -> ofObjects.add(through(pdu.port().stream())));
        topology.all(Host.class).forEach(host -> ofObjects.add(through(host.controller().flatMap(ManagementController::port).stream())));
        Set<ElementId> withHosts = ofHosts.stream().flatMap(Set::stream).collect(Collectors.toSet());
        Set<ElementId> cabled = ofObjects.stream().flatMap(Set::stream).collect(Collectors.toSet());
        for (Switch edge : switches) {
            boolean hasUplinks = !SwitchPairs.uplinks(topology, edge).isEmpty();
            if (hasUplinks || targets.contains(edge.id()) || cables.endAt(edge) || !cabled.contains(edge.id())) {
                continue;
            }
            Set<ElementId> peers =
                    ofObjects.stream().filter(own -> own.contains(edge.id())).flatMap(Set::stream).collect(Collectors.toSet());
            List<ElementId> candidates = switches.stream().filter(other -> !Collections.disjoint(other.networks(), edge.networks()))
                    .map(Element::id).filter(other -> !peers.contains(other))
                    .filter(other -> targets.contains(other) || !cabled.contains(other)
                            || (withHosts.contains(other) && !withHosts.contains(edge.id()))).toList();
            all.add(new PossibleDependency(MissingFact.UPLINKS, Part.of(edge.id()), edge.name(), candidates, List.of(Part.of(edge.id()))));
        }
    }

    private static Set<ElementId> through(Stream<Port> ports) {
        return ports.flatMap(port -> port.through().stream()).collect(Collectors.toSet());
    }

    private static Stream<ElementId> networksOf(Endpoint endpoint) {
        return endpoint.attachments().stream().map(Attachment::network);
    }

    private List<ElementId> candidates(ElementId owner, Port port) {
        Stream<ElementId> unspecified = switches.stream().filter(each -> each.networks().isEmpty()).map(Element::id);
        return Stream.concat(facts.portSwitches().candidates(owner, port).stream(), unspecified).distinct().toList();
    }

    /// Returns the switches that carry one of some networks or do not list theirs. Without networks, it returns all.
    private List<ElementId> carrying(List<ElementId> networks) {
        return switches.stream()
                .filter(each -> networks.isEmpty() || each.networks().isEmpty() || !Collections.disjoint(each.networks(), networks))
                .map(Element::id).toList();
    }

    private static List<ElementId> networks(Topology topology, Predicate<Network.Purpose> purpose) {
        return topology.all(Network.class).filter(each -> purpose.test(each.purpose())).map(Element::id).toList();
    }
}
