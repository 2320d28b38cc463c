package org.quorate.app.mode.whatif;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.drawing.state.Standings;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.layout.Arrangement;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.GuestFencing;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.text.Count;

/// What one event more would lead to, once all has settled.
///
/// @param sentence    in words
/// @param arrangement the picture that it was read for
/// @param standings   how everything would stand in it; empty for what a click brings back: the pointer often rests on what it has just failed, and
///                    that picture must stay readable
record Preview(String sentence, Arrangement arrangement, Optional<Standings> standings) {

    /// @param past what came of the events before
    static Preview of(Facts facts, WhatIf whatIf, List<Outcome> past, Outcome next, Arrangement arrangement) {
        List<Outcome> all = new ArrayList<>(past);
        all.add(next);
        boolean returns = next.events().stream().allMatch(Event.Return.class::isInstance);
        return new Preview(words(next, ServiceImpact.of(whatIf, next)), arrangement,
                returns ? Optional.empty() : Optional.of(StandingsReading.at(arrangement, Snapshot.of(facts, all, next.ended().typical(), List::of))));
    }

    /// It ends with the same services as the verdict, which also tells a lost quorum.
    private static String words(Outcome outcome, ServiceImpact impact) {
        int fenced = (int) outcome.fenced().stream().filter(FencingOutcome::possible).count();
        int stuck = outcome.fenced().size() - fenced;
        List<String> parts = new ArrayList<>(outcome.isQuorate() ? List.of("quorum kept") : List.of());
        if (fenced > 0) {
            parts.add(Count.of(fenced, "node") + " fenced");
        }
        long guests = outcome.fencedGuests().stream().filter(GuestFencing::isPossible).count();
        if (guests > 0) {
            parts.add(Count.of(guests, "guest node") + " fenced");
        }
        if (stuck > 0) {
            parts.add(Count.of(stuck, "node") + " cannot be fenced");
        }
        parts.add(impact.endState());
        return String.join(", ", parts);
    }
}
