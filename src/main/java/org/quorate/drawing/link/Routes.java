package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.model.Diagram.Point;

/// Finds ways for links: along the axes, through the gutters between boxes. [Detours] mends those that
/// pass behind a box.
final class Routes {

    /// from a box's edge to the first line beside it
    private static final double BESIDE = 4;
    /// between parallel links
    private static final double APART = 6;
    /// below the heading of a rack, above its hosts
    private static final double RACK_LANE = 33;

    private final ZoomedArrangement seen;

    Routes(ZoomedArrangement seen) {
        this.seen = seen;
    }

    private Optional<Placed> container(Placed placed) {
        return seen.find(placed.parent()).filter(parent -> parent.kind() == Kind.RACK);
    }

    /// Between the right sides of two boxes, or between their left sides if ports are in the way.
    List<Point> beside(Placed from, Placed to, int lane) {
        boolean isLeft = Stream.of(from, to).anyMatch(end -> !outer(end).box().cabling().ports().isEmpty());
        ToDoubleFunction<Placed> side = box -> isLeft ? box.bounds().x() : box.bounds().right();
        double offset = (isLeft ? -1 : 1) * (BESIDE + lane % 3 * APART);
        double startX = side.applyAsDouble(from);
        double startY = Math.floor(from.bounds().centerY());
        double endX = side.applyAsDouble(to);
        double endY = Math.floor(to.bounds().centerY()) + (lane % 2 == 0 ? 5 : -5);
        double startGutter = side.applyAsDouble(outer(from)) + offset;
        double endGutter = side.applyAsDouble(outer(to)) + offset;
        List<Point> route = new ArrayList<>(List.of(new Point(startX, startY), new Point(startGutter, startY)));
        if (Math.abs(startGutter - endGutter) > 0.5) {
            double across = across(from, to) + lane % 3 * 3;
            route.add(new Point(startGutter, across));
            route.add(new Point(endGutter, across));
        }
        route.add(new Point(endGutter, endY));
        route.add(new Point(endX, endY));
        return route;
    }

    /// A height at which one can go across from one machine's gutter to another's.
    private double across(Placed from, Placed to) {
        Optional<Placed> rack = container(outer(from));
        if (rack.isPresent() && rack.equals(container(outer(to)))) {
            return rack.get().bounds().y() + RACK_LANE - 1;
        }
        return Math.min(rack.orElse(outer(from)).bounds().y(), container(outer(to)).orElse(outer(to)).bounds().y()) - 10;
    }

    /// The machine (or other box) around a box that stands directly in a rack, a site or the drawing.
    Placed outer(Placed placed) {
        Placed at = placed;
        while (true) {
            Optional<Placed> parent = seen.find(at.parent());
            if (parent.isEmpty() || parent.get().kind() == Kind.SITE || parent.get().kind() == Kind.RACK) {
                return at;
            }
            at = parent.get();
        }
    }
}
