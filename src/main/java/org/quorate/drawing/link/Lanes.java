package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.shape.View;
import org.quorate.layout.BoxId;
import org.quorate.model.Diagram.Point;

/// Lines that somebody has moved: from lane to lane, beside where they run by themselves. The first and the last part of a line stay where
/// its ends are. A line that has another number of parts than when it was moved finds its way by itself.
public final class Lanes {

    /// from one lane to the next at 100 %, in world units
    private static final double PITCH = 7;

    private Lanes() {
    }

    /// From one lane to the next.
    public static double pitch(View view) {
        return PITCH * view.unit();
    }

    /// The name of a line in the spot of its element.
    public static String name(BoxId link) {
        return link.part().isEmpty() ? "line" : link.part();
    }

    /// So many parts of a line touch neither of its ends.
    public static int inner(Link link) {
        return Math.max(0, link.route().size() - 3);
    }

    /// The line with its inner parts moved by some lanes.
    public static Link moved(Link link, List<Integer> lanes, View view) {
        List<Point> route = new ArrayList<>(link.route());
        for (int i = 0; i < lanes.size(); i++) {
            double by = lanes.get(i) * pitch(view);
            boolean upright = isUpright(link, i + 1);
            for (int corner = i + 1; corner <= i + 2; corner++) {
                Point at = route.get(corner);
                route.set(corner, upright ? new Point(Math.floor(at.x() + by), at.y()) : new Point(at.x(), Math.floor(at.y() + by)));
            }
        }
        return link.withRoute(route);
    }

    /// A part without a length stands across the one before it.
    ///
    /// @param part of its route, from 0
    public static boolean isUpright(Link link, int part) {
        Point from = link.route().get(part);
        Point to = link.route().get(part + 1);
        return from.equals(to) && part > 0 ? !isUpright(link, part - 1) : from.x() == to.x();
    }

    /// The lanes of a line after a part of it has been moved further.
    ///
    /// @param part of its route, from 0
    public static List<Integer> after(List<Integer> lanes, Link link, int part, int by) {
        List<Integer> next = new ArrayList<>(lanes.size() == inner(link) ? lanes : Collections.nCopies(inner(link), 0));
        if (part > 0 && part <= next.size()) {
            next.set(part - 1, next.get(part - 1) + by);
        }
        return next.stream().allMatch(lane -> lane == 0) ? List.of() : next;
    }
}
