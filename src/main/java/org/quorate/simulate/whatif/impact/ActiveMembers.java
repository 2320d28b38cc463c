package org.quorate.simulate.whatif.impact;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.BundleReplica;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Collects the members of [Services] that have a running or a promoted instance at one moment.
public final class ActiveMembers {

    private final SchedulingProblem problem;
    private final Map<String, Integer> running = new HashMap<>();
    private final Set<String> promoted = new HashSet<>();

    public ActiveMembers(SchedulingProblem problem) {
        this.problem = problem;
    }

    public static ActiveMembers in(ClusterCondition condition) {
        ClusterState state = condition.running();
        ActiveMembers active = new ActiveMembers(state.problem());
        condition.placement().forEach(
                (instance, node) -> active.add(instance, state.problem().isPromotable(instance) && state.isPromoted(instance, node)));
        return active;
    }

    public void add(String instance, boolean isPromoted) {
        String member = memberOf(instance);
        running.merge(member, 1, Integer::sum);
        if (isPromoted) {
            promoted.add(member);
        }
    }

    public String memberOf(String instance) {
        BundleReplica replica = problem.replicaOf(instance).orElse(null);
        return replica != null && replica.container().equals(instance) ? replica.bundle() : Assignment.resource(instance);
    }

    public boolean runs(String member) {
        return running.containsKey(member);
    }

    /// Returns the number of instances in which all enabled members run.
    public int instances(Services.Unit unit) {
        return unit.enabled().stream().mapToInt(member -> running.getOrDefault(member, 0)).min().orElse(0);
    }

    /// Returns the members that do not run, or are not promoted, although that is expected. The unit is up if there is none.
    public List<String> missing(Services.Unit unit, ActiveMembers expected) {
        List<String> missing = new ArrayList<>();
        for (String member : unit.members()) {
            if (expected.promoted.contains(member) ? !promoted.contains(member) : expected.runs(member) && !runs(member)) {
                missing.add(member);
            }
        }
        return List.copyOf(missing);
    }
}
