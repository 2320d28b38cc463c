package org.quorate.simulate.goal.search;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// A stable cluster, and the events that lead to it from the start state, one for each step.
record StableState(List<Event> steps, ClusterCondition condition) {

    StableState after(WhatIf whatIf, Event event) {
        return new StableState(Stream.concat(steps.stream(), Stream.of(event)).toList(),
                Predictions.of(whatIf).next(condition, List.of(event)).after());
    }
}
