package org.quorate.drawing.services;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.layout.Rect;
import org.quorate.layout.services.Edge;
import org.quorate.layout.services.Route;
import org.quorate.model.Diagram.Point;

/// Finds places for the labels of edges that are free of boxes and of other labels.
final class LabelPlaces {

    static final double MOST_WIDTH = 190;
    private static final double HEIGHT = 14;

    private final Collection<Rect> boxes;
    private final List<Rect> taken = new ArrayList<>();

    LabelPlaces(Collection<Rect> boxes) {
        this.boxes = boxes;
    }

    static double width(Edge edge) {
        return Math.min(MOST_WIDTH, Sketch.width(edge.label(), Sketch.SMALL) + (edge.labels().isEmpty() ? 0 : 1));
    }

    /// Prefers the space beside the last curve, then places on the edge itself, from its end.
    Rect place(Route route) {
        double width = width(route.edge());
        Point middle = route.label();
        double clear = route.edge().is(Edge.Kind.ANTI_COLOCATION) || route.edge().is(Edge.Kind.SET) ? 10 : 7;
        boolean level = route.points().stream().anyMatch(point -> point.y() == middle.y() && Math.abs(point.x() - middle.x()) > 20);
        Rect on = new Rect(middle.x() - width / 2, middle.y() - HEIGHT / 2, width, HEIGHT);
        Rect above = on.moved(0, -clear - HEIGHT / 2);
        Rect below = on.moved(0, clear + HEIGHT / 2);
        Stream<Rect> near = level ? Stream.of(above, below, on)
                : clear > 7 ? Stream.of(below.moved(-width / 2, 5), above.moved(-width / 2, -5), above, below) : Stream.of(on);
        Stream<Rect> along = route.points().reversed().stream()
                .flatMap(point -> Stream.of(-width / 2, -width - 10, 10.0)
                        .map(dx -> new Rect(point.x() + dx, point.y() - HEIGHT / 2, width, HEIGHT)));
        Rect found = Stream.concat(near, along).filter(place -> taken.stream().noneMatch(place::overlaps)
                && boxes.stream().noneMatch(place.grown(3)::overlaps)).findFirst().orElse(on);
        taken.add(found);
        return found;
    }
}
