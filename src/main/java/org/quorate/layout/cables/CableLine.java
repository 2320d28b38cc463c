package org.quorate.layout.cables;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.layout.BoxId;
import org.quorate.layout.Lead;
import org.quorate.model.Diagram.Point;

/// One routed line. It runs towards its switch or site, and ends there or on another line.
///
/// @param from   the box at which it begins; for a branch of a trunk, the first card that it serves
/// @param lead   what it shows; a branch of a trunk has the lead of that card
/// @param points its corners
/// @param joined the line on which it ends
public record CableLine(Kind kind, BoxId from, Lead lead, List<Point> points, Optional<CableLine> joined) {

    public CableLine {
        points = List.copyOf(points);
    }

    public enum Kind {
        /// From a port to a trunk.
        CABLE,
        /// From a port whose switch is not stated.
        OPEN,
        TRUNK,
        /// From a port of one host to a port of another.
        DIRECT,
        UPLINK,
        SITE_LINK
    }

    /// Returns the corners of this line and of the lines that continue it, up to the switch or site.
    public List<Point> wholeRoute() {
        List<Point> route = new ArrayList<>(points);
        for (CableLine next = joined.orElse(null); next != null; next = next.joined.orElse(null)) {
            for (Point corner : next.after(route.getLast())) {
                extend(route, corner);
            }
        }
        return route;
    }

    /// Returns the corners of this line from a point on it.
    public List<Point> routeFrom(Point joint) {
        List<Point> route = new ArrayList<>(List.of(joint));
        after(joint).forEach(corner -> extend(route, corner));
        return route;
    }

    private List<Point> after(Point joint) {
        for (int i = 1; i < points.size(); i++) {
            if (isOn(joint, points.get(i - 1), points.get(i))) {
                return points.subList(i, points.size());
            }
        }
        return points;
    }

    static boolean isOn(Point point, Point from, Point to) {
        return isBetween(point.x(), from.x(), to.x()) && isBetween(point.y(), from.y(), to.y());
    }

    private static boolean isBetween(double value, double one, double other) {
        return Math.min(one, other) <= value && value <= Math.max(one, other);
    }

    /// Adds a point to a route, in place of a last point that would not be a corner.
    static void extend(List<Point> route, Point next) {
        if (!route.isEmpty() && route.getLast().equals(next)) {
            return;
        }
        if (route.size() > 1) {
            Point before = route.get(route.size() - 2);
            Point last = route.getLast();
            if ((before.x() == last.x() && last.x() == next.x()) || (before.y() == last.y() && last.y() == next.y())) {
                route.removeLast();
            }
        }
        route.add(next);
    }
}
