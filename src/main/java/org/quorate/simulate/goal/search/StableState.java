package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.text.Names;

/// A stable cluster, and the events that lead to it from the start state, one for each step.
record StableState(List<Event> steps, ClusterCondition condition) {

    StableState after(WhatIf whatIf, Event event) {
        return new StableState(Stream.concat(steps.stream(), Stream.of(event)).toList(),
                Predictions.of(whatIf).next(condition, List.of(event)).after());
    }

    /// Returns words such as ` while web is active on r1`; empty for the start state. A move only says where a service is, and is no cause.
    String clause(WhatIf whatIf) {
        List<String> places = new ArrayList<>();
        for (Event step : steps) {
            if (!(step instanceof Event.Move(String resource, String node))) {
                return " after " + Names.listed(steps.stream().map(whatIf.words()::phrase).toList());
            }
            places.add("%s is active on %s".formatted(resource, node));
        }
        return places.isEmpty() ? "" : " while " + Names.listed(places);
    }
}
