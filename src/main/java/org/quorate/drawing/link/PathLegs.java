package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.quorate.drawing.link.OrthogonalRouter.Door;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;

/// Routes lines between boxes that no cable joins. They avoid boxes, headings and cables.
final class PathLegs {

    /// Bounds the work for one view. Later lines get one plain bend.
    private static final int MOST_CROSSINGS = 60_000;

    /// Lengths in pixels.
    private static final double AROUND = 40;
    private static final double PORCH = 3;
    private static final double INSET = 14;
    private static final double TITLE_WIDTH = 190;

    private final ZoomedArrangement seen;
    private final double unit;
    private int budget = MOST_CROSSINGS;

    PathLegs(ZoomedArrangement seen, View view) {
        this.seen = seen;
        unit = view.unit();
    }

    List<Point> between(Rect from, Rect to) {
        return around(from, to).orElseGet(() -> {
            Point start = nearest(from, to);
            Point end = nearest(to, from);
            return List.of(start, new Point(start.x(), end.y()), end);
        });
    }

    private Optional<List<Point>> around(Rect from, Rect to) {
        if (budget <= 0) {
            return Optional.empty();
        }
        Rect area = from.union(to).grown(AROUND * unit);
        List<Rect> walls = new ArrayList<>(List.of(from, to));
        List<Rect> edges = new ArrayList<>();
        Routes routes = new Routes(seen);
        for (Placed box : seen.in(area)) {
            switch (box.kind()) {
                case SITE, RACK -> {
                    edges.add(box.bounds());
                    walls.add(title(box));
                }
                case ROOT, FENCE_STRIP -> {
                }
                default -> {
                    walls.add(routes.outer(box).bounds());
                    CableSpace.ports(box, seen).ifPresent(walls::add);
                }
            }
        }
        List<Door> starts = doors(from, to);
        List<Door> ends = doors(to, from);
        OrthogonalRouter router = new OrthogonalRouter(area, walls.stream().distinct().toList(), edges, CableSpace.in(area, seen),
                Stream.concat(starts.stream(), ends.stream()).toList(), unit);
        budget -= router.crossings() + walls.size();
        return budget < 0 ? Optional.empty() : router.way(starts, ends);
    }

    /// Returns the part of a site's or rack's heading that has its name.
    Rect title(Placed place) {
        Rect box = place.bounds();
        double first = seen.children(place).stream().mapToDouble(child -> child.bounds().y()).min().orElse(box.bottom());
        return textOf(box, Math.min((first - box.y()) * 0.75, 24 * unit));
    }

    private Rect textOf(Rect box, double height) {
        return new Rect(box.x(), box.y(), Math.min(box.width() * 0.75, TITLE_WIDTH * unit), height);
    }

    /// Doors on each side, and further ones that face the other box.
    private List<Door> doors(Rect box, Rect other) {
        double porch = PORCH * unit;
        double inset = Math.min(INSET * unit, box.width() / 2);
        double y = box.centerY();
        List<Door> doors = new ArrayList<>(List.of(new Door(new Point(box.x(), y), new Point(box.x() - porch, y), 0),
                new Door(new Point(box.right(), y), new Point(box.right() + porch, y), 0)));
        DoubleStream.of(box.x(), box.centerX(), box.right(), other.right() - INSET * unit, other.right() + 2 * porch)
                .map(x -> Math.max(box.x() + inset, Math.min(x, box.right() - inset))).distinct().forEach(x -> {
                    // Names are at the left.
                    double toll = (box.right() - x) / Math.max(1, box.width());
                    doors.add(new Door(new Point(x, box.y()), new Point(x, box.y() - porch), toll));
                    doors.add(new Door(new Point(x, box.bottom()), new Point(x, box.bottom() + porch), toll));
                });
        return doors;
    }

    private static Point nearest(Rect box, Rect other) {
        return new Point(Math.clamp(other.centerX(), box.x(), box.right()), Math.clamp(other.centerY(), box.y(), box.bottom()));
    }
}
