package org.quorate.simulate.whatif.state;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.replicas.PromotionScores;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;

/// A node on which a database was the primary until another one took over, and where its agent does not start it before somebody has
/// made it a replica.
///
/// @param until what has to happen
public record FormerPrimary(String resource, String node, String until) {

    /// Those that give way to a replica when they die.
    public static Stream<FormerPrimary> crashed(Facts facts, ClusterCondition before, Collection<String> instances) {
        return instances.stream().flatMap(instance -> Optional.ofNullable(before.placement().get(instance))
                .filter(node -> before.running().givesWay(instance, node)).flatMap(node -> of(facts, Assignment.resource(instance), node))
                .stream());
    }

    /// Those of which another instance has taken over.
    public static Stream<FormerPrimary> replaced(Facts facts, Stream<Replication.Takeover> takeovers) {
        return takeovers.filter(each -> !each.isClean() || !each.before().set().agent().is(AgentTrait.CLEAN_SWITCHOVER))
                .flatMap(each -> of(facts, each.before().resource(), each.from()).stream());
    }

    /// Those whose agent refuses to start them after a power loss, even if no replica has taken over.
    public static Stream<FormerPrimary> locked(Facts facts, Replication replication) {
        return replication.known().filter(each -> each.set().agent().is(AgentTrait.LOCKS_PRIMARY))
                .flatMap(each -> each.primary().flatMap(node -> of(facts, each.resource(), node)).stream());
    }

    public static Optional<FormerPrimary> of(Facts facts, String resource, String node) {
        return facts.resources().find(resource).filter(Primitive.class::isInstance).map(Primitive.class::cast)
                .flatMap(primitive -> PromotionScores.of(facts.agent(primitive)).rejoining())
                .map(until -> new FormerPrimary(resource, node, until));
    }

    /// The state in which the agents have refused to start them.
    public static ClusterState refusing(Set<FormerPrimary> all, ClusterState state) {
        ClusterState refused = state;
        for (FormerPrimary each : all) {
            refused = refused.refusing(each.resource, each.node);
        }
        return refused;
    }
}
