package org.quorate.simulate.whatif.outage;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.paths.Outage;
import org.quorate.simulate.whatif.event.Event;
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
/// @param timedOut    the operations of the recovery that time out, in their order
public record Failures(ClusterCondition condition, Outage outage, Set<String> left, Set<String> crashed, Set<String> unstarted,
        Map<String, String> unstoppable, List<TimedOut> timedOut) {

    public Failures(ClusterCondition condition, Outage outage, Set<String> left, Set<String> crashed, Set<String> unstarted,
            Map<String, String> unstoppable) {
        this(condition, outage, left, crashed, unstarted, unstoppable, List.of());
    }

    /// Returns an outage without other events. It replaces the failed parts of the condition.
    public static Failures of(ClusterCondition condition, Outage outage) {
        return new Failures(condition, outage, Set.of(), Set.of(), Set.of(), Map.of());
    }

    public Failures withPaths(PathEffects effects) {
        return new Failures(condition.withPaths(effects), outage, left, crashed, unstarted, unstoppable, timedOut);
    }

    /// Whether an instance is stopped and started because its demotion or live migration has timed out.
    public boolean isForcedToStop(String instance) {
        return timedOut.stream().anyMatch(each -> each.forcesStop() && each.instance().equals(instance));
    }

    /// Returns the instances that stay as they are until their failure is cleaned up.
    public List<String> blocked(List<Event> events) {
        return Stream.concat(FailedOperations.blocked(condition, events).stream(),
                timedOut.stream().filter(TimedOut::blocks).map(TimedOut::instance)).distinct().toList();
    }

    /// Whether the cluster was already in this state.
    public boolean changeNothing(ClusterCondition before) {
        return condition.equals(before) && left.isEmpty() && crashed.isEmpty();
    }
}
