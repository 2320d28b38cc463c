package org.quorate.simulate.whatif;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.PromotionScores;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.Outcome.Fate;
import org.quorate.simulate.whatif.Outcome.Turn;

/// A node on which a database was the primary until another one took over, and where its agent does not start it before somebody has
/// made it a replica.
///
/// @param until what has to happen
public record FormerPrimary(String resource, String node, String until) {

    /// Those that give way to a replica when they die.
    static Stream<FormerPrimary> crashed(Facts facts, ClusterCondition before, Collection<String> instances) {
        return instances.stream().flatMap(instance -> Optional.ofNullable(before.placement().get(instance))
                .filter(node -> before.running().givesWay(instance, node)).flatMap(node -> of(facts, Assignment.resource(instance), node))
                .stream());
    }

    /// Those of which another instance has taken over.
    static Stream<FormerPrimary> replaced(Facts facts, Stream<Replication.Takeover> takeovers) {
        return takeovers.filter(each -> !each.isClean() || !each.before().set().agent().is(AgentTrait.CLEAN_SWITCHOVER))
                .flatMap(each -> of(facts, each.before().resource(), each.from()).stream());
    }

    /// The same for resources whose replicas are not tracked.
    static Stream<FormerPrimary> replaced(Facts facts, List<Fate> fates) {
        return fates.stream().filter(fate -> fate.role().before() && !(fate.role().after() && fate.from().equals(fate.to())))
                .filter(fate -> fates.stream()
                        .anyMatch(other -> other.role().after() && other.resource().equals(fate.resource())
                                && !other.to().equals(fate.from())))
                .flatMap(fate -> fate.from().flatMap(node -> of(facts, fate.resource(), node)).stream());
    }

    private static Optional<FormerPrimary> of(Facts facts, String resource, String node) {
        return facts.resources().find(resource).filter(Primitive.class::isInstance).map(Primitive.class::cast)
                .flatMap(primitive -> PromotionScores.of(facts.agent(primitive)).rejoining())
                .map(until -> new FormerPrimary(resource, node, until));
    }

    /// The state in which the agents have refused to start them.
    static ClusterState refusing(Set<FormerPrimary> all, ClusterState state) {
        ClusterState refused = state;
        for (FormerPrimary each : all) {
            refused = refused.refusing(each.resource, each.node);
        }
        return refused;
    }

    /// The same fate, with the refusal as its reason where an instance is lost for it.
    static Fate told(Set<FormerPrimary> all, Fate fate) {
        boolean isRefused = fate.turn() == Turn.LOST && fate.reason().filter(reason -> reason instanceof FateReason.Unplaced(Reason why)
                && (why == Reason.FAILED
                        || why == Reason.NO_NODE && all.stream().anyMatch(each -> fate.from().equals(Optional.of(each.node)))))
                .isPresent();
        return all.stream().filter(each -> isRefused && each.resource.equals(fate.resource())).findFirst()
                .map(each -> fate.with(Turn.LOST, Optional.of(new FateReason.NotRejoined(each.node, each.until)), fate.role()))
                .orElse(fate);
    }
}
