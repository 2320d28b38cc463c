package org.quorate.analysis.paths;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.agents.Traffic;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.model.Network;
import org.quorate.model.Primitive;

/// Derives the flows from outside that are not those of a floating IP address: health probes, and clients that use a node's own address.
/// Only firewalls need them.
public final class DirectFlows {

    public static final String LOAD_BALANCER = "load balancer";

    private final Facts facts;

    public DirectFlows(Facts facts) {
        this.facts = facts;
    }

    /// Whether the ports of a resource belong to these flows, and not to the floating IP addresses that it is colocated with.
    static boolean covers(AgentBehaviour agent) {
        return agent.is(AgentTrait.HEALTH_PROBE) || usesOwnAddress(agent);
    }

    private static boolean usesOwnAddress(AgentBehaviour agent) {
        return agent.traffic(Traffic.Kind.CLIENTS).filter(traffic -> traffic.hosts().contains(PeerFlows.NODE)).isPresent();
    }

    List<Flow> of(Primitive resource) {
        AgentBehaviour agent = facts.agent(resource);
        if (!covers(agent)) {
            return List.of();
        }
        List<String> ports = agent.traffic(Traffic.Kind.CLIENTS).map(Traffic::ports).orElse(List.of());
        List<String> addresses = usesOwnAddress(agent) ? List.of() : floatingAddresses(resource);
        List<Flow> flows = new ArrayList<>();
        for (Node node : Flows.of(facts).places(resource)) {
            for (Endpoint destination : destinations(node, addresses)) {
                sources(agent)
                        .forEach(source -> flows.add(new Flow(Purpose.CLIENTS, resource.name(), source, List.of(destination), ports)));
            }
        }
        return flows;
    }

    private static List<Endpoint> sources(AgentBehaviour agent) {
        if (!agent.is(AgentTrait.HEALTH_PROBE)) {
            return List.of(Endpoint.unknown("clients"));
        }
        Endpoint balancer = Endpoint.unknown(LOAD_BALANCER);
        List<String> ranges = agent.words(Verb.PROBED_FROM);
        return ranges.isEmpty() ? List.of(balancer) : ranges.stream().map(range -> balancer.withAddress(Optional.of(range))).toList();
    }

    private List<String> floatingAddresses(Primitive probe) {
        return facts.resources().primitives(facts.resources().outermost(probe))
                .flatMap(member -> facts.agent(member).owned(Asset.ADDRESS)).toList();
    }

    /// Without a floating IP address, the traffic arrives on the node's service networks or, if it has none, on any network.
    public List<Endpoint> destinations(Node node, List<String> floatingAddresses) {
        Endpoint whole = Endpoints.of(facts).of(node);
        if (!floatingAddresses.isEmpty()) {
            return floatingAddresses.stream().map(address -> ResourceFlows.holding(Endpoints.of(facts), whole, address)).toList();
        }
        List<Attachment> forService = whole.attachments().stream().filter(this::isOnServiceNetwork).toList();
        return List.of(forService.isEmpty() ? whole : whole.withAttachments(forService));
    }

    private boolean isOnServiceNetwork(Attachment attachment) {
        return facts.topology().find(attachment.network(), Network.class).filter(network -> network.purpose() == Network.Purpose.SERVICE)
                .isPresent();
    }
}
