package org.quorate.simulate.whatif.timeline;

import org.quorate.analysis.Facts;
import org.quorate.simulate.whatif.fencing.SelfReset;

/// A point in time, in ms after the events.
///
/// @param typical when all goes as it mostly does
/// @param bound   at worst, never before `typical`
public record When(long typical, long bound) {

    public static final When EVENTS = new When(0, 0);

    public When {
        bound = Math.max(typical, bound);
    }

    When plus(long typicalLength, long longest) {
        return new When(typical + typicalLength, bound + Math.max(typicalLength, longest));
    }

    static When later(When one, When other) {
        return new When(Math.max(one.typical, other.typical), Math.max(one.bound, other.bound));
    }

    /// Returns the time at which sbd has reset a node that is unhealthy from this time on.
    When afterSelfReset(Facts facts) {
        long time = SelfReset.UNHEALTHY + facts.sbd().watchdogTimeout();
        return plus(time, time);
    }
}
