package org.quorate.app.mode.whatif;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.drawing.state.Standings;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.layout.Arrangement;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.placement.Fate;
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
    static Preview of(Facts facts, List<Outcome> past, Outcome next, Arrangement arrangement) {
        List<Outcome> all = new ArrayList<>(past);
        all.add(next);
        boolean returns = next.events().stream().allMatch(Event.Return.class::isInstance);
        return new Preview(words(next), arrangement,
                returns ? Optional.empty() : Optional.of(StandingsReading.at(arrangement, Snapshot.of(facts, all, next.ended().typical(), List::of))));
    }

    private static String words(Outcome outcome) {
        int fenced = (int) outcome.fenced().stream().filter(FencingOutcome::possible).count();
        int stuck = outcome.fenced().size() - fenced;
        long lost = outcome.lost().stream().filter(Fate::isListed).count();
        List<String> parts = new ArrayList<>(List.of(outcome.isQuorate() ? "quorum kept" : "quorum lost"));
        if (fenced > 0) {
            parts.add(Count.of(fenced, "node") + " fenced");
        }
        if (stuck > 0) {
            parts.add(Count.of(stuck, "node") + " cannot be fenced");
        }
        if (!outcome.unavailable().isEmpty()) {
            parts.add(Count.of(outcome.unavailable().size(), "resource") + " unavailable");
        }
        if (lost > 0 || outcome.unavailable().isEmpty()) {
            parts.add(lost == 0 ? "no resource stays stopped" : Count.of(lost, "resource stays", "resources stay") + " stopped");
        }
        return String.join(", ", parts);
    }
}
