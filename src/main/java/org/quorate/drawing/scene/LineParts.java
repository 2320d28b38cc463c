package org.quorate.drawing.scene;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;

/// Splits a line into its straight parts, as rectangles that can be tested for overlap.
public final class LineParts {

    private LineParts() {
    }

    public static Stream<Rect> parts(List<Point> route) {
        return IntStream.range(1, route.size()).mapToObj(i -> part(route.get(i - 1), route.get(i)));
    }

    public static Rect part(Point from, Point to) {
        return new Rect(from.x(), from.y(), 0, 0).union(new Rect(to.x(), to.y(), 0, 0));
    }
}
