package org.quorate.simulate.whatif.placement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.values.Durations;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;

/// Adds the fail counts that remote connections keep after a recovery. Those that expire are gone before the next events.
final class ConnectionFailCounts {

    private ConnectionFailCounts() {
    }

    static ClusterState addTo(ClusterState stable, Facts facts, Course course) {
        Map<String, List<String>> byNode = new HashMap<>();
        for (AbsentRemote absent : AbsentRemote.in(facts, course)) {
            if (!absent.reconnection().returnsByItself()) {
                absent.nodes().forEach(node -> add(byNode, node, absent.name()));
            }
        }
        course.before().paths().failedConnects().forEach((remote, failure) -> {
            if (lasting(facts, remote).isPresent()) {
                add(byNode, failure.node(), remote);
            }
        });
        for (Event event : course.events()) {
            if (event instanceof Event.StartFails(String remote, String node)
                    && lasting(facts, remote).filter(ConnectionFailCounts::isBannedByFailedStart).isPresent()) {
                add(byNode, node, remote);
            }
        }
        return withFailedMonitors(stable.failingToConnect(byNode), facts, course);
    }

    private static boolean isBannedByFailedStart(Reconnection reconnection) {
        return reconnection.onStart() == Reconnection.Response.DEFAULT || reconnection.onStart() == Reconnection.Response.RESTART;
    }

    /// The holder of a connection counts one failure when it loses a node that then reboots.
    private static ClusterState withFailedMonitors(ClusterState stable, Facts facts, Course course) {
        ClusterState state = stable;
        for (FencingPlan.Duty duty : course.plan().duties()) {
            String remote = duty.target().name();
            String holder = course.before().placement().get(remote);
            boolean reboots = duty.cause() == FencingPlan.Cause.APART && !course.plan().situation().banned().contains(remote);
            if (reboots && holder != null && course.isAlive(holder)) {
                Optional<Long> interval = lasting(facts, remote).flatMap(each -> Actions.monitors(each.connection()).findFirst())
                        .flatMap(monitor -> Durations.millis(monitor.interval()));
                if (interval.isPresent()) {
                    state = state.failing(remote, holder, interval.get());
                }
            }
        }
        return state;
    }

    private static Optional<Reconnection> lasting(Facts facts, String remote) {
        return Reconnection.of(facts, remote).filter(each -> !each.returnsByItself());
    }

    private static void add(Map<String, List<String>> byNode, String node, String remote) {
        byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(remote);
    }
}
