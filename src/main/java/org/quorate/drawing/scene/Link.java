package org.quorate.drawing.scene;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.state.CableState;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;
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
/// @param look    the kind whose line it has
/// @param gaps    where other lines cross it, in the order of its route
public record Link(BoxId id, LinkKind kind, String caption, Set<BoxId> ends, Statement states, List<Point> route, End start, End end, String label, boolean faint,
                   Token ink, List<Point> gaps, CableState state, LinkKind look) {

    public Link {
        ends = Set.copyOf(ends);
        route = List.copyOf(route);
        gaps = List.copyOf(gaps);
    }

    public Link(BoxId id, LinkKind kind, String caption, Set<BoxId> ends, Statement states, List<Point> route, End start, End end, String label) {
        this(id, kind, caption, ends, states, route, start, end, label, false, kind.token(), List.of(), CableState.NORMAL, kind);
    }

    /// Whether it shows a cable that is missing, has failed or differs. No overlay dims it.
    public boolean isFault() {
        return kind == LinkKind.OPEN_PORT || state != CableState.NORMAL;
    }

    public Link withRoute(List<Point> other) {
        return new Link(id, kind, caption, ends, states, other, start, end, label, faint, ink, gaps, state, look);
    }

    public Link withFaint(boolean back) {
        return new Link(id, kind, caption, ends, states, route, start, end, label, back, ink, gaps, state, look);
    }

    public Link asCable(Token colour, List<Point> crossings) {
        return new Link(id, kind, caption, ends, states, route, start, end, label, faint, colour, crossings, state, look);
    }

    /// A line that is out loses its colour.
    public Link withState(CableState other) {
        Token colour = other.isOut() ? Token.DIM : ink;
        return new Link(id, kind, caption + other.suffix(), ends, states, route, start, end, label, faint, colour, gaps, other, look);
    }

    /// The same on another route with other crossings.
    public Link along(List<Point> other, List<Point> crossings) {
        return withRoute(other).asCable(ink, crossings);
    }

    public Link withLook(LinkKind other) {
        return new Link(id, kind, caption, ends, states, route, start, end, label, faint, ink, gaps, state, other);
    }

    public Link withId(BoxId other) {
        return new Link(other, kind, caption, ends, states, route, start, end, label, faint, ink, gaps, state, look);
    }

    /// Encloses its route and its end marks.
    public Rect bounds() {
        Rect bounds = new Rect(route.getFirst().x(), route.getFirst().y(), 0, 0);
        for (Point corner : route) {
            bounds = bounds.union(new Rect(corner.x(), corner.y(), 0, 0));
        }
        return bounds.grown(18);
    }

    /// Returns the straight parts of the route, as rectangles without width or height.
    public List<Rect> segments() {
        List<Rect> corners = route.stream().map(point -> new Rect(point.x(), point.y(), 0, 0)).toList();
        return IntStream.range(1, corners.size()).mapToObj(i -> corners.get(i - 1).union(corners.get(i))).toList();
    }

    public static double length(Point from, Point to) {
        return Math.abs(to.x() - from.x()) + Math.abs(to.y() - from.y());
    }

    /// How a line ends. A joint connects it to another line, and is drawn at every zoom. A question mark stands for a switch that is not stated.
    public enum End { NONE, SQUARE, HOLLOW, TRIANGLE, DIAMOND, BAR, JOINT, QUESTION }
}
