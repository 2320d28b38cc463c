package org.quorate.layout;

import java.util.HashMap;
import java.util.Map;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.PreviousPositions.Seat;
import org.quorate.model.Diagram;
import org.quorate.model.Topology;

/// Widens the cards of an arrangement for the labels of their ports. Every box keeps its neighbours, and gives way only as far as it must.
/// The result is only shown: positions are stored from the arrangement without labels.
public final class LabelledLayout {
    private LabelledLayout() {
    }

    /// @param diagram the one from which the arrangement was made
    public static Arrangement of(Arrangement plain, Diagram diagram, Topology topology) {
        if (plain.labelsPorts()) {
            return plain;
        }
        Containment labelled = plain.containment().withPortLabels(topology);
        PreviousPositions positions = PreviousPositions.NONE.after(plain, diagram);
        Arrangement wide = Packing.arrange(labelled, diagram, positions);
        Map<BoxId, Seat> seats = new HashMap<>(positions.all());
        for (Placed note : plain.children(BoxId.ROOT)) {
            if (note.kind() == Kind.NOTE) {
                seats.computeIfPresent(note.id(), (_, seat) -> new Seat(seat.parent(), aside(note.bounds(), plain, wide), seat.open()));
            }
        }
        return seats.equals(positions.all()) ? wide : Packing.arrange(labelled, diagram, new PreviousPositions(seats, diagram));
    }

    /// Notes may lie over other boxes, so packing does not move them. This keeps a note right of and below what it was.
    private static Rect aside(Rect note, Arrangement plain, Arrangement wide) {
        double x = note.x();
        double y = note.y();
        for (Placed box : plain.boxes()) {
            if (box.kind() == Kind.ROOT || box.kind() == Kind.NOTE) {
                continue;
            }
            Rect before = box.footprint();
            Rect after = wide.find(box.id()).orElse(box).footprint();
            if (before.right() <= note.x() && after.y() < note.bottom() && note.y() < after.bottom()) {
                x = Math.max(x, after.right() + Math.min(Sizes.HOST_GAP_X, note.x() - before.right()));
            } else if (before.bottom() <= note.y() && after.x() < note.right() && note.x() < after.right()) {
                y = Math.max(y, after.bottom() + Math.min(Sizes.HOST_GAP_Y, note.y() - before.bottom()));
            }
        }
        return new Rect(x, y, note.width(), note.height());
    }
}
