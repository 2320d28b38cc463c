package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.IntConsumer;
import java.util.stream.DoubleStream;
import org.quorate.drawing.scene.Link;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;

/// Finds the shortest orthogonal route between boxes that has few bends and avoids other lines.
final class OrthogonalRouter {

    /// from a street to what it passes, where there is room; in pixels, as all lengths here
    private static final double CLEAR = 8;
    /// the detour that is as bad as a bend
    private static final double BEND = 20;
    /// The surcharge for running beside a cable, and in addition for seeming to be one, per unit of length.
    private static final double BESIDE_CABLE = 1;
    private static final double ON_CABLE = 3;
    private static final int[] DX = {1, 0, -1, 0};
    private static final int[] DY = {0, 1, 0, -1};

    private final double px;
    private final List<Rect> walls;
    private final List<Rect> lines;
    private final CableSpace cables;
    private final double[] xs;
    private final double[] ys;

    /// Where a way may begin or end.
    ///
    /// @param at    on the edge of a box
    /// @param porch straight before it
    /// @param toll  the detour that is as bad as taking this one
    record Door(Point at, Point porch, double toll) {

        private int outwards() {
            return porch.x() > at.x() ? 0 : porch.y() > at.y() ? 1 : porch.x() < at.x() ? 2 : 3;
        }
    }

    /// @param state a crossing and the direction in which it is reached
    private record Step(int state, double cost, double estimate) {
    }

    /// @param walls what no way crosses
    /// @param lines what a way may cross but should not follow: the edges of these
    /// @param px    a pixel in world units
    OrthogonalRouter(Rect area, List<Rect> walls, List<Rect> lines, CableSpace cables, List<Door> doors, double px) {
        this.cables = cables;
        this.px = px;
        this.walls = walls;
        this.lines = new ArrayList<>(lines);
        this.lines.addAll(walls);
        this.lines.addAll(cables.trunks());
        xs = streets(this.lines.stream().flatMapToDouble(rect -> DoubleStream.of(rect.x(), rect.right())), area.x(), area.right(),
                doors.stream().mapToDouble(door -> door.porch.x()));
        ys = streets(this.lines.stream().flatMapToDouble(rect -> DoubleStream.of(rect.y(), rect.bottom())), area.y(), area.bottom(),
                doors.stream().mapToDouble(door -> door.porch.y()));
    }

    private double[] streets(DoubleStream edges, double from, double to, DoubleStream porches) {
        double[] sorted = DoubleStream.concat(edges.filter(at -> at > from && at < to), DoubleStream.of(from, to)).sorted().toArray();
        DoubleStream.Builder streets = DoubleStream.builder();
        for (int i = 1; i < sorted.length; i++) {
            double gap = sorted[i] - sorted[i - 1];
            if (gap > 3 * CLEAR * px) {
                streets.add(sorted[i - 1] + CLEAR * px).add(sorted[i] - CLEAR * px);
            } else if (gap > px) {
                streets.add(sorted[i] - gap / 2);
            }
        }
        return DoubleStream.concat(streets.build(), porches).sorted().distinct().toArray();
    }

    /// What a search costs at most.
    int crossings() {
        return xs.length * ys.length;
    }

    /// Empty where the walls leave none.
    Optional<List<Point>> way(List<Door> starts, List<Door> ends) {
        double[][] prices = prices();
        double[] costs = new double[4 * crossings()];
        int[] before = new int[costs.length];
        Arrays.fill(costs, Double.POSITIVE_INFINITY);
        Rect goal = ends.stream().map(door -> new Rect(door.porch.x(), door.porch.y(), 0, 0)).reduce(Rect::union).orElse(null);
        if (goal == null) {
            return Optional.empty();
        }
        PriorityQueue<Step> open = new PriorityQueue<>(Comparator.comparingDouble(Step::estimate));
        for (int i = 0; i < starts.size(); i++) {
            int state = 4 * crossing(starts.get(i)) + starts.get(i).outwards();
            costs[state] = toll(starts.get(i));
            before[state] = -1 - i;
            open.add(new Step(state, costs[state], 0));
        }
        int[] goals = ends.stream().mapToInt(this::crossing).toArray();
        double best = Double.POSITIVE_INFINITY;
        Optional<List<Point>> way = Optional.empty();
        for (Step step = open.poll(); step != null && step.estimate < best; step = open.poll()) {
            if (step.cost > costs[step.state]) {
                continue;
            }
            int at = step.state / 4;
            for (int i = 0; i < goals.length; i++) {
                double cost =
                        goals[i] == at ? step.cost + turn(step.state % 4, (ends.get(i).outwards() + 2) % 4) + toll(ends.get(i)) : best;
                if (cost < best) {
                    best = cost;
                    way = Optional.of(corners(step.state, before, starts, ends.get(i)));
                }
            }
            for (int heading = 0; heading < 4; heading++) {
                int x = at % xs.length + DX[heading];
                int y = at / xs.length + DY[heading];
                if (x < 0 || y < 0 || x == xs.length || y == ys.length) {
                    continue;
                }
                int next = y * xs.length + x;
                double length = Math.abs(xs[x] - xs[at % xs.length]) + Math.abs(ys[y] - ys[at / xs.length]);
                double cost = step.cost + turn(step.state % 4, heading) + length * (1 + prices[heading % 2][Math.min(at, next)]);
                if (cost < costs[4 * next + heading]) {
                    costs[4 * next + heading] = cost;
                    before[4 * next + heading] = step.state;
                    open.add(new Step(4 * next + heading, cost,
                            cost + Math.abs(xs[x] - Math.clamp(xs[x], goal.x(), goal.right()))
                                    + Math.abs(ys[y] - Math.clamp(ys[y], goal.y(), goal.bottom()))));
                }
            }
        }
        return way;
    }

    private double toll(Door door) {
        return door.toll * px + Link.length(door.at, door.porch);
    }

    private double turn(int from, int to) {
        return from == to ? 0 : from % 2 == to % 2 ? Double.POSITIVE_INFINITY : BEND * px;
    }

    private int crossing(Door door) {
        return Arrays.binarySearch(ys, door.porch.y()) * xs.length + Arrays.binarySearch(xs, door.porch.x());
    }

    /// The surcharge on the street from each crossing to the right, and on the one down.
    private double[][] prices() {
        double[][] prices = new double[2][crossings()];
        for (Rect line : lines) {
            for (double near : new double[] {1.5 * px, 3 * px, 5 * px}) {
                for (double y : new double[] {line.y(), line.bottom()}) {
                    streets(new Rect(line.x(), y - near, line.width(), 2 * near), 0, at -> prices[0][at] += px / near * 3);
                }
                for (double x : new double[] {line.x(), line.right()}) {
                    streets(new Rect(x - near, line.y(), 2 * near, line.height()), 1, at -> prices[1][at] += px / near * 3);
                }
            }
        }
        cables.all().forEach(cable -> {
            int axis = cable.width() == 0 ? 1 : 0;
            streets(CableSpace.band(cable, (CLEAR - 0.5) * px), axis, at -> prices[axis][at] += BESIDE_CABLE);
            streets(CableSpace.band(cable, CLEAR / 2 * px), axis, at -> prices[axis][at] += ON_CABLE);
        });
        for (Rect wall : walls) {
            streets(wall.grown(px / 4), 0, at -> prices[0][at] = Double.POSITIVE_INFINITY);
            streets(wall.grown(px / 4), 1, at -> prices[1][at] = Double.POSITIVE_INFINITY);
        }
        return prices;
    }

    /// The streets that touch an area, by the crossing at which they begin.
    ///
    /// @param axis 0: level ones, 1: upright ones
    private void streets(Rect area, int axis, IntConsumer each) {
        if ((axis == 0 ? area.width() : area.height()) == 0) {
            return;
        }
        int left = Math.max(0, first(xs, area.x()) - (1 - axis));
        int right = first(xs, area.right());
        for (int y = Math.max(0, first(ys, area.y()) - axis); y < ys.length && ys[y] < area.bottom(); y++) {
            for (int x = left; x < right; x++) {
                each.accept(y * xs.length + x);
            }
        }
    }

    private static int first(double[] sorted, double from) {
        int found = Arrays.binarySearch(sorted, from);
        return found < 0 ? -found - 1 : found;
    }

    private List<Point> corners(int last, int[] before, List<Door> starts, Door end) {
        List<Point> way = new ArrayList<>(List.of(end.at));
        int state = last;
        for (; state >= 0; state = before[state]) {
            extend(way, new Point(xs[state / 4 % xs.length], ys[state / 4 / xs.length]));
        }
        extend(way, starts.get(-1 - state).at);
        return way.reversed();
    }

    static void extend(List<Point> way, Point next) {
        if (way.size() > 1 && (way.get(way.size() - 2).x() == next.x() || way.get(way.size() - 2).y() == next.y())) {
            way.removeLast();
        }
        way.add(next);
    }
}
