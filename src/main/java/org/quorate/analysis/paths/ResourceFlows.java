package org.quorate.analysis.paths;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.agents.Traffic;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.DirectCable;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.VirtualMachine;

/// Derives the flows of resources and VMs from their volumes and the agent catalogue.
final class ResourceFlows {

    private static final String INTERFACE = "interface:";
    private static final Pattern SEPARATOR = Pattern.compile("[\\s,]+");

    private final Facts facts;
    private final Endpoints endpoints;
    private final List<SharedVolume> volumes;
    private final Lazy<ServicePorts> servicePorts;
    private final Lazy<Set<Node>> guestsBehindAddresses = new Lazy<>(this::findGuestsBehindAddresses);
    private final Lazy<Set<String>> replicationAddresses = new Lazy<>(this::findReplicationAddresses);
    private final Map<String, Optional<ElementId>> interfaces = new ConcurrentHashMap<>();

    ResourceFlows(Facts facts) {
        this.facts = facts;
        endpoints = Endpoints.of(facts);
        volumes = SharedVolume.in(facts.topology());
        servicePorts = new Lazy<>(() -> new ServicePorts(facts));
    }

    List<Flow> of(Primitive resource, Endpoint node) {
        if (facts.isFenceDevice(resource) || facts.isRemoteConnection(resource)) {
            return List.of();
        }
        List<Flow> flows = new ArrayList<>();
        StorageUse.of(facts).holding(resource, volumes).forEach(volume -> flows.add(toVolume(Purpose.STORAGE, node, volume)));
        facts.topology().find(resource.machine(), VirtualMachine.class).ifPresent(vm -> flows.addAll(toDisks(vm, node)));
        flows.addAll(toHosts(Purpose.STORAGE, Traffic.Kind.STORAGE, resource, node));
        flows.addAll(toHosts(Purpose.CONNECTIVITY_TEST, Traffic.Kind.CONNECTIVITY_TEST, resource, node));
        facts.agent(resource).values(Verb.DETECTS, "devices").flatMap(SEPARATOR::splitAsStream)
                .forEach(device -> flows.addAll(toDevice(Purpose.CONNECTIVITY_TEST, node, device)));
        facts.agent(resource).owned(Asset.ADDRESS).filter(address -> !replicationAddresses.get().contains(address))
                .forEach(address -> flows.add(clients(resource, node, address)));
        facts.topology().find(resource.machine(), VirtualMachine.class).filter(vm -> facts.nodes().on(vm.id()).isEmpty())
                .ifPresent(vm -> flows.addAll(clients(resource, vm, node)));
        resource.guestNode().flatMap(facts.nodes()::find).ifPresent(guest -> flows.addAll(clientsOfGuest(resource, guest, node)));
        return flows;
    }

    /// Returns the addresses on direct cables to which replicas connect. They are not meant for clients.
    private Set<String> findReplicationAddresses() {
        List<ElementId> networks = DirectCable.all(facts.topology()).stream().map(DirectCable::network).filter(id -> !isForService(id))
                .toList();
        return networks.isEmpty() ? Set.of() : facts.topology().all(Primitive.class)
                .flatMap(each -> facts.agent(each).traffic(Traffic.Kind.REPLICATION).stream()).flatMap(traffic -> traffic.hosts().stream())
                .filter(address -> endpoints.network(address).filter(networks::contains).isPresent()).collect(Collectors.toSet());
    }

    List<Flow> toDevice(Purpose purpose, Endpoint source, String device) {
        return volumes.stream().filter(volume -> volume.holds(device)).map(volume -> toVolume(purpose, source, volume)).toList();
    }

    List<Flow> toDisks(VirtualMachine vm, Endpoint host) {
        return SharedVolume.of(vm, volumes, facts.topology()).stream().map(volume -> toVolume(Purpose.STORAGE, host, volume)).toList();
    }

    private Flow toVolume(Purpose purpose, Endpoint source, SharedVolume volume) {
        List<String> ports = volume.copies().stream()
                .flatMap(copy -> facts.topology().find(copy, SharedStorage.class).flatMap(SharedStorage::protocol).stream())
                .flatMap(protocol -> facts.agents().storagePorts(protocol).stream()).distinct().toList();
        return new Flow(purpose, volume.lun().name(), source, volume.copies().stream().map(copy -> serving(volume, copy)).toList(), ports);
    }

    private Endpoint serving(SharedVolume volume, ElementId copy) {
        Endpoint storage = endpoints.of(Part.of(copy));
        return volume.witnessNeededBy(copy, PlaceTree.of(facts.topology())).map(Part::of).map(storage::alsoNeeding).orElse(storage);
    }

    /// Returns a flow to each host or interface that the parameters of a resource name.
    private List<Flow> toHosts(Purpose purpose, Traffic.Kind kind, Primitive resource, Endpoint node) {
        return facts.agent(resource).traffic(kind).stream()
                .flatMap(traffic -> traffic.hosts().stream().flatMap(SEPARATOR::splitAsStream).filter(host -> !host.isEmpty())
                        .flatMap(host -> destination(host, node).stream())
                        .map(destination -> new Flow(purpose, resource.name(), node, List.of(destination), traffic.ports())))
                .toList();
    }

    /// The test of an interface ends at the node's own switches.
    private Optional<Endpoint> destination(String host, Endpoint node) {
        if (!host.startsWith(INTERFACE)) {
            return Optional.of(endpoints.at(host));
        }
        String name = host.substring(INTERFACE.length());
        return endpoints.networkOfInterface(node, name).or(() -> interfaces.computeIfAbsent(name, this::networkOfInterface))
                .map(network -> node.on(network).attachments().stream()
                        .map(own -> new Attachment(network, own.through(), Optional.empty(), List.of(), false)).distinct().toList())
                .map(Endpoint.unknown(name)::withAttachments);
    }

    /// If a node lists no interfaces, only the floating IP addresses on an interface show its network.
    private Optional<ElementId> networkOfInterface(String name) {
        List<ElementId> networks = facts.topology().all(Primitive.class).filter(each -> each.parameter("nic").equals(Optional.of(name)))
                .flatMap(each -> facts.agent(each).owned(Asset.ADDRESS)).flatMap(address -> endpoints.network(address).stream())
                .distinct().toList();
        return networks.size() == 1 ? Optional.of(networks.getFirst()) : Optional.empty();
    }

    Flow clients(Primitive resource, Endpoint node, String address) {
        Endpoint anywhere = Endpoint.unknown("clients");
        Optional<ElementId> network = network(resource, node, address);
        Endpoint holder = holding(network, node, address);
        return new Flow(Purpose.CLIENTS, resource.name(), network.map(anywhere::on).orElse(anywhere), List.of(holder),
                servicePorts.get().at(resource));
    }

    /// An address outside the networks of its node is on the network of the interface that its resource names.
    private Optional<ElementId> network(Primitive resource, Endpoint node, String address) {
        Optional<ElementId> own = endpoints.network(address);
        return own.filter(network -> node.attachments().stream().anyMatch(each -> each.network().equals(network)))
                .or(() -> facts.agent(resource).used(Asset.INTERFACE).findFirst().flatMap(name -> endpoints.networkOfInterface(node, name)))
                .or(() -> own);
    }

    /// Clients reach a VM that is not a node on each of its service networks or, if it has none, at any of its ports.
    private List<Flow> clients(Primitive resource, VirtualMachine vm, Endpoint node) {
        Endpoint anywhere = Endpoint.unknown("clients");
        Endpoint own = endpoints.of(Part.of(vm.id()));
        List<ElementId> all = vm.ports().stream().map(Port::network).distinct().toList();
        List<ElementId> networks = all.size() == 1 ? all : all.stream().filter(this::isForService).toList();
        if (networks.isEmpty() && !all.isEmpty()) {
            return List.of(new Flow(Purpose.CLIENTS, resource.name(), anywhere, List.of(own.hostedOn(node)), List.of()));
        }
        List<Flow> flows = new ArrayList<>();
        for (ElementId network : networks) {
            Endpoint connected = own.on(network);
            Optional<String> address = connected.attachments().stream().flatMap(each -> each.address().stream()).findFirst();
            Endpoint destination = connected.withAddress(address).hostedOn(node);
            flows.add(new Flow(Purpose.CLIENTS, resource.name(), anywhere.on(network), List.of(destination), List.of()));
        }
        return flows;
    }

    /// Clients reach a guest node like any other VM. Without ports, it is on the network of its address, or else at any port of its host.
    private List<Flow> clientsOfGuest(Primitive resource, Node guest, Endpoint host) {
        Optional<VirtualMachine> vm = facts.topology().find(guest.machine(), VirtualMachine.class).filter(each -> !each.ports().isEmpty());
        Endpoint own = endpoints.at(endpoints.of(guest), Remote.writtenAddressOf(facts.topology(), resource).orElse(guest.name()));
        boolean mayBeCut = !own.attachments().isEmpty() || facts.topology().all(Switch.class).findAny().isPresent();
        if (!mayBeCut || guestsBehindAddresses.get().contains(guest)) {
            return List.of();
        }
        if (vm.isPresent()) {
            return clients(resource, vm.get(), host);
        }
        Endpoint anywhere = Endpoint.unknown("clients");
        Endpoint source = own.attachments().isEmpty() ? anywhere : anywhere.on(own.attachments().getFirst().network());
        return List.of(new Flow(Purpose.CLIENTS, resource.name(), source, List.of(own.hostedOn(host)), List.of()));
    }

    /// Returns the guest nodes in which every service has a floating IP address, so that clients do not use the guest's own.
    private Set<Node> findGuestsBehindAddresses() {
        List<Resource> holders = facts.resources().topLevel()
                .filter(each -> facts.resources().primitives(each).anyMatch(member -> facts.agent(member).claims(Asset.ADDRESS))).toList();
        Set<Node> guests = new HashSet<>();
        holders.forEach(holder -> guests.addAll(facts.colocations().places(holder, facts.locations())));
        guests.removeIf(node -> node.kind() != Node.Kind.GUEST);
        for (Resource service : guests.isEmpty() ? List.<Resource>of() : facts.resources().topLevel().toList()) {
            if (facts.resources().primitives(service).anyMatch(this::servesClients) && !holders.contains(service)
                    && holders.stream().noneMatch(holder -> runTogether(service, holder))) {
                facts.colocations().places(service, facts.locations()).forEach(guests::remove);
            }
        }
        return guests;
    }

    private boolean servesClients(Primitive resource) {
        return !facts.isFenceDevice(resource) && !facts.isRemoteConnection(resource)
                && Stream.of(AgentTrait.STORAGE, AgentTrait.CLUSTER_STORAGE,
                        AgentTrait.CONNECTIVITY, AgentTrait.WATCHER, AgentTrait.MACHINE).noneMatch(facts.agent(resource)::is);
    }

    private boolean runTogether(Resource one, Resource other) {
        return facts.colocations().follows(one, other) || facts.colocations().follows(other, one);
    }

    private boolean isForService(ElementId network) {
        return facts.topology().find(network, Network.class).filter(each -> each.purpose() == Network.Purpose.SERVICE).isPresent();
    }

    /// Returns a node at a floating IP address.
    static Endpoint holding(Endpoints endpoints, Endpoint node, String address) {
        return holding(endpoints.network(address), node, address);
    }

    private static Endpoint holding(Optional<ElementId> network, Endpoint node, String address) {
        return network.map(node::on).orElseGet(() -> node.withAttachments(List.of())).withAddress(Optional.of(address));
    }
}
