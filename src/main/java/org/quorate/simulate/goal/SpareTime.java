package org.quorate.simulate.goal;

import org.quorate.simulate.whatif.timeline.Downtime;

/// The part of a goal's time limit that a recovery leaves, in seconds.
public record SpareTime(long seconds, int limit) {

    public static SpareTime of(Downtime downtime, int limit) {
        return new SpareTime(limit - downtime.seconds(), limit);
    }

    /// Whether less than a tenth is left. Times are estimates, so the real recovery can then miss the goal.
    public boolean isTight() {
        return seconds * 10 < limit;
    }

    /// Whether a fifth is left. A fix aims at that, so that its result is well clear of being tight.
    public boolean isAmple() {
        return seconds * 5 >= limit;
    }

    /// Returns a phrase such as `5 s to spare`.
    public String text() {
        return seconds + " s to spare";
    }
}
