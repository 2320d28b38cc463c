package org.quorate.simulate.whatif.outage;

import java.util.Map;
import java.util.Set;
import org.quorate.analysis.Outage;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.PathEffects;

/// The direct result of some events, before the cluster reacts.
///
/// @param condition   the cluster with the events applied
/// @param outage      the parts that are down, including those that depend on a failed part
/// @param left        the cluster nodes that shut down cleanly
/// @param crashed     the resource instances that failed while running
/// @param unstarted   the resource instances that failed to start where they ran
/// @param unstoppable the nodes that a failed operation gets fenced, each with the resource
public record Failures(ClusterCondition condition, Outage outage, Set<String> left, Set<String> crashed, Set<String> unstarted,
        Map<String, String> unstoppable) {

    /// Returns an outage without other events. It replaces the failed parts of the condition.
    public static Failures of(ClusterCondition condition, Outage outage) {
        return new Failures(condition, outage, Set.of(), Set.of(), Set.of(), Map.of());
    }

    public Failures withPaths(PathEffects effects) {
        return new Failures(condition.withPaths(effects), outage, left, crashed, unstarted, unstoppable);
    }

    /// Whether the cluster was already in this state.
    public boolean changeNothing(ClusterCondition before) {
        return condition.equals(before) && left.isEmpty() && crashed.isEmpty();
    }
}
