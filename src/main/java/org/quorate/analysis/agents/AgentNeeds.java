package org.quorate.analysis.agents;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.resources.Actions;
import org.quorate.model.Bundle;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.ClusterPart;
import org.quorate.model.Numbers;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Replica;
import org.quorate.model.Resource;

/// What agents ask of the cluster before they start anything.
///
/// Source: Pacemaker agents/ocf/controld.in (`controld_start`), drbd-utils scripts/drbd.ocf (`drbd_validate_all`), PAF script/pgsqlms
/// (`pgsql_validate_all`)
public final class AgentNeeds {

    /// The meta attribute of a clone that has its instances notified.
    public static final String NOTIFY = "notify";

    private AgentNeeds() {
    }

    /// Whether a resource does not start for want of notifications: outside of a clone, and in one that has none. What a bundle hands on
    /// is not judged.
    public static boolean lacksNotifications(Facts facts, Primitive primitive) {
        return facts.agent(primitive).is(AgentTrait.NEEDS_NOTIFY) && isUnnotified(facts, primitive, areDefaultsKnown(facts));
    }

    /// The same for a prediction, which takes resource defaults that are not known as none.
    public static boolean isTakenAsUnnotified(Facts facts, Primitive primitive) {
        return facts.agent(primitive).is(AgentTrait.NEEDS_NOTIFY) && isUnnotified(facts, primitive, true);
    }

    /// Whether a resource may be in a clone that the input does not show. An excerpt can omit the command or object that adds the clone.
    public static boolean mayHaveUnseenClone(Facts facts, Resource resource) {
        Resource outermost = facts.resources().outermost(resource);
        boolean isExcerpt = facts.topology().cluster().unknown().containsAll(List.of(ClusterPart.NODES, ClusterPart.CONSTRAINTS));
        return isExcerpt && !(outermost instanceof Clone || outermost instanceof Bundle);
    }

    private static boolean areDefaultsKnown(Facts facts) {
        return !facts.topology().cluster().unknown().contains(ClusterPart.RESOURCE_DEFAULTS);
    }

    /// Whether replicas start, and are never told which instance has been promoted or has gone.
    ///
    /// Source: resource-agents heartbeat/redis.in, mysql, mariadb.in and pgsql (their action `notify`)
    public static boolean missesPromotions(Facts facts, Primitive primitive) {
        return facts.agent(primitive).is(AgentTrait.FOLLOWS_NOTIFY)
                && facts.resources().cloneOf(primitive.name()).filter(Clone::isPromotable).isPresent()
                && isUnnotified(facts, primitive, areDefaultsKnown(facts));
    }

    /// Whether the instances of an agent without roles start, and are never told which of them has stopped.
    ///
    /// Source: resource-agents heartbeat/rabbitmq-cluster (`rmq_notify`)
    public static boolean missesStops(Facts facts, Primitive primitive) {
        if (!facts.agent(primitive).is(AgentTrait.FOLLOWS_NOTIFY) || Actions.mayPromote(primitive.agent())) {
            return false;
        }
        return switch (facts.resources().outermost(primitive)) {
            case Clone _ -> isUnnotified(facts, primitive, areDefaultsKnown(facts));
            case Bundle bundle -> areDefaultsKnown(facts) && Stream.of(primitive.meta(NOTIFY), bundle.meta(NOTIFY),
                    NvSet.text(facts.topology().cluster().resourceDefaults(), NOTIFY)).flatMap(Optional::stream)
                    .noneMatch(CibBoolean::isTrue);
            default -> false;
        };
    }

    /// The availability groups of SQL Server with two instances that count: the agent promotes only with the word of most replicas.
    ///
    /// Source: Microsoft, High availability and data protection for availability group configurations
    public static Stream<Primitive> withoutMajority(Facts facts) {
        return facts.primitives(AgentTrait.NEEDS_MAJORITY)
                .filter(each -> facts.resources().cloneOf(each.name()).filter(clone -> Math.min(facts.locations().allowed(each).size(),
                        clone.meta("clone-max").flatMap(Numbers::integer).orElse(Integer.MAX_VALUE))
                        - clone.replicas().stream().flatMap(replica -> replica.mode().stream()).filter(Replica.Mode.ASYNCHRONOUS::equals)
                                .count()
                        == 2).isPresent());
    }

    private static boolean isUnnotified(Facts facts, Primitive primitive, boolean whereUnsaid) {
        return switch (facts.resources().outermost(primitive)) {
            case Bundle _ -> false;
            case Clone clone -> Misplaced.meta(facts, clone, NOTIFY)
                    .or(() -> NvSet.text(facts.topology().cluster().resourceDefaults(), NOTIFY))
                    .map(value -> !CibBoolean.isTrue(value))
                    .orElse(whereUnsaid);
            default -> true;
        };
    }

    /// Whether PostgreSQL replicates among nodes of which the cluster has none: no instance then gets a promotion score.
    ///
    /// Source: resource-agents heartbeat/pgsql (`have_master_right`)
    public static boolean listsNoNode(Facts facts, Primitive primitive) {
        List<String> replicas = replicas(facts.agent(primitive));
        return !replicas.isEmpty() && strangeReplicas(facts, primitive).equals(replicas);
    }

    /// The nodes that an agent can promote; none if it has no such list.
    public static List<String> replicas(AgentBehaviour agent) {
        return agent.value(Verb.REPLICAS).filter(list -> !list.isBlank())
                .map(list -> List.of(list.strip().split("\\s+"))).orElse(List.of());
    }

    /// Those of [#replicas] that are known to be no node.
    public static List<String> strangeReplicas(Facts facts, Primitive primitive) {
        boolean isKnown = !facts.nodes().all().isEmpty() && !facts.topology().cluster().unknown().contains(ClusterPart.NODES);
        return replicas(facts.agent(primitive)).stream()
                .filter(name -> isKnown && facts.nodes().all().stream().map(Node::name).noneMatch(name::equalsIgnoreCase)).toList();
    }

    /// The nodes that may run a Galera instance and on which its agent refuses to start. The agent knows the replicas of a bundle by the
    /// names of their hosts, and these are not judged.
    public static List<Node> unnamed(Facts facts, Primitive primitive) {
        return facts.agent(primitive).value(Verb.PEERS).filter(_ -> !(facts.resources().outermost(primitive) instanceof Bundle)).stream()
                .flatMap(peers -> facts.locations().allowed(primitive).stream()
                        .filter(node -> !isNamed(primitive::parameter, peers, node.name())))
                .toList();
    }

    /// Returns the nodes that an agent lists as its peers; none if it has no such list.
    public static List<String> peers(Facts facts, Primitive primitive) {
        List<String> listed =
                facts.agent(primitive).value(Verb.PEERS).map(address -> List.of(address.split("[\\s,/?:]+"))).orElse(List.of());
        return facts.nodes().all().stream().map(Node::name)
                .filter(node -> peerName(primitive::parameter, node).filter(listed::contains).isPresent()).toList();
    }

    /// Source: resource-agents heartbeat/galera (`pcmk_to_galera_name`, `galera_start`)
    private static boolean isNamed(Function<String, Optional<String>> parameters, String address, String node) {
        return peerName(parameters, node).filter(address::contains).isPresent();
    }

    private static Optional<String> peerName(Function<String, Optional<String>> parameters, String node) {
        Optional<String> map = parameters.apply("cluster_host_map").filter(text -> !text.isBlank());
        return map.isEmpty() ? Optional.of(node) : mapped(map.get(), node);
    }

    /// Returns the address of a node in a map such as `n1:10.0.0.1;n2:10.0.0.2`.
    public static Optional<String> mapped(String map, String node) {
        return Stream.of(map.replace(" ", "").split(";")).map(entry -> entry.split(":", 2))
                .filter(entry -> entry.length == 2 && entry[0].equals(node)).map(entry -> entry[1]).findFirst();
    }
}
