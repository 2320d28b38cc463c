package org.quorate.drawing;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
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
    private static final Set<Kind> STANDING = EnumSet.of(Kind.SWITCH, Kind.HOST, Kind.VM, Kind.GROUP, Kind.SERVICE, Kind.STORAGE, Kind.QUORUM_DEVICE,
            Kind.RACK, Kind.SITE, Kind.FENCE_DEVICE);

    private final ZoomedArrangement seen;

    Routes(ZoomedArrangement seen) {
        this.seen = seen;
    }

    private Optional<Placed> container(Placed placed) {
        return seen.find(placed.parent()).filter(parent -> parent.kind() == Kind.RACK);
    }

    /// Whether nothing beside a box stands in the way of an upright line.
    private boolean isFreeInside(Placed box, double x, double from, double to) {
        return seen.beside(box).stream().filter(placed -> STANDING.contains(placed.kind())).map(Placed::bounds)
                .noneMatch(other -> x > other.x() - 1 && x < other.right() + 1 && other.y() < to && other.bottom() > from);
    }

    /// From a power supply or controller on a machine's lower edge down to a bar below.
    List<Point> down(Placed machine, double x, Rect bar, int lane) {
        double start = machine.bounds().bottom();
        if (bar.y() >= start && x >= bar.x() && x <= bar.right() && isFreeInside(machine, x, start + 1, bar.y())) {
            return List.of(new Point(x, start), new Point(x, bar.y()));
        }
        double below = start + 8;
        double gutter = machine.bounds().right() + BESIDE + lane % 3 * APART;
        boolean upwards = bar.y() < start;
        double end = Math.clamp(gutter, bar.x() + 4, bar.right() - 4);
        double edge = upwards ? bar.bottom() : bar.y();
        List<Point> route = new ArrayList<>(List.of(new Point(x, start), new Point(x, below), new Point(gutter, below)));
        if (end != gutter) {
            double across = edge + (upwards ? 8 : -8);
            route.add(new Point(gutter, across));
            route.add(new Point(end, across));
        }
        route.add(new Point(end, edge));
        return route;
    }

    /// Between the sides of two boxes.
    List<Point> beside(Placed from, Placed to, int lane) {
        double startX = from.bounds().right();
        double startY = Math.floor(from.bounds().centerY());
        double endX = to.bounds().right();
        double endY = Math.floor(to.bounds().centerY()) + (lane % 2 == 0 ? 5 : -5);
        double startGutter = outer(from).bounds().right() + BESIDE + lane % 3 * APART;
        double endGutter = outer(to).bounds().right() + BESIDE + lane % 3 * APART;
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
