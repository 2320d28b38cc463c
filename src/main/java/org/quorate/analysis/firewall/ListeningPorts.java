package org.quorate.analysis.firewall;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.agents.Traffic;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.DirectFlows;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Primitive;

/// Collects the known ports at which flows arrive on each node and on the qnetd host.
public final class ListeningPorts {

    private final Facts facts;
    private final Map<ElementId, Map<String, String>> ports = new HashMap<>();
    private final Map<Listener, Set<String>> subnets = new HashMap<>();
    private final Map<ElementId, Set<String>> incomplete = new HashMap<>();

    private record Listener(ElementId receiver, String port) {
    }

    public ListeningPorts(Facts facts) {
        this.facts = facts;
        for (Flow flow : Flows.of(facts).all().toList()) {
            flow.destinations().forEach(destination -> receivers(destination).forEach(receiver -> add(receiver, flow, destination)));
        }
        Flows.of(facts).withUnknownPeers().forEach(this::addReplication);
    }

    /// Returns the program or purpose for which the ports of a flow are open.
    public static String use(Flow flow) {
        return switch (flow.purpose()) {
            case MEMBERSHIP -> "corosync";
            case QUORUM_DEVICE -> "corosync-qnetd";
            case REMOTE_CONNECTION -> "pacemaker_remote";
            case ADMINISTRATION -> flow.subject();
            case DLM -> "the lock manager";
            case CLIENTS -> flow.source().name().equals(DirectFlows.LOAD_BALANCER) ? "health probes" : "clients";
            case SBD -> flow.purpose().label();
            default -> flow.purpose().label().toLowerCase(Locale.ROOT);
        };
    }

    /// Returns each port of a node or quorum device with its use.
    public Map<String, String> of(ElementId receiver) {
        return ports.getOrDefault(receiver, Map.of());
    }

    /// Returns the known subnets in which the traffic for a port arrives.
    public List<String> subnets(ElementId receiver, String port) {
        return List.copyOf(subnets.getOrDefault(new Listener(receiver, port), Set.of()));
    }

    /// Returns the uses that need more ports than the design specifies.
    public List<String> usesWithUnknownPorts(ElementId receiver) {
        return List.copyOf(incomplete.getOrDefault(receiver, Set.of()));
    }

    private void noteUnknownPorts(ElementId receiver, List<String> needed, String use) {
        if (needed.isEmpty() || needed.stream().anyMatch(port -> port.startsWith(Traffic.UNKNOWN))) {
            incomplete.computeIfAbsent(receiver, _ -> new TreeSet<>()).add(use);
        }
    }

    /// Without a known subnet, the address of a Corosync link identifies its interface.
    private List<String> arrivals(Flow flow, Endpoint destination) {
        List<String> known = destination.attachments().stream()
                .flatMap(each -> facts.topology().find(each.network(), Network.class).flatMap(Network::subnet).stream()).toList();
        boolean usesAddress = known.isEmpty() && flow.purpose() == Flow.Purpose.MEMBERSHIP;
        return usesAddress ? destination.address().filter(Addresses::isNumeric).stream().toList() : known;
    }

    private void add(ElementId receiver, Flow flow, Endpoint destination) {
        noteUnknownPorts(receiver, flow.ports(), use(flow));
        List<String> arrivals = arrivals(flow, destination);
        flow.ports().forEach(port -> subnets.computeIfAbsent(new Listener(receiver, port), _ -> new TreeSet<>()).addAll(arrivals));
        Map<String, String> open = ports.computeIfAbsent(receiver, _ -> new LinkedHashMap<>());
        flow.ports().stream().filter(port -> !open.containsKey(port) && PortRange.parse(port).isPresent())
                .forEach(port -> open.put(port, use(flow)));
    }

    /// Adds replication whose ports are known although the design lacks its addresses.
    private void addReplication(Primitive resource) {
        String purpose = "replication";
        List<String> all = facts.agent(resource).traffic(Traffic.Kind.REPLICATION).map(Traffic::ports).orElse(List.of());
        List<String> known = all.stream().filter(port -> PortRange.parse(port).isPresent()).toList();
        String use = known.equals(all) ? purpose : purpose + " on its usual ports";
        for (Node node : Flows.of(facts).places(resource)) {
            Map<String, String> open = ports.computeIfAbsent(node.element(), _ -> new LinkedHashMap<>());
            known.forEach(port -> open.putIfAbsent(port, use));
            noteUnknownPorts(node.element(), all, purpose);
        }
    }

    /// Returns the objects of an endpoint up to its first machine, and the node on that machine. The host of a VM only forwards.
    private Stream<ElementId> receivers(Endpoint destination) {
        List<ElementId> receivers = new ArrayList<>();
        for (Part part : destination.needs()) {
            if (part.aspect() == Part.Aspect.CONTROLLER) {
                break;
            }
            receivers.add(part.element());
            if (facts.topology().find(part.element(), Machine.class).isPresent()) {
                facts.nodes().find(destination.name()).or(() -> facts.nodes().on(part.element())).map(Node::element)
                        .ifPresent(receivers::add);
                break;
            }
        }
        return receivers.stream();
    }
}
