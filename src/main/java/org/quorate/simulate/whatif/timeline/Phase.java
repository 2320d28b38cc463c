package org.quorate.simulate.whatif.timeline;

import java.util.List;

/// A part of a timeline.
///
/// @param end when the next one can begin
public record Phase(List<TimelineStep> steps, When end) {

    public Phase {
        steps = List.copyOf(steps);
    }
}
