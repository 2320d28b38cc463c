package org.quorate.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/// Records the observations since the last events.
final class Journal {

    private final LongSupplier clock;
    private final List<Observation> observations = new ArrayList<>();
    private long beginning;
    private long activeUntil;

    /// @param clock in ms
    Journal(LongSupplier clock) {
        this.clock = clock;
        restart();
    }

    void restart() {
        observations.clear();
        beginning = now();
        expectActivity(0);
    }

    long now() {
        return clock.getAsLong();
    }

    long elapsed() {
        return now() - beginning;
    }

    void add(Observation.Kind kind, String node) {
        add(kind, node, "");
    }

    /// A repetition does not count as activity, because Pacemaker retries some operations forever.
    void add(Observation.Kind kind, String node, String subject) {
        if (!subjects(kind, node).contains(subject)) {
            expectActivity(0);
        }
        observations.add(new Observation(elapsed(), kind, node, subject));
    }

    void expectActivity(long millis) {
        activeUntil = Math.max(activeUntil, now() + millis);
    }

    long quietMillis() {
        return now() - activeUntil;
    }

    List<String> subjects(Observation.Kind kind, String node) {
        return observations.stream().filter(each -> each.kind() == kind && each.node().equals(node)).map(Observation::subject).toList();
    }

    List<Observation> observations() {
        return List.copyOf(observations);
    }
}
