package org.quorate.drawing.cluster;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;

/// A line of horizontal and vertical segments.
///
/// @param ids the objects that a click selects
public record Wire(List<Point> points, List<ElementId> ids) {

    static Wire between(double x1, double y1, double x2, double y2, List<ElementId> ids) {
        return new Wire(List.of(new Point(x1, y1), new Point(x2, y2)), ids);
    }

    private Stream<Rect> segments() {
        return IntStream.range(1, points.size()).mapToObj(i -> at(points.get(i - 1)).union(at(points.get(i))));
    }

    private static Rect at(Point point) {
        return new Rect(point.x(), point.y(), 0, 0);
    }

    Rect bounds() {
        return segments().reduce(Rect::union).orElseThrow();
    }

    double distance(double x, double y) {
        return segments()
                .mapToDouble(part -> Math.hypot(x - Math.clamp(x, part.x(), part.right()), y - Math.clamp(y, part.y(), part.bottom())))
                .min().orElse(Double.MAX_VALUE);
    }

    void draw(Sketch sketch, Ink ink, double px, Shape.Dash dash) {
        segments().forEach(part -> sketch.add(new Shape.Line(part.x(), part.y(), part.right(), part.bottom(), ink, px, dash, 0)));
    }
}
