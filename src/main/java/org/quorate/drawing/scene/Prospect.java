package org.quorate.drawing.scene;

import java.util.Optional;
import org.quorate.drawing.state.FoundStandings;
import org.quorate.drawing.state.Standing;
import org.quorate.drawing.state.Standings;
import org.quorate.layout.BoxId;

/// How everything stands in a what-if, and how it would stand after one event more.
///
/// @param then empty: nothing is asked
/// @param reservesRow whether hosts keep a row free for their tags, as they do in a what-if
public record Prospect(Standings now, Optional<Standings> then, boolean reservesRow) {

    /// nothing has happened, and nothing is asked
    public static final Prospect NONE = new Prospect(Standings.NONE, Optional.empty());

    public Prospect(Standings now, Optional<Standings> then) {
        this(now, then, true);
    }

    /// Whether a drawing is as it is without a what-if.
    public boolean isUndisturbed() {
        return now == Standings.NONE && then.isEmpty();
    }

    /// How a box would stand, if that says something else of it than how it stands now.
    public Optional<Standing> wouldBe(BoxId box) {
        return then.flatMap(standings -> standings.of(box)).filter(next -> now.of(box).filter(next::tellsTheSame).isEmpty());
    }

    /// What would have come to the machine of a box, if that is something else than now.
    public Optional<Standing> wouldArrive(BoxId box) {
        return then.flatMap(standings -> standings.arrived(box)).filter(next -> !now.arrived(box).equals(Optional.of(next)));
    }

    /// Marks what is wrong in the state as found.
    public static Prospect atStart(Scene scene) {
        Standings found = FoundStandings.of(scene.facts(), scene.arrangement());
        return found.states().isEmpty() ? NONE : new Prospect(found, Optional.empty(), false);
    }
}
