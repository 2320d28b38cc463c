package org.quorate.analysis.paths;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.constraints.Colocations;
import org.quorate.analysis.constraints.Locations;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Resource;
import org.quorate.model.VirtualMachine;

/// Derives who must reach what.
public final class Flows {

    private final Facts facts;
    /// Each prediction asks for the places of the remote connections.
    private final Map<String, List<Node>> clusterNodesByResource = new ConcurrentHashMap<>();
    private final Endpoints endpoints;
    private final FencingFlows fencing;
    private final ResourceFlows resources;
    private final PeerFlows peers;

    private Flows(Facts facts) {
        this.facts = facts;
        endpoints = Endpoints.of(facts);
        fencing = new FencingFlows(facts);
        resources = new ResourceFlows(facts);
        peers = new PeerFlows(facts);
    }

    public static Flows of(Facts facts) {
        return facts.keep(Flows.class, () -> new Flows(facts));
    }

    /// Returns the flows of every possible placement, and those that only firewalls need to know.
    public Stream<Flow> all() {
        return new FlowInventory(facts, peers).all();
    }

    /// Returns the flows that a node needs, and those that fence it.
    public List<Flow> of(Node node) {
        List<Flow> flows = new ArrayList<>(node.isClusterNode() ? ofMember(node) : List.of());
        facts.topology().find(node.element(), Primitive.class).ifPresent(
                resource -> holders(resource).forEach(holder -> flows.add(remoteConnection(holder, new Remote(node, resource)))));
        facts.topology().find(node.machine(), VirtualMachine.class).ifPresent(vm -> flows.addAll(disks(vm)));
        if (node.kind() != Node.Kind.GUEST) {
            facts.fencing().steps(node.name()).stream().flatMap(step -> step.devices().stream()).distinct()
                    .flatMap(name -> facts.fencing().device(name).stream()).filter(FenceDevice::enabled)
                    .forEach(device -> holders(device.primitive()).filter(executor -> !executor.equals(node))
                            .flatMap(executor -> Stream.concat(fencing(executor, device, node).stream(), pings(executor, device).stream()))
                            .forEach(flows::add));
        }
        return flows;
    }

    /// Returns the membership, quorum device and SBD flows of a cluster node.
    List<Flow> ofMember(Node node) {
        List<Flow> flows = new ArrayList<>();
        facts.nodes().clusterNodes().stream().filter(peer -> !peer.equals(node)).forEach(peer -> flows.addAll(membership(node, peer)));
        quorumDevice(node).ifPresent(flows::add);
        facts.sbd().disks().value().orElse(List.of()).forEach(disk -> flows.add(sbd(node, disk)));
        return flows;
    }

    /// Returns the cluster nodes that can run a connection or fence device, without visiting the remote nodes.
    Stream<Node> holders(Primitive resource) {
        return facts.nodes().clusterNodes().stream().filter(node -> facts.locations().allows(resource, node));
    }

    /// Returns the storage, connectivity and client flows of a resource that runs on a node.
    public List<Flow> of(Primitive resource, Node node) {
        return resources.of(resource, endpoints.of(node));
    }

    /// Returns the client flows to an address that a cloud routes to its node, unless another resource has that address.
    Stream<Flow> toRoutedAddress(Primitive resource) {
        return facts.agent(resource).value(Verb.ROUTES).filter(Addresses::isNumeric)
                .filter(address -> endpoints.addressBook().owners(address).isEmpty()).stream()
                .flatMap(address -> places(resource).stream().map(node -> resources.clients(resource, endpoints.of(node), address)));
    }

    /// Returns the replication and live migration flows of a resource from one node to its other nodes.
    public List<Flow> toPeers(Primitive resource, Node node) {
        return peers.exchanges(resource).stream().flatMap(exchange -> places(resource).stream().filter(peer -> !peer.equals(node))
                .flatMap(peer -> peers.of(resource, exchange, endpoints.of(node), peer).stream())).toList();
    }

    /// Empty: the resource does not replicate, or the address of the peer is not known.
    public Optional<Flow> replication(Primitive resource, Node replica, Node peer) {
        return between(Purpose.REPLICATION, resource, replica, peer).findFirst();
    }

    /// Returns the flows of a live migration, which needs all of them. Empty: the resource does not migrate, or its flows are not known.
    public List<Flow> liveMigration(Primitive resource, Node from, Node to) {
        return between(Purpose.LIVE_MIGRATION, resource, from, to).toList();
    }

    private Stream<Flow> between(Purpose purpose, Primitive resource, Node from, Node to) {
        return peers.exchanges(resource).stream().filter(exchange -> exchange.purpose() == purpose)
                .flatMap(exchange -> peers.of(resource, exchange, endpoints.of(from), to).stream());
    }

    /// Returns the replicated resources that have no replication flows, because the design lacks the addresses of their peers.
    public List<Primitive> withUnknownPeers() {
        return facts.topology().all(Primitive.class)
                .filter(resource -> peers.exchanges(resource).stream().anyMatch(exchange -> exchange.traffic().hosts().isEmpty())).toList();
    }

    /// Returns the nodes that can run a resource.
    public List<Node> places(Primitive resource) {
        Resource outermost = facts.resources().outermost(resource);
        Locations locations = facts.locations();
        Colocations colocations = facts.colocations();
        if (!facts.runsOnClusterNodesOnly(resource)) {
            return colocations.places(outermost, locations);
        }
        return clusterNodesByResource.computeIfAbsent(outermost.name(),
                _ -> colocations.places(outermost, locations, locations.allowedClusterNodes(outermost)));
    }

    /// Returns one flow for each Corosync link. Any of them is enough.
    public List<Flow> membership(Node from, Node to) {
        return IntStream.range(0, Math.max(1, Links.of(facts).count())).mapToObj(link -> new Flow(Purpose.MEMBERSHIP, "link " + link,
                linkEnd(from, link), List.of(linkEnd(to, link)), List.of(linkPort(link)))).toList();
    }

    public Optional<Flow> quorumDevice(Node node) {
        return facts.topology().quorumDevice().map(device -> new Flow(Purpose.QUORUM_DEVICE, device.name(), endpoints.of(node),
                List.of(qnetd(device)), List.of(device.net().getOrDefault("port", "5403") + "/tcp")));
    }

    public Flow remoteConnection(Node holder, Remote remote) {
        Endpoint node = remoteEnd(remote);
        boolean runsOnHolder = node.resource().equals(Optional.of(remote.resource()));
        return new Flow(Purpose.REMOTE_CONNECTION, remote.node().name(), endpoints.of(holder),
                List.of(runsOnHolder ? node.hostedOn(endpoints.of(holder)) : node), List.of(remote.port() + "/tcp"));
    }

    /// Empty: the device uses no network, or its destination is not known.
    public Optional<Flow> fencing(Node executor, FenceDevice device, Node target) {
        return fencing.of(executor, device, target);
    }

    /// Returns the flows to the hosts that a fence device pings.
    public List<Flow> pings(Node executor, FenceDevice device) {
        return fencing.pings(executor, device);
    }

    public Flow sbd(Node node, String disk) {
        return resources.toDevice(Purpose.SBD, endpoints.of(node), disk).stream().findFirst()
                .orElseGet(() -> new Flow(Purpose.SBD, disk, endpoints.of(node), List.of(Endpoint.unknown(disk)), List.of()));
    }

    /// Returns the flows without which sbd resets a remote node. Unlike a cluster node, it cannot stay up on quorum;
    /// see [SbdFacts#isBlindOn].
    /// One of two disks is enough. A majority of three is one of each pair.
    public List<Flow> sbdOfRemote(Node node) {
        List<String> disks = facts.sbd().disks().value().orElse(List.of());
        if (disks.isEmpty() || !facts.sbd().isBlindOn(node) || !facts.fencing().isByDisk(node)) {
            return List.of();
        }
        if (disks.size() < 3) {
            return List.of(toAnyDisk(node, disks));
        }
        return IntStream.range(0, 3).mapToObj(i -> toAnyDisk(node, List.of(disks.get(i), disks.get((i + 1) % 3)))).toList();
    }

    private Flow toAnyDisk(Node node, List<String> disks) {
        return new Flow(Purpose.SBD, "SBD disk " + String.join(" or ", disks), endpoints.of(node),
                disks.stream().flatMap(disk -> sbd(node, disk).destinations().stream()).toList(), List.of());
    }

    /// Returns the flows from the host of an unmanaged VM to its disks.
    public List<Flow> disks(VirtualMachine vm) {
        return vm.host().filter(_ -> endpoints.of(Part.of(vm.id())).resource().isEmpty())
                .map(host -> resources.toDisks(vm, endpoints.of(Part.of(host)))).orElse(List.of());
    }

    public Endpoint linkEnd(Node node, int link) {
        Optional<String> address = facts.topology().find(node.element(), ClusterNode.class).map(ClusterNode::addresses)
                .filter(all -> link < all.size()).map(all -> all.get(link)).filter(own -> !own.isEmpty());
        Endpoint end = endpoints.of(node).needing(Part.link(node.element(), link)).withAddress(address);
        Optional<ElementId> network = Links.of(facts).network(link).or(() -> address.flatMap(own -> endpoints.network(end, own)));
        if (network.isEmpty()) {
            return end.withAttachments(List.of());
        }
        boolean isRouted =
                !end.attachments().isEmpty() && end.attachments().stream().map(Attachment::network).noneMatch(network.get()::equals);
        return isRouted ? end : end.on(network.get()).withoutOtherInterfaces();
    }

    Endpoint remoteEnd(Remote remote) {
        return endpoints.at(endpoints.of(remote.node()), remote.writtenAddress().orElse(remote.node().name()));
    }

    private String linkPort(int link) {
        return Links.of(facts).port(link) + "/" + Links.of(facts).protocol(link);
    }

    Endpoint qnetd(QuorumDevice device) {
        return endpoints.of(device).needing(Part.of(device.id())).withName(device.name());
    }
}
