package org.quorate.simulate.whatif.placement;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.FormerPrimary;
import org.quorate.simulate.whatif.state.Replication;

/// Creates the state in which the next events find the cluster.
public final class StableCondition {

    private StableCondition() {
    }

    public static ClusterCondition after(Facts facts, Course course) {
        FencingPlan plan = course.plan();
        ClusterCondition changed = course.before();
        List<Fate> fates = course.allFates();
        Set<String> down = new LinkedHashSet<>(changed.down());
        down.addAll(course.left());
        plan.duties().stream().filter(duty -> duty.isPossible() && duty.target().isClusterNode())
                .forEach(duty -> down.add(duty.target().name()));
        ClusterState settled = plan.situation().in(changed);
        Map<String, String> placement = new LinkedHashMap<>();
        fates.forEach(fate -> fate.to().ifPresent(node -> placement.put(fate.instance(), node)));
        Set<String> silent = new LinkedHashSet<>();
        fates.stream().filter(Fate::isUnnoticed).forEach(fate -> {
            silent.add(fate.instance());
            placement.put(fate.instance(), fate.from().orElseThrow());
        });
        Set<String> up = new LinkedHashSet<>();
        plan.membership().up().stream().mapToObj(facts.nodes().clusterNodes()::get).map(Node::name).forEach(up::add);
        up.removeAll(down);
        Map<String, String> owed = new LinkedHashMap<>(plan.failures().unstoppable());
        owed.keySet().removeAll(down);
        plan.duties().stream().filter(FencingPlan.Duty::isPossible).forEach(duty -> owed.remove(duty.target().name()));
        Set<FormerPrimary> former = new LinkedHashSet<>(changed.former());
        ClusterState stable = plan.situation().after(settled, carriedOut(course.decision().assignment(), fates));
        Replication replication = changed.replication().after(stable, plan.situation());
        FormerPrimary.replaced(facts, changed.replication().takeovers(changed, plan.situation(), replication)).forEach(former::add);
        replacedPrimaries(facts, fates).filter(each -> replication.known(each.resource()).isEmpty()).forEach(former::add);
        // fenced nodes leave the votes at the next event
        return new ClusterCondition(changed.failed(), down, changed.standby(), changed.maintenance(), changed.tickets(), changed.split(),
                plan.situation().stuck(), up, plan.membership().state(), replication.scored(stable), placement, silent, owed, former,
                replication, changed.unreachable(), changed.paths());
    }

    /// A plan without what does not come about, since it waits for a fencing that fails. The built-in engine does not plan it.
    private static Assignment carriedOut(Assignment planned, List<Fate> fates) {
        if (planned.engine().equals(Assignment.BUILT_IN)) {
            return planned;
        }
        Map<String, Placed> places = new LinkedHashMap<>(planned.places());
        fates.stream().filter(fate -> fate.turn() == Turn.BLOCKED || fate.turn() == Turn.IDLE)
                .forEach(fate -> places.computeIfPresent(fate.instance(), (_, placed) -> placed.runs() ? placed.undone() : placed));
        return new Assignment(planned.engine(), places, planned.fenced());
    }

    /// Finds the former primaries of resources whose replicas are not tracked.
    private static Stream<FormerPrimary> replacedPrimaries(Facts facts, List<Fate> fates) {
        return fates.stream().filter(fate -> fate.role().before() && !(fate.role().after() && fate.from().equals(fate.to())))
                .filter(fate -> fates.stream()
                        .anyMatch(other -> other.role().after() && other.resource().equals(fate.resource())
                                && !other.to().equals(fate.from())))
                .flatMap(fate -> fate.from().flatMap(node -> FormerPrimary.of(facts, fate.resource(), node)).stream());
    }
}
