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
    private static final Set<Kind> STANDING = EnumSet.of(Kind.HOST, Kind.VM, Kind.GROUP, Kind.SERVICE, Kind.STORAGE, Kind.QUORUM_DEVICE,
            Kind.RACK, Kind.SITE, Kind.FENCE_DEVICE);

    private final ZoomedArrangement seen;

    Routes(ZoomedArrangement seen) {
        this.seen = seen;
    }

    /// From a bar above down to a port on a machine's upper edge.
    ///
    /// @param lane which of the parallel lanes it takes where it has to go round
    List<Point> drop(Rect bar, Placed machine, double portX, int lane) {
        Rect box = machine.bounds();
        if (box.y() < bar.bottom()) {
            return List.of();
        }
        if (isFree(machine, portX, bar.bottom(), box.y())) {
            return List.of(new Point(portX, bar.bottom()), new Point(portX, box.y()));
        }
        double gutter = gutter(machine, bar.bottom(), lane);
        double above = box.y() - 8 + Math.min(lane, 1) * 4;
        List<Point> route = new ArrayList<>(toGutter(bar, machine, gutter, lane));
        route.add(new Point(gutter, above));
        route.add(new Point(portX, above));
        route.add(new Point(portX, box.y()));
        return route;
    }

    /// The gutter beside a box that is free up to a height: at its right, else at its left.
    private double gutter(Placed machine, double from, int lane) {
        Rect box = machine.bounds();
        double right = box.right() + BESIDE + lane % 3 * APART;
        double left = box.x() - BESIDE - lane % 3 * APART;
        double top = container(machine).map(rack -> rack.bounds().y()).orElse(from);
        return !isFreeInside(machine, right, top, box.y()) && isFreeInside(machine, left, top, box.y()) ? left : right;
    }

    /// From the bar into a gutter of the machine's rack, around the racks above it.
    private List<Point> toGutter(Rect bar, Placed machine, double gutter, int lane) {
        Point straight = new Point(gutter, bar.bottom());
        Optional<Placed> rack = container(machine);
        if (rack.isEmpty() || isFreeInside(rack.get(), gutter, bar.bottom(), rack.get().bounds().y())) {
            return List.of(straight);
        }
        double beside = rack.get().bounds().right() + BESIDE + lane % 2 * 4;
        double inside = rack.get().bounds().y() + RACK_LANE + lane % 2 * 3;
        return List.of(new Point(beside, bar.bottom()), new Point(beside, inside), new Point(gutter, inside));
    }

    private Optional<Placed> container(Placed placed) {
        return seen.find(placed.parent()).filter(parent -> parent.kind() == Kind.RACK);
    }

    private boolean isFree(Placed machine, double x, double from, double to) {
        Optional<Placed> rack = container(machine);
        return isFreeInside(machine, x, rack.map(present -> present.bounds().y()).orElse(from), to)
                && rack.map(present -> isFreeInside(present, x, from, present.bounds().y())).orElse(true);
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

    /// Between two sites, above those that stand between them.
    List<Point> sites(Placed one, Placed other) {
        Rect left = (one.bounds().x() <= other.bounds().x() ? one : other).bounds();
        Rect right = (one.bounds().x() <= other.bounds().x() ? other : one).bounds();
        Rect way = new Rect(left.right(), left.y(), Math.max(0, right.x() - left.right()), 60);
        List<Rect> between = seen.beside(one).stream().filter(placed -> placed.kind() == Kind.SITE).map(Placed::bounds).filter(way::overlaps).toList();
        if (between.isEmpty()) {
            return sites(one.bounds(), other.bounds());
        }
        double above = Math.floor(between.stream().mapToDouble(Rect::y).min().orElseThrow() - 16);
        double start = left.right() - 24;
        double end = right.x() + 24;
        return List.of(new Point(start, left.y()), new Point(start, Math.min(above, left.y() - 16)), new Point(end, Math.min(above, left.y() - 16)), new Point(end, right.y()));
    }

    /// Between the facing edges of two sites.
    static List<Point> sites(Rect one, Rect other) {
        Rect left = one.x() <= other.x() ? one : other;
        Rect right = left == one ? other : one;
        if (left.right() <= right.x() && right.bottom() <= left.y() + 60) {
            double across = Math.floor(left.centerY());
            double up = right.x() + 24;
            return List.of(new Point(left.right(), across), new Point(up, across), new Point(up, right.bottom()));
        }
        if (left.right() <= right.x()) {
            double y = Math.max(left.y(), right.y()) + 60;
            double bend = right.x() - 12;
            double start = Math.min(y, left.bottom() - 20);
            return start == y ? List.of(new Point(left.right(), y), new Point(right.x(), y))
                    : List.of(new Point(left.right(), start), new Point(bend, start), new Point(bend, y), new Point(right.x(), y));
        }
        Rect upper = one.y() <= other.y() ? one : other;
        Rect lower = upper == one ? other : one;
        double x = Math.floor(lower.centerX());
        double start = Math.clamp(x, upper.x() + 12, upper.right() - 12);
        double bend = lower.y() - 12;
        return start == x ? List.of(new Point(x, upper.bottom()), new Point(x, lower.y()))
                : List.of(new Point(start, upper.bottom()), new Point(start, bend), new Point(x, bend), new Point(x, lower.y()));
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
