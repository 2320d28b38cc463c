package org.quorate.simulate.whatif.timeline;

import java.util.Optional;
import org.quorate.analysis.Actions;
import org.quorate.analysis.Durations;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;

/// The recurring monitor of a resource, in ms: when it fails, the cluster knows of the failure; when that of a remote node's connection does, that the node is lost.
///
/// Source: failing takes the rest of an interval and then the timeout; without a timeout Pacemaker waits 20 s, and an interval is guessed
record Monitor(long interval, long timeout) {

    /// That of the connection to a guest node, which Pacemaker adds by itself.
    ///
    /// Source: lib/pengine/remote.c (`pe_create_remote_xml`)
    static final Monitor OF_GUEST = new Monitor(30 * Timeline.SECOND, 30 * Timeline.SECOND);

    private static final Monitor GUESSED = new Monitor(60 * Timeline.SECOND, 20 * Timeline.SECOND);

    static Monitor of(Actions actions, Optional<Primitive> resource) {
        return resource.flatMap(primitive -> Operations.of(primitive, "monitor").map(monitor -> of(actions, primitive, monitor))).orElse(GUESSED);
    }

    /// That of a resource, else the one that its agent advises.
    static Monitor orAdvised(Actions actions, Primitive resource) {
        return of(actions, resource, Operations.of(resource, "monitor").orElseGet(() -> Actions.advisedMonitor(resource)));
    }

    static Monitor of(Actions actions, Primitive resource, Operation monitor) {
        return new Monitor(Durations.millis(monitor.interval()).orElse(GUESSED.interval), actions.timeout(resource, monitor).orElse(GUESSED.timeout));
    }

    /// when what is watched does not answer
    When failsAfter(When start) {
        return start.plus(interval / 2 + timeout, interval + timeout);
    }

    String origin() {
        return "half of the %s monitor interval + monitor timeout %s".formatted(Durations.seconds(interval), Durations.seconds(timeout));
    }
}
