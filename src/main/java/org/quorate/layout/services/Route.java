package org.quorate.layout.services;

import java.util.List;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;

/// The course of an edge, from its first vertex to its second.
///
/// @param points a polyline that approximates the curves
/// @param label  the middle of the last gap that the edge crosses
public record Route(Edge edge, List<Point> points, Point label) {

    public Route {
        points = List.copyOf(points);
    }

    public Rect bounds() {
        return points.stream().map(point -> new Rect(point.x(), point.y(), 0, 0)).reduce(Rect::union).orElseThrow();
    }

    public double distance(double x, double y) {
        double least = Double.MAX_VALUE;
        for (int i = 1; i < points.size(); i++) {
            Point from = points.get(i - 1);
            double dx = points.get(i).x() - from.x();
            double dy = points.get(i).y() - from.y();
            double share = dx == 0 && dy == 0 ? 0 : Math.clamp(((x - from.x()) * dx + (y - from.y()) * dy) / (dx * dx + dy * dy), 0, 1);
            least = Math.min(least, Math.hypot(from.x() + share * dx - x, from.y() + share * dy - y));
        }
        return least;
    }
}
