package org.quorate.simulate.whatif.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.whatif.event.Event;

/// The state of all replicated resources between events. Immutable.
public final class Replication {

    /// The replication link of one replica.
    public record Link(String resource, String node, boolean isCut) {}

    private final List<ReplicaState> states;

    private Replication(List<ReplicaState> states) {
        this.states = states;
    }

    public static Replication at(Facts facts, ClusterState state) {
        return new Replication(ReplicaSet.of(facts).stream().map(set -> ReplicaState.at(set, state)).toList());
    }

    public List<Link> links() {
        return states.stream().flatMap(each -> Stream.concat(each.members().stream(), each.cut().stream()).distinct().sorted()
                .map(node -> new Link(each.resource(), node, each.cut().contains(node)))).toList();
    }

    /// Returns the resources whose agents have known rules.
    public Stream<ReplicaState> known() {
        return states.stream().filter(each -> each.set().hasKnownRules());
    }

    public Optional<ReplicaState> known(String resource) {
        return known().filter(each -> each.resource().equals(resource)).findFirst();
    }

    public Replication with(Facts facts, Event.Cut event) {
        return new Replication(states.stream()
                .map(each -> event.affects(facts, each.set()) ? each.withLink(event.node(), event.on()) : each).toList());
    }

    Replication withLinks(Set<Link> links, boolean isCut) {
        List<ReplicaState> changed = new ArrayList<>(states);
        for (Link link : links) {
            changed.replaceAll(each -> each.resource().equals(link.resource()) ? each.withLink(link.node(), isCut) : each);
        }
        return new Replication(List.copyOf(changed));
    }

    public List<ReplicaState> states() {
        return states;
    }

    public Replication after(ClusterState stable, Situation situation) {
        return states.isEmpty() ? this : new Replication(states.stream().map(each -> each.after(stable, lost(situation))).toList());
    }

    /// Returns the state after some nodes have failed at the same instant.
    public Replication afterLossOf(Set<String> nodes, ClusterState remaining) {
        return new Replication(states.stream().map(each -> each.after(remaining, nodes)).toList());
    }

    private static Set<String> lost(Situation situation) {
        return Stream.concat(situation.gone().stream(), situation.stuck().stream()).filter(node -> !situation.left().contains(node))
                .collect(Collectors.toSet());
    }

    /// Returns the cluster state with the promotion scores that the agents set in it.
    public ClusterState scored(ClusterState state) {
        ClusterState scored = state;
        for (ReplicaState each : states) {
            if (each.set().hasKnownRules() || !each.missing(scored).isEmpty()) {
                scored = new ReplicaScores(each, scored).applied();
            }
        }
        return scored;
    }

    /// A change of the primary.
    ///
    /// @param isClean whether the former primary was demoted in order, so that it has sent all of its commits
    /// @param wasServing whether it ran long enough after the events for other replicas to catch up
    public record Takeover(ReplicaState before, String from, String to, boolean isClean, boolean wasServing) {}

    /// @param before the condition whose replication this is
    public Stream<Takeover> takeovers(ClusterCondition before, Situation situation, Replication later) {
        return known().flatMap(each -> each.primary().flatMap(from -> later.known(each.resource()).flatMap(ReplicaState::primary)
                .filter(to -> !to.equals(from)).map(to -> {
                    boolean hasCrashed = each.set().score("failed").isPresent() && before.running().problem().instances(each.resource())
                            .stream().anyMatch(one -> situation.failing().contains(one) && from.equals(before.placement().get(one)));
                    return new Takeover(each, from, to, !each.isPrimaryLost() && !lost(situation).contains(from) && !hasCrashed,
                            new ReplicaScores(each, situation.in(before)).promoted().isPresent());
                })).stream());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Replication replication && states.equals(replication.states);
    }

    @Override
    public int hashCode() {
        return states.hashCode();
    }
}
