package org.quorate.simulate.whatif.placement;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.quorum.VoteState;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.FormerPrimary;
import org.quorate.simulate.whatif.state.Replication;
import org.quorate.simulate.whatif.state.Situation;

/// Creates the state in which the next events find the cluster.
public final class StableCondition {

    private final Facts facts;
    private final Course course;
    private final FencingPlan plan;
    private final List<Fate> fates;
    /// the state after the events, before the cluster has reacted
    private final ClusterCondition disturbed;

    private StableCondition(Facts facts, Course course) {
        this.facts = facts;
        this.course = course;
        plan = course.plan();
        fates = course.allFates();
        disturbed = course.before();
    }

    public static ClusterCondition after(Facts facts, Course course) {
        return new StableCondition(facts, course).create();
    }

    private ClusterCondition create() {
        Situation situation = plan.situation();
        ClusterState counted = FailedAttempts.of(plan.failures(), course.events())
                .countedIn(situation.after(situation.in(disturbed), carriedOut(course.decision().assignment())));
        ClusterState stable = ConnectionFailCounts.addTo(counted, facts, course);
        Replication replication = disturbed.replication().after(stable, situation);
        Set<String> down = nodesDown();
        // fenced nodes leave the votes at the next event
        VoteState votes = plan.membership().state();
        return new ClusterCondition(disturbed.failed(), down, disturbed.standby(), disturbed.maintenance(), disturbed.tickets(),
                disturbed.split(), situation.stuck(), nodesUp(down), votes, replication.scored(stable), placement(), unnoticedFailures(),
                pendingFencing(down), formerPrimaries(replication), replication, disturbed.unreachable(), disturbed.paths());
    }

    /// Returns the cluster nodes that were shut down or fenced, now or earlier.
    private Set<String> nodesDown() {
        Set<String> down = new LinkedHashSet<>(disturbed.down());
        down.addAll(course.left());
        for (FencingPlan.Duty duty : plan.duties()) {
            if (duty.isPossible() && duty.target().isClusterNode()) {
                down.add(duty.target().name());
            }
        }
        return down;
    }

    private Set<String> nodesUp(Set<String> down) {
        Set<String> up = new LinkedHashSet<>();
        plan.membership().up().stream().mapToObj(facts.nodes().clusterNodes()::get).map(Node::name).forEach(up::add);
        up.removeAll(down);
        return up;
    }

    /// An instance whose failure is not noticed still counts as running on its node.
    private Map<String, String> placement() {
        Map<String, String> placement = new LinkedHashMap<>();
        for (Fate fate : fates) {
            fate.to().ifPresent(node -> placement.put(fate.instance(), node));
        }
        for (Fate fate : fates) {
            if (fate.isUnnoticed()) {
                placement.put(fate.instance(), fate.from().orElseThrow());
            }
        }
        return placement;
    }

    private Set<String> unnoticedFailures() {
        return fates.stream().filter(Fate::isUnnoticed).map(Fate::instance).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// Returns the running nodes that could not be fenced, each with the resource whose failure requires it.
    private Map<String, String> pendingFencing(Set<String> down) {
        Map<String, String> pending = new LinkedHashMap<>(plan.failures().unstoppable());
        pending.keySet().removeAll(down);
        for (FencingPlan.Duty duty : plan.duties()) {
            if (duty.isPossible()) {
                pending.remove(duty.target().name());
            }
        }
        return pending;
    }

    private Set<FormerPrimary> formerPrimaries(Replication replication) {
        Set<FormerPrimary> former = new LinkedHashSet<>(disturbed.former());
        FormerPrimary.replaced(facts, disturbed.replication().takeovers(disturbed, plan.situation(), replication)).forEach(former::add);
        // without tracked replicas, only the roles show a takeover
        for (Fate fate : fates) {
            if (isReplacedPrimary(fate) && replication.known(fate.resource()).isEmpty()) {
                fate.from().flatMap(node -> FormerPrimary.of(facts, fate.resource(), node)).ifPresent(former::add);
            }
        }
        return former;
    }

    private boolean isReplacedPrimary(Fate fate) {
        boolean staysPromoted = fate.role().after() && fate.from().equals(fate.to());
        return fate.role().before() && !staysPromoted && fates.stream()
                .anyMatch(other -> other.role().after() && other.resource().equals(fate.resource()) && !other.to().equals(fate.from()));
    }

    /// A plan without what does not come about, since it waits for a fencing that fails. The built-in engine does not plan it.
    private Assignment carriedOut(Assignment planned) {
        if (planned.engine().equals(Assignment.BUILT_IN)) {
            return planned;
        }
        Map<String, Placed> places = new LinkedHashMap<>(planned.places());
        fates.stream().filter(fate -> fate.turn() == Turn.BLOCKED || fate.turn() == Turn.IDLE)
                .forEach(fate -> places.computeIfPresent(fate.instance(), (_, placed) -> placed.runs() ? placed.undone() : placed));
        return new Assignment(planned.engine(), places, planned.fenced());
    }
}
