package org.quorate.analysis.firewall;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.Asset;
import org.quorate.agents.Traffic;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.DirectFlows;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.PeerFlows;
import org.quorate.analysis.paths.PeerFlows.PeerGroup;
import org.quorate.analysis.paths.ServicePorts;
import org.quorate.model.Bundle;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.text.Ranges;

/// Lists the flows of a design for its firewall sheet. It adds traffic that is too uncertain for rules, predictions and the host script.
final class FirewallFlows {

    static final String CLIENTS = "clients";

    private final Facts facts;
    private final ServicePorts servicePorts;
    private final PeerFlows peers;
    private final Map<PeerGroup, List<Primitive>> peerGroups = new LinkedHashMap<>();

    FirewallFlows(Facts facts) {
        this.facts = facts;
        servicePorts = new ServicePorts(facts);
        peers = new PeerFlows(facts);
        for (Primitive resource : facts.topology().all(Primitive.class).toList()) {
            for (PeerFlows.Exchange exchange : peers.exchanges(resource)) {
                peerGroups.computeIfAbsent(new PeerGroup(exchange, Flows.of(facts).places(resource)), _ -> new ArrayList<>()).add(resource);
            }
        }
    }

    /// Returns the flows whose ends are known. The subject of a client flow is its server.
    List<Flow> all() {
        List<Flow> flows = new ArrayList<>();
        Set<Primitive> withFloatingAddress = new HashSet<>();
        for (Flow flow : Flows.of(facts).all().filter(each -> !isBetweenPeers(each)).toList()) {
            Set<Primitive> servers = floatingAddress(flow).map(servicePorts::servers).orElse(Set.of());
            withFloatingAddress.addAll(servers);
            servers.forEach(server -> flows.add(clients(server, flow.source(), flow.destinations())));
            if (servers.isEmpty()) {
                flows.add(flow);
            }
        }
        facts.topology().all(Primitive.class).filter(resource -> !withFloatingAddress.contains(resource))
                .forEach(resource -> flows.addAll(toOwnAddresses(resource)));
        peerGroups.forEach((group, resources) -> flows.addAll(betweenKnownPeers(group, resources)));
        SharedVolume.in(facts.topology()).forEach(volume -> flows.addAll(betweenMirrors(volume)));
        return flows;
    }

    /// Returns flows over all networks of the nodes of each resource that keeps its peers' addresses outside the CIB.
    List<Flow> betweenUnknownPeers() {
        List<Flow> flows = new ArrayList<>();
        peerGroups.forEach((group, resources) -> {
            Traffic traffic = group.exchange().traffic();
            if (traffic.hosts().isEmpty()) {
                List<Endpoint> nodes = group.nodes().stream().map(Endpoints.of(facts)::of).toList();
                flows.addAll(between(nodes, group.exchange().purpose(), names(resources), traffic.ports()));
            }
        });
        return flows;
    }

    /// Unlike [Flows#all], this names every source and every resource.
    private List<Flow> betweenKnownPeers(PeerGroup group, List<Primitive> resources) {
        String subject = names(resources);
        List<Flow> flows = new ArrayList<>();
        for (Node from : group.nodes()) {
            Endpoint source = Endpoints.of(facts).of(from);
            group.nodes().stream().filter(to -> !to.equals(from))
                    .flatMap(to -> peers.of(resources.getFirst(), group.exchange(), source, to).stream())
                    .forEach(flow -> flows.add(new Flow(flow.purpose(), subject, source, flow.destinations(), flow.ports())));
        }
        return flows;
    }

    private static boolean isBetweenPeers(Flow flow) {
        return flow.purpose() == Purpose.REPLICATION || flow.purpose() == Purpose.LIVE_MIGRATION;
    }

    private static String names(List<Primitive> resources) {
        return Ranges.sorted(resources.stream().map(Primitive::name).toList());
    }

    private Optional<Primitive> floatingAddress(Flow flow) {
        if (flow.purpose() != Purpose.CLIENTS || !(facts.resources().find(flow.subject()).orElse(null) instanceof Primitive resource)) {
            return Optional.empty();
        }
        AgentBehaviour agent = facts.agent(resource);
        boolean isAddress = agent.owned(Asset.ADDRESS).findAny().isPresent() || agent.value(Verb.ROUTES).isPresent();
        return isAddress ? Optional.of(resource) : Optional.empty();
    }

    /// A server in a bundle listens at the addresses and ports of its container.
    private List<Flow> toOwnAddresses(Primitive resource) {
        if (!ServicePorts.isServer(facts.agent(resource)) || facts.resources().outermost(resource) instanceof Bundle) {
            return List.of();
        }
        DirectFlows direct = new DirectFlows(facts);
        return Flows.of(facts).places(resource).stream()
                .map(node -> clients(resource, Endpoint.unknown(CLIENTS), direct.destinations(node, List.of()))).toList();
    }

    private Flow clients(Primitive server, Endpoint source, List<Endpoint> destinations) {
        List<String> ports = servicePorts.ports(server);
        boolean isUnknown = ports.stream().allMatch(port -> port.startsWith(Traffic.UNKNOWN));
        List<String> usual = isUnknown ? facts.agent(server).words(Verb.USUAL_PORTS) : List.of();
        return new Flow(Purpose.CLIENTS, server.name(), source, destinations, Stream.concat(usual.stream(), ports.stream()).toList());
    }

    /// Arrays replicate with a protocol of their vendor.
    private List<Flow> betweenMirrors(SharedVolume volume) {
        List<Endpoint> arrays = volume.copies().stream().map(this::array).toList();
        return between(arrays, Purpose.REPLICATION, "mirror " + volume.lun().name(), List.of());
    }

    private Endpoint array(ElementId storage) {
        return Endpoints.of(facts).of(Part.of(storage));
    }

    private static List<Flow> between(List<Endpoint> ends, Purpose purpose, String subject, List<String> ports) {
        List<Flow> flows = new ArrayList<>();
        for (Endpoint from : ends) {
            ends.stream().filter(to -> !to.equals(from)).forEach(to -> flows.add(new Flow(purpose, subject, from, List.of(to), ports)));
        }
        return flows;
    }
}
