package org.quorate.analysis.paths;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.Traffic;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.AgentNeeds;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.operations.SlowOperations;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.resources.Actions;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ClusterNode;
import org.quorate.model.Network;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// Derives the flows between the nodes of one resource: replication and live migration.
public final class PeerFlows {

    static final String NODE = "<node>";
    /// VirtualDomain's placeholder in URIs
    private static final String MIGRATION_TARGET = "%n";
    private static final String ATTRIBUTE = "attribute:";
    private static final String MAP = "map:";

    /// Traffic that each node of a resource sends to the others.
    public record Exchange(Purpose purpose, Traffic traffic) {}

    public record PeerGroup(Exchange exchange, List<Node> nodes) {}

    private final Facts facts;

    public PeerFlows(Facts facts) {
        this.facts = facts;
    }

    public List<Exchange> exchanges(Primitive resource) {
        AgentBehaviour agent = facts.agent(resource);
        Stream<Exchange> replication = agent.traffic(Traffic.Kind.REPLICATION).filter(_ -> isReplicated(resource)).stream()
                .map(traffic -> new Exchange(Purpose.REPLICATION, traffic));
        Stream<Exchange> migration = Stream.of(Traffic.Kind.MIGRATION_CONTROL, Traffic.Kind.LIVE_MIGRATION)
                .flatMap(kind -> agent.traffic(kind).stream()).filter(_ -> SlowOperations.migrates(facts, resource))
                .map(traffic -> new Exchange(Purpose.LIVE_MIGRATION, traffic));
        return Stream.concat(replication, migration).toList();
    }

    /// Empty: the address of the destination is not known.
    public Optional<Flow> of(Primitive resource, Exchange exchange, Endpoint from, Node to) {
        List<String> hosts = exchange.traffic().hosts();
        Optional<Endpoint> peer = hosts.isEmpty() && exchange.purpose() == Purpose.REPLICATION ? overStorageCable(from, to)
                : hosts.stream().flatMap(host -> address(host, to).stream()).findFirst().map(address -> at(to, address));
        return peer.map(end -> new Flow(exchange.purpose(), resource.name(), from, List.of(end), exchange.traffic().ports()));
    }

    /// The CIB has no addresses for DRBD. A direct cable in a storage network shows which way its data takes.
    private Optional<Endpoint> overStorageCable(Endpoint from, Node to) {
        Endpoint whole = Endpoints.of(facts).of(to);
        return whole.attachments().stream().filter(each -> from.host().isPresent() && each.through().equals(from.host()))
                .flatMap(each -> facts.topology().find(each.network(), Network.class).stream())
                .filter(network -> network.purpose() == Network.Purpose.STORAGE).findFirst().map(network -> whole.on(network.id()));
    }

    /// Returns a node at one of its addresses. An address on an unknown network may use a port that the design omits.
    Endpoint at(Node node, String address) {
        Endpoint whole = Endpoints.of(facts).of(node);
        boolean isOnKnownNetwork = whole.attachments().stream().anyMatch(each -> each.hasAddress(address))
                || Endpoints.of(facts).network(address).isPresent();
        if (isOnKnownNetwork) {
            return Endpoints.of(facts).at(whole, address);
        }
        int link = facts.topology().find(node.element(), ClusterNode.class).map(own -> own.addresses().indexOf(address)).orElse(-1);
        return Links.of(facts).network(link).map(whole::on).orElseGet(() -> whole.withAttachments(List.of()))
                .withAddress(Optional.of(address));
    }

    /// The instances of an agent without roles are peers in any clone.
    private boolean isReplicated(Primitive resource) {
        Resource outermost = facts.resources().outermost(resource);
        return outermost instanceof Bundle
                || (outermost instanceof Clone clone && (clone.isPromotable() || !Actions.mayPromote(resource.agent())));
    }

    private Optional<String> address(String host, Node node) {
        if (host.startsWith(ATTRIBUTE)) {
            return facts.nodes().attribute(node.name(), host.substring(ATTRIBUTE.length()));
        }
        if (host.startsWith(MAP)) {
            return AgentNeeds.mapped(host.substring(MAP.length()), node.name());
        }
        if (host.startsWith(NODE)) {
            // A suffix belongs to the first label of a qualified name.
            return Optional.of(node.name().replaceFirst("^[^.]*", "$0" + Matcher.quoteReplacement(host.substring(NODE.length()))));
        }
        return Optional.of(host.replace(MIGRATION_TARGET, node.name()));
    }
}
