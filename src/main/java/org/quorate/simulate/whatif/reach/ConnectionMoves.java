package org.quorate.simulate.whatif.reach;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.FailedConnect;
import org.quorate.simulate.whatif.state.FailedConnect.Kind;
import org.quorate.simulate.whatif.state.PathEffects;

/// Records the remote connections that a plan puts on a cluster node from which they fail. The scheduler cannot know that beforehand.
///
/// Source: measured with Pacemaker 2.1.5, with port 3121 blocked on one cluster node
final class ConnectionMoves {

    private final ClusterCondition before;
    private final PathEffects earlier;
    private final Predicate<String> isUp;
    private final Map<String, FailedConnect> failed = new HashMap<>();
    private List<Event> events = List.of();

    /// @param earlier the effects after the previous step
    ConnectionMoves(ClusterCondition before, PathEffects earlier, Predicate<String> isUp) {
        this.before = before;
        this.earlier = earlier;
        this.isUp = isUp;
    }

    void expect(List<Event> all) {
        events = all;
    }

    /// Whether an event makes a connection fail on a cluster node that does not hold it yet.
    boolean failsByEvent(String connection, String node) {
        return events.contains(new Event.StartFails(connection, node)) && !node.equals(before.placement().get(connection));
    }

    /// Records the first failure of a connection. Empty if it has failed already, so that Pacemaker avoids the node.
    ///
    /// @param isLost whether the remote node is fenced anyway
    Optional<FailedConnect> fail(String connection, Placed placed, String node, boolean isLost) {
        FailedConnect previous = earlier.failedConnects().get(connection);
        boolean isRepeated = previous != null && previous.isOfMigration() && earlier.stranded().contains(connection);
        if (failed.containsKey(connection)
                || (!isRepeated && earlier.limits().refused(connection).contains(node) && isBanned(connection))) {
            return Optional.empty();
        }
        FailedConnect failure = new FailedConnect(node, isRepeated ? Kind.REPEAT : isLost ? Kind.START : kind(connection, placed));
        failed.put(connection, failure);
        return Optional.of(failure);
    }

    /// A connection that has to move anyway may try any node.
    private boolean isBanned(String connection) {
        String holder = before.placement().get(connection);
        return holder == null || (isUp.test(holder) && !before.standby().contains(holder));
    }

    private Kind kind(String connection, Placed placed) {
        String holder = before.placement().get(connection);
        if (holder == null) {
            return Kind.START;
        }
        if (isUp.test(holder)) {
            return placed.starts() ? Kind.START : Kind.MIGRATION;
        }
        return before.placement().containsValue(connection) ? Kind.TAKEOVER : Kind.START;
    }

    /// With `reconnect_interval`, a failed migration stops the connection after each failed start, so that no other node tries.
    static boolean staysStopped(Reconnection reconnection, FailedConnect failure) {
        return failure.isOfMigration() && reconnection.interval() > 0;
    }

    Map<String, FailedConnect> failed() {
        return failed;
    }
}
