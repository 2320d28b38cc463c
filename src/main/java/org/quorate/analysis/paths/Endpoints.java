package org.quorate.analysis.paths;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.quorate.address.InterfaceTable;
import org.quorate.address.Subnet;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.AddressBook;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.SharedStorage;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// Converts the objects and addresses of a design to [Endpoint]s.
public final class Endpoints {

    private final Facts facts;
    private final Topology topology;
    private final Lazy<AddressBook> addressBook;
    private final Map<ElementId, Primitive> managers = new HashMap<>();
    private final Map<ElementId, Subnet> subnets = new LinkedHashMap<>();
    /// By host name, the addresses to which machines resolve it.
    private final Map<String, Set<String>> resolved = new HashMap<>();
    private final Map<Node, Endpoint> nodes = new ConcurrentHashMap<>();

    private Endpoints(Facts facts) {
        this.facts = facts;
        topology = facts.topology();
        addressBook = new Lazy<>(() -> new AddressBook(facts));
        topology.all(Primitive.class).filter(each -> !topology.isRemoteConnection(each))
                .forEach(each -> each.machine().ifPresent(machine -> managers.putIfAbsent(machine, each)));
        topology.all(Network.class).forEach(
                network -> network.subnet().map(String::strip).flatMap(Subnet::parse).ifPresent(net -> subnets.put(network.id(), net)));
        topology.all(Machine.class).forEach(machine -> machine.resolves().forEach(this::addResolved));
    }

    public static Endpoints of(Facts facts) {
        return facts.keep(Endpoints.class, () -> new Endpoints(facts));
    }

    private void addResolved(String name, String address) {
        if (!Addresses.isLoopback(address)) {
            resolved.computeIfAbsent(Addresses.plain(name), _ -> new HashSet<>()).add(Addresses.plain(address));
        }
    }

    /// Returns the address of a host name if the machines agree on it, or else the text itself.
    private String resolve(String address) {
        Set<String> known = resolved.isEmpty() ? Set.of() : resolved.getOrDefault(Addresses.plain(address), Set.of());
        return known.size() == 1 ? known.iterator().next() : address;
    }

    public AddressBook addressBook() {
        return addressBook.get();
    }

    public Endpoint of(Node node) {
        Endpoint known = nodes.get(node);
        return known != null ? known : nodes.computeIfAbsent(node, _ -> {
            Endpoint machine = of(Part.of(node.machine().orElse(node.element()))).withName(node.name());
            return switch (node.kind()) {
                case CLUSTER -> withLinkNetworks(machine, node).needing(Part.of(node.element()));
                case REMOTE -> node.machine().isPresent() ? machine : machine.withResource(Optional.empty());
                case GUEST -> machine;
            };
        });
    }

    /// Returns a machine, BMC, PDU, storage, place or resource, with all its ports.
    public Endpoint of(Part part) {
        Element element = topology.find(part.element()).orElse(null);
        return switch (element) {
            case null -> Endpoint.unknown(part.element().value()).needing(part);
            case Host host when part.aspect() == Part.Aspect.CONTROLLER ->
                    bmc(host, part);
            case Host host -> machine(host, Optional.of(host.id()));
            case VirtualMachine vm -> hosted(machine(vm, Optional.empty()), managers.containsKey(vm.id()) ? Optional.empty() : vm.host());
            case SharedStorage storage -> hosted(appliance(storage.name(), part, storage.ports().stream()), storage.place());
            case Pdu pdu -> appliance(pdu.name(), part, pdu.port().stream()).withAddress(pdu.address());
            case Primitive resource -> Endpoint.unknown(resource.name()).needing(part).withResource(Optional.of(resource));
            default -> appliance(element.name(), part, Stream.empty());
        };
    }

    /// Returns the object that has an address. With no such object, or several, only the address and its network are known.
    public Endpoint at(String address) {
        List<Part> owners = addressBook().owners(address);
        return at(owners.size() == 1 ? of(owners.getFirst()) : Endpoint.unknown(address), address);
    }

    /// Returns the location of a qnetd host: the only object with its address, or else its `place`.
    public Optional<ElementId> place(QuorumDevice device) {
        return places(device).findFirst();
    }

    /// Returns the only object with the address of a qnetd host, and its `place`. If they differ, the host fails with either.
    public Stream<ElementId> places(QuorumDevice device) {
        return Stream.concat(owner(device).stream(), device.place().stream()).distinct();
    }

    private Optional<ElementId> owner(QuorumDevice device) {
        return device.host().map(addressBook()::owners).filter(owners -> owners.size() == 1).map(owners -> owners.getFirst().element())
                .or(() -> nodeWithoutMachine(device).map(Node::element));
    }

    /// Returns the remote or guest node that has the address of a qnetd host, if the design has no machine for it.
    private Optional<Node> nodeWithoutMachine(QuorumDevice device) {
        Optional<String> address = device.host().filter(host -> addressBook().owners(host).isEmpty()).map(Addresses::plain);
        return facts.remotes().stream().filter(remote -> remote.node().machine().isEmpty())
                .filter(remote -> address.equals(Optional.of(Addresses.plain(remote.writtenAddress().orElse(remote.node().name())))))
                .map(Remote::node).findFirst();
    }

    /// Returns a qnetd host. Its `place` supplies the site and the resource if the object with its address has none.
    Endpoint of(QuorumDevice device) {
        String address = device.host().orElse(device.name());
        Endpoint host = nodeWithoutMachine(device).map(node -> at(of(node), address)).orElseGet(() -> at(address));
        Endpoint placed = device.place().map(place -> at(of(Part.of(place)), address)).orElse(host);
        return owner(device).isEmpty() ? placed
                : host.withSite(host.site().or(placed::site)).withResource(host.resource().or(placed::resource));
    }

    /// Narrows an endpoint to the network of one of its addresses.
    public Endpoint at(Endpoint endpoint, String address) {
        return network(endpoint, address).map(endpoint::on).orElse(endpoint).withAddress(Optional.of(address));
    }

    /// Returns the network of the port that has an address, or else that of its subnet.
    public Optional<ElementId> network(Endpoint endpoint, String address) {
        return endpoint.attachments().stream().filter(each -> each.hasAddress(address) || each.hasAddress(resolve(address)))
                .findFirst().map(Attachment::network).or(() -> network(address));
    }

    /// Returns the only network whose subnet contains an address.
    public Optional<ElementId> network(String address) {
        List<ElementId> found = Addresses.parsed(resolve(address)).stream()
                .flatMap(ip -> subnets.entrySet().stream().filter(each -> each.getValue().contains(ip))).map(Map.Entry::getKey).toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /// Returns the network that an interface of a machine is connected to, if the design lists the interface with an address.
    Optional<ElementId> networkOfInterface(Endpoint machine, String name) {
        return machine.needs().stream().flatMap(part -> topology.find(part.element(), Machine.class).stream()).limit(1)
                .flatMap(own -> new InterfaceTable(own.interfaces()).onCableOf(InterfaceTable.withoutLabel(name)).stream())
                .flatMap(entry -> network(machine, entry.address().toString()).stream()).findFirst();
    }

    /// Places an endpoint on the node of its resource. The result still has a resource if that resource is stopped.
    Endpoint placed(Endpoint endpoint, Map<String, String> placement) {
        Endpoint placed = endpoint;
        Set<String> visited = new HashSet<>();
        while (placed.resource().isPresent() && visited.add(placed.resource().get().name())) {
            String resource = placed.resource().get().name();
            Optional<Node> node = Optional.ofNullable(placement.get(resource)).flatMap(facts.nodes()::find);
            if (node.isPresent()) {
                placed = placed.hostedOn(of(node.get()));
            } else if (facts.resources().cloneOf(resource).isPresent()) {
                placed = placed.withResource(Optional.empty());
            }
        }
        return placed;
    }

    /// Assumes a port on the network of each Corosync link, unless a port on another network has the address of that link.
    private Endpoint withLinkNetworks(Endpoint machine, Node node) {
        List<String> addresses = topology.find(node.element(), ClusterNode.class).map(ClusterNode::addresses).orElse(List.of());
        List<Attachment> all = new ArrayList<>(machine.attachments());
        for (int link = 0; link < Links.of(facts).count() && !all.isEmpty(); link++) {
            String address = link < addresses.size() ? addresses.get(link) : "";
            Links.of(facts).network(link)
                    .filter(network -> all.stream().noneMatch(each -> each.network().equals(network) || each.hasAddress(address)))
                    .ifPresent(network -> all.add(Attachment.uncabled(network, false)));
        }
        return machine.withAttachments(all);
    }

    private Endpoint hosted(Endpoint endpoint, Optional<ElementId> place) {
        return topology.find(place, Machine.class).map(machine -> endpoint.hostedOn(of(Part.of(machine.id())))).orElse(endpoint);
    }

    private Endpoint machine(Machine machine, Optional<ElementId> host) {
        List<Attachment> attachments = new ArrayList<>();
        for (Port port : machine.ports()) {
            attachments.add(Attachment.of(port, List.of(Part.port(machine.id(), attachments.size() + 1))));
        }
        return new Endpoint(machine.name(), Optional.empty(), List.of(Part.of(machine.id())), attachments,
                PlaceTree.of(topology).site(machine.id()), host, Optional.ofNullable(managers.get(machine.id())));
    }

    /// A BMC that shares a port of its host needs that port, but not the host.
    private Endpoint bmc(Host host, Part part) {
        List<Part> shared = host.portSharedWithBmc().map(number -> Part.port(host.id(), number)).stream().toList();
        return appliance(host.name() + part.suffix(), part, Stream.empty())
                .withAttachments(host.bmcPort().map(port -> Attachment.of(port, shared)).stream().toList())
                .withAddress(host.controller().flatMap(ManagementController::address));
    }

    private Endpoint appliance(String name, Part part, Stream<Port> ports) {
        return new Endpoint(name, Optional.empty(), List.of(part), ports.map(port -> Attachment.of(port, List.of())).toList(),
                PlaceTree.of(topology).site(part.element()), Optional.empty(), Optional.empty());
    }

    /// Whether a resource of the cluster starts this part, which is a VM.
    public boolean isManagedVm(Part part) {
        return part.aspect() == Part.Aspect.WHOLE && facts.topology().find(part.element(), VirtualMachine.class).isPresent()
                && of(part).resource().isPresent();
    }
}
