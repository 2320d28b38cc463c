package org.quorate.simulate.goal;

import org.quorate.simulate.whatif.timeline.Downtime;

/// The part of a goal's time limit that a recovery leaves, in seconds.
public record SpareTime(long seconds, int limit) {

    public static SpareTime of(Downtime downtime, int limit) {
        return new SpareTime(limit - downtime.seconds(), limit);
    }

    /// Whether less than a fifth is left. The real recovery can then miss the goal, because it depends on when monitors run.
    public boolean isTight() {
        return seconds * 5 < limit;
    }

    /// Returns a phrase such as `5 s to spare`.
    public String text() {
        return seconds + " s to spare";
    }
}
