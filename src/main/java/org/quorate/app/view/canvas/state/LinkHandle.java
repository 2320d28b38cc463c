package org.quorate.app.view.canvas.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.quorate.drawing.link.Lanes;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.model.Diagram.Point;

/// What the selected link can be taken hold of by: its ends, its bends, and the middle of its longest part that can move.
///
/// @param at   the corner of its route; of a part the first one
/// @param place on the drawing
public record LinkHandle(Use use, int at, Point place) {

    /// in world units
    private static final double BEFORE_CHIP = 6;

    private static final Set<LinkKind> ROUTED =
            EnumSet.of(LinkKind.RING, LinkKind.CABLE, LinkKind.OPEN_PORT, LinkKind.TRUNK, LinkKind.UPLINK, LinkKind.SITES);

    /// What comes of dragging it.
    public enum Use {
        /// another object
        END,
        /// both parts that meet there go to other lanes
        BEND,
        /// one part goes to another lane
        PART
    }

    /// In their order from one end to the other.
    public static List<LinkHandle> of(Link link) {
        List<LinkHandle> handles = new ArrayList<>();
        List<Point> route = link.route();
        if (isRouted(link)) {
            LinkHandle last = new LinkHandle(Use.END, route.size() - 1, route.getLast());
            return link.kind() == LinkKind.UPLINK ? List.of(new LinkHandle(Use.END, 0, route.getFirst()), last) : List.of(last);
        }
        int longest = IntStream.rangeClosed(1, Lanes.inner(link)).boxed()
                .max(Comparator.comparingDouble(part -> Link.length(route.get(part), route.get(part + 1)))).orElse(-1);
        for (int i = 0; i < route.size(); i++) {
            if (isHidden(route, i)) {
                continue;
            }
            handles.add(new LinkHandle(i == 0 || i == route.size() - 1 ? Use.END : Use.BEND, i, i == 0 ? start(link) : route.get(i)));
            if (i == longest) {
                Point next = route.get(i + 1);
                handles.add(new LinkHandle(Use.PART, i,
                        new Point(Math.floor((route.get(i).x() + next.x()) / 2), Math.floor((route.get(i).y() + next.y()) / 2))));
            }
        }
        return handles;
    }

    /// Whether the layout decides the route. Only the ends of such a line can be moved.
    static boolean isRouted(Link link) {
        return ROUTED.contains(link.kind());
    }

    /// Before a chip, so that its sign stays to be seen.
    private static Point start(Link link) {
        Point at = link.route().getFirst();
        return link.kind() == LinkKind.FENCING && link.route().get(1).x() < at.x() ? new Point(at.x() - BEFORE_CHIP, at.y()) : at;
    }

    /// Where a bend was added and nothing is moved yet, two corners lie on one another. One of them is enough: that whose parts can move.
    private static boolean isHidden(List<Point> route, int corner) {
        return corner == 1 && route.size() > 2 && route.get(1).equals(route.get(2))
                || corner > 2 && route.get(corner).equals(route.get(corner - 1));
    }

    /// The lanes of the link once this has been moved.
    ///
    /// @param lanes as they are
    List<Integer> moved(Link link, List<Integer> lanes, int right, int down) {
        List<Integer> next = lanes;
        for (int part = use == Use.BEND ? at - 1 : at; use != Use.END && part <= at; part++) {
            next = Lanes.after(next, link, part, Lanes.isUpright(link, part) ? right : down);
        }
        return next;
    }
}
