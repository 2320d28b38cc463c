package org.quorate.drawing;

import java.util.List;
import org.quorate.drawing.scene.Link;
import org.quorate.model.Diagram.Point;

/// Finds a point at which a test can click a link.
public final class LinkPoints {

    private LinkPoints() {
    }

    /// The middle of the longest segment.
    public static Point middle(Link link) {
        List<Point> route = link.route();
        Point from = route.getFirst();
        Point to = route.get(1);
        for (int i = 2; i < route.size(); i++) {
            if (Link.length(route.get(i - 1), route.get(i)) > Link.length(from, to)) {
                from = route.get(i - 1);
                to = route.get(i);
            }
        }
        return new Point(Math.floor((from.x() + to.x()) / 2), Math.floor((from.y() + to.y()) / 2));
    }
}
