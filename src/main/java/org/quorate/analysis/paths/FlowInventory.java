package org.quorate.analysis.paths;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.agents.Traffic;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.paths.PeerFlows.PeerGroup;
import org.quorate.model.Bundle;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;

/// Lists the flows of a whole design.
final class FlowInventory {

    /// With more nodes than this, the peers of a resource are listed as one source, because the pairs grow with the square.
    private static final int MOST_PEERS = 32;
    /// The addresses of a bundle's further replicas are omitted.
    private static final int MOST_REPLICAS = 254;

    private final Facts facts;
    private final Flows flows;
    private final Endpoints endpoints;
    private final PeerFlows peers;
    private final List<Node> members;

    FlowInventory(Facts facts, PeerFlows peers) {
        this.facts = facts;
        this.peers = peers;
        flows = Flows.of(facts);
        endpoints = Endpoints.of(facts);
        members = facts.nodes().clusterNodes();
    }

    Stream<Flow> all() {
        DirectFlows direct = new DirectFlows(facts);
        return Stream.of(members.stream().flatMap(this::administration),
                members.stream().flatMap(node -> flows.ofMember(node).stream()),
                facts.remotes().stream().flatMap(this::connections),
                facts.topology().all(Bundle.class).flatMap(bundle -> connections(bundle).stream()),
                facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST).flatMap(this::fencing),
                facts.topology().all(VirtualMachine.class).flatMap(vm -> flows.disks(vm).stream()),
                facts.topology().all(Primitive.class).flatMap(this::lockManager),
                facts.topology().all(Primitive.class).flatMap(this::onEachNode),
                facts.topology().all(Primitive.class).flatMap(flows::toRoutedAddress),
                facts.topology().all(Primitive.class).flatMap(resource -> direct.of(resource).stream()),
                betweenPeers()).flatMap(Function.identity());
    }

    /// The exported scripts give pcs the addresses of link 0.
    private Stream<Flow> administration(Node node) {
        String tool = facts.software().usesCrmsh() ? "ssh" : "pcsd";
        List<String> ports = List.of(facts.software().usesCrmsh() ? "22/tcp" : "2224/tcp");
        Stream<Endpoint> others =
                Stream.concat(facts.remotes().stream().map(flows::remoteEnd), facts.topology().quorumDevice().map(flows::qnetd).stream());
        return Stream.concat(onLink(0, Purpose.ADMINISTRATION, tool, node, members, ports),
                others.map(other -> new Flow(Purpose.ADMINISTRATION, tool, endpoints.of(node), List.of(other), ports)));
    }

    private Stream<Flow> lockManager(Primitive resource) {
        return facts.agent(resource).traffic(Traffic.Kind.DLM).stream().flatMap(traffic -> {
            List<Node> nodes = flows.holders(resource).toList();
            List<List<String>> ports = DlmTransport.of(facts, resource).portsByLink(traffic.ports(), Links.of(facts).count());
            return IntStream.range(0, ports.size()).boxed().flatMap(
                    link -> nodes.stream().flatMap(node -> onLink(link, Purpose.DLM, resource.name(), node, nodes, ports.get(link))));
        });
    }

    private Stream<Flow> onLink(int link, Purpose purpose, String subject, Node from, List<Node> nodes, List<String> ports) {
        return nodes.stream().filter(to -> !to.equals(from))
                .map(to -> new Flow(purpose, subject, flows.linkEnd(from, link), List.of(flows.linkEnd(to, link)), ports));
    }

    /// A guest node is not placed on the holder, because it can be on another host during a migration.
    private Stream<Flow> connections(Remote remote) {
        List<Endpoint> node = List.of(flows.remoteEnd(remote));
        return flows.holders(remote.resource()).map(holder -> flows.remoteConnection(holder, remote))
                .map(flow -> new Flow(flow.purpose(), flow.subject(), flow.source(), node, flow.ports()));
    }

    /// Any cluster node can hold the connection to a container with a resource, at the replica's address or the host's name.
    ///
    /// Source: lib/pengine/bundle.c (`create_remote_resource`)
    private List<Flow> connections(Bundle bundle) {
        Map<String, String> network = bundle.network().map(Bundle.ContainerNetwork::options).orElse(Map.of());
        Optional<String> range = Optional.ofNullable(network.get("ip-range-start"));
        if (bundle.child().isEmpty() || (range.isEmpty() && !network.containsKey("control-port"))) {
            return List.of();
        }
        List<String> ports = List.of(network.getOrDefault("control-port", "3121") + "/tcp");
        List<String> addresses = Stream.iterate(range, Optional::isPresent, last -> last.flatMap(Addresses::afterReplica))
                .limit(Math.min(bundle.replicas(), MOST_REPLICAS)).flatMap(Optional::stream).toList();
        List<Flow> connections = new ArrayList<>();
        for (Node host : facts.colocations().places(bundle, facts.locations())) {
            List<Endpoint> ends = addresses.isEmpty() ? List.of(peers.at(host, host.name()))
                    : addresses.stream().map(address -> ResourceFlows.holding(endpoints, endpoints.of(host), address)).toList();
            for (Node holder : members) {
                if (!holder.equals(host)) {
                    ends.forEach(end -> connections
                            .add(new Flow(Purpose.REMOTE_CONNECTION, bundle.name(), endpoints.of(holder), List.of(end), ports)));
                }
            }
        }
        return connections;
    }

    /// Includes the target itself and devices outside its levels, because monitors connect too.
    private Stream<Flow> fencing(Node target) {
        return facts.fencing().covering(target.name())
                .flatMap(device -> flows.holders(device.primitive())
                        .flatMap(executor -> Stream.concat(fencing(executor, device, target), flows.pings(executor, device).stream())));
    }

    private Stream<Flow> fencing(Node executor, FenceDevice device, Node target) {
        Endpoint node = endpoints.of(executor);
        Optional<Traffic> notice = device.behaviour().traffic(Traffic.Kind.FENCING_NOTICE);
        if (notice.isPresent()) {
            return executor.equals(target) ? Stream.empty()
                    : Stream.of(fenceFlow(device, endpoints.of(target), node, notice.get().ports()));
        }
        Optional<Flow> request = flows.fencing(executor, device, target).or(() -> toUnknownHardware(node, device));
        Optional<Traffic> callback = device.behaviour().traffic(Traffic.Kind.FENCING_CALLBACK);
        if (request.isEmpty() || callback.isEmpty()) {
            return request.stream();
        }
        Endpoint hardware = request.get().destinations().getFirst();
        Endpoint receiver = hardware.withAddress(callback.get().hosts().stream().findFirst().or(hardware::address));
        return Stream.of(fenceFlow(device, node, receiver, request.get().ports()),
                fenceFlow(device, hardware, node, callback.get().ports()));
    }

    private static Optional<Flow> toUnknownHardware(Endpoint node, FenceDevice device) {
        return device.behaviour().traffic(Traffic.Kind.FENCING).map(Traffic::ports)
                .filter(ports -> !ports.isEmpty() || device.agent() == FenceAgent.HYPERVISOR)
                .map(ports -> fenceFlow(device, node, Endpoint.unknown(device.name()), ports));
    }

    private static Flow fenceFlow(FenceDevice device, Endpoint from, Endpoint to, List<String> ports) {
        return new Flow(Purpose.FENCING, device.name(), from, List.of(to), ports);
    }

    /// A resource has flows on all nodes or on none, so one node shows whether the others need a visit.
    private Stream<Flow> onEachNode(Primitive resource) {
        boolean hasFlows = !members.isEmpty() && !flows.of(resource, members.getFirst()).isEmpty();
        return hasFlows ? flows.places(resource).stream().flatMap(node -> flows.of(resource, node).stream()) : Stream.empty();
    }

    /// The first resource represents all that have the same traffic between the same nodes.
    private Stream<Flow> betweenPeers() {
        Map<PeerGroup, Primitive> groups = new LinkedHashMap<>();
        facts.topology().all(Primitive.class).forEach(resource -> peers.exchanges(resource)
                .forEach(exchange -> groups.putIfAbsent(new PeerGroup(exchange, flows.places(resource)), resource)));
        return groups.entrySet().stream().flatMap(group -> betweenPeers(group.getValue(), group.getKey()));
    }

    private Stream<Flow> betweenPeers(Primitive resource, PeerGroup group) {
        List<Endpoint> sources = group.nodes().size() > MOST_PEERS ? List.of(Endpoint.unknown("nodes of " + resource.name()))
                : group.nodes().stream().map(endpoints::of).toList();
        return sources.stream().flatMap(from -> group.nodes().stream().filter(to -> !to.name().equals(from.name()))
                .flatMap(to -> peers.of(resource, group.exchange(), from, to).stream()));
    }
}
