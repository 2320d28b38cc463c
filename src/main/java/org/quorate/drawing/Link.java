package org.quorate.drawing;

import java.util.List;
import java.util.Set;
import org.quorate.layout.BoxId;
import org.quorate.model.Diagram.Point;

/// A line between two boxes.
///
/// @param id      the element that makes it (a constraint), or a part of the one that it starts from
/// @param caption what a reader without eyes is told
/// @param ends    the boxes and elements that it belongs to: it is shown when one of them is selected
/// @param route   its corners, each segment along an axis
/// @param states  what the design says there
/// @param label   on its longest segment; empty: none
/// @param faint   whether it steps back behind those of what is selected
/// @param gaps    where other lines cross it, in the order of its route
public record Link(BoxId id, LinkKind kind, String caption, Set<BoxId> ends, Statement states, List<Point> route, End start, End end, String label, boolean faint,
                   Token ink, List<Point> gaps) {

    public Link {
        ends = Set.copyOf(ends);
        route = List.copyOf(route);
        gaps = List.copyOf(gaps);
    }

    Link(BoxId id, LinkKind kind, String caption, Set<BoxId> ends, Statement states, List<Point> route, End start, End end, String label) {
        this(id, kind, caption, ends, states, route, start, end, label, false, kind.token(), List.of());
    }

    Link withRoute(List<Point> other) {
        return new Link(id, kind, caption, ends, states, other, start, end, label, faint, ink, gaps);
    }

    Link withFaint(boolean back) {
        return new Link(id, kind, caption, ends, states, route, start, end, label, back, ink, gaps);
    }

    Link asCable(Token colour, List<Point> crossings) {
        return new Link(id, kind, caption, ends, states, route, start, end, label, faint, colour, crossings);
    }

    public static double length(Point from, Point to) {
        return Math.abs(to.x() - from.x()) + Math.abs(to.y() - from.y());
    }

    /// How a line ends. A joint connects it to another line, and is drawn at every zoom. A question mark stands for a switch that is not stated.
    public enum End { NONE, SQUARE, HOLLOW, TRIANGLE, DIAMOND, BAR, JOINT, QUESTION }
}
