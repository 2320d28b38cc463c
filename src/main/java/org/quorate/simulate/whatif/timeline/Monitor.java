package org.quorate.simulate.whatif.timeline;

import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.values.Durations;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;

/// The recurring monitor of a resource, in ms: when it fails, the cluster knows of the failure; when that of a remote node's connection does, that the node is lost.
///
/// Source: failing takes the rest of an interval and then the timeout; without a timeout Pacemaker waits 20 s, and an interval is guessed
///
/// @param retry the time of an attempt to reconnect that must fail too; mostly 0
record Monitor(long interval, long timeout, long retry) {

    /// That of the connection to a guest node, which Pacemaker adds by itself.
    ///
    /// Source: lib/pengine/remote.c (`pe_create_remote_xml`)
    static final Monitor OF_GUEST = new Monitor(30 * Timeline.SECOND, 30 * Timeline.SECOND, 0);

    private static final Monitor GUESSED = new Monitor(60 * Timeline.SECOND, 20 * Timeline.SECOND, 0);

    /// With `on-fail=ignore`, Pacemaker restarts the connection when the monitor of a resource on the node fails. It fences the node only
    /// after that start has timed out.
    ///
    /// Source: seen on a cluster with Pacemaker 2.1.5
    static Monitor ofConnection(Facts facts, Optional<Primitive> connection) {
        Monitor own = connection.flatMap(each -> Operations.of(each, "monitor").map(monitor -> of(facts.actions(), each, monitor)))
                .orElse(GUESSED);
        long retry = connection.flatMap(each -> Reconnection.of(facts, each.name()))
                .filter(each -> each.onLoss() == Reconnection.Response.IGNORE).map(Reconnection::startTimeout).orElse(0L);
        return new Monitor(own.interval, own.timeout, retry);
    }

    /// That of a resource, else the one that its agent advises.
    static Monitor orAdvised(Actions actions, Primitive resource) {
        return of(actions, resource, Operations.of(resource, "monitor").orElseGet(() -> Actions.advisedMonitor(resource)));
    }

    static Monitor of(Actions actions, Primitive resource, Operation monitor) {
        return new Monitor(Durations.millis(monitor.interval()).orElse(GUESSED.interval),
                actions.timeout(resource, monitor).orElse(GUESSED.timeout), 0);
    }

    /// when what is watched does not answer
    When failsAfter(When start) {
        return start.plus(interval / 2 + timeout + retry, interval + timeout + retry);
    }

    String origin() {
        return "half of the %s monitor interval + monitor timeout %s".formatted(Durations.seconds(interval), Durations.seconds(timeout))
                + (retry > 0 ? " + start timeout %s of the connection (on-fail=ignore)".formatted(Durations.seconds(retry)) : "");
    }
}
