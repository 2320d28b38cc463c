package org.quorate.layout.services;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;

/// Turns the heights at which edges cross layers into curves, and spreads the ends of edges along the side of a box.
final class Routing {

    private static final double PORT_STEP = 16;
    private static final double PORT_MARGIN = 8;
    /// the straight end of a curve, for its arrow head
    private static final double TAIL = 9;
    /// the width in which a bow rises
    private static final double BOW = 44;
    private static final int SEGMENTS = 12;

    private final Map<String, Rect> boxes;
    private final List<Course> courses = new ArrayList<>();
    private final Map<Side, List<End>> sides = new LinkedHashMap<>();

    private record Side(String key, boolean right) {
    }

    /// @param towards the height from which the edge arrives
    private record End(List<Point> points, int index, double towards) {
    }

    /// @param points from left to right; each even point begins a gap
    private record Course(Edge edge, List<Point> points, boolean reversed, double bulge) {
    }

    Routing(Map<String, Rect> boxes) {
        this.boxes = boxes;
    }

    /// Adds an edge between layers.
    ///
    /// @param points from left to right: the start, both ends of each crossed layer, and the end
    void add(Edge edge, String left, String right, List<Point> points) {
        List<Point> own = new ArrayList<>(points);
        courses.add(new Course(edge, own, !left.equals(edge.from()), 0));
        end(new Side(left, true), new End(own, 0, own.get(1).y()));
        end(new Side(right, false), new End(own, own.size() - 1, own.get(own.size() - 2).y()));
    }

    /// Adds an edge within one layer, as an arc in the gap at its right.
    void arc(Edge edge, Point from, Point to, double gap) {
        List<Point> own = new ArrayList<>(List.of(from, to));
        courses.add(new Course(edge, own, false, Math.min(gap * 0.7, 24 + Math.abs(to.y() - from.y()) / 12)));
        end(new Side(edge.from(), true), new End(own, 0, to.y()));
        end(new Side(edge.to(), true), new End(own, 1, from.y()));
    }

    /// Routes an edge that has no place in the layout: in a bow above its two boxes.
    static Route above(Edge edge, Rect from, Rect to) {
        boolean reversed = from.x() > to.x();
        Rect left = reversed ? to : from;
        Rect right = reversed ? from : to;
        double top = Math.min(left.y(), right.y()) - PORT_MARGIN;
        double gap = Math.clamp((right.x() - left.right()) / 2, 0, BOW);
        return curves(new Course(edge, List.of(new Point(left.right(), left.y() + PORT_STEP), new Point(left.right() + gap, top),
                new Point(right.x() - gap, top), new Point(right.x(), right.y() + PORT_STEP)), reversed, 0));
    }

    private void end(Side side, End end) {
        sides.computeIfAbsent(side, _ -> new ArrayList<>()).add(end);
    }

    List<Route> routes() {
        sides.forEach((side, ends) -> Optional.ofNullable(boxes.get(side.key())).ifPresent(box -> spread(box, ends)));
        return courses.stream().map(course -> course.bulge() > 0 ? arc(course) : curves(course)).toList();
    }

    /// A straight edge keeps the middle if the others have room beside it.
    private static void spread(Rect box, List<End> ends) {
        ends.sort(Comparator.comparingDouble(End::towards));
        double half = Math.max(0, box.height() / 2 - PORT_MARGIN);
        int last = ends.size() - 1;
        double middle = IntStream.rangeClosed(0, last).filter(i -> Math.abs(ends.get(i).towards() - box.centerY()) <= 1)
                .filter(i -> Math.max(i, last - i) * PORT_STEP / 2 <= half).asDoubleStream().findFirst().orElse(last / 2.0);
        double step = Math.min(PORT_STEP, half / Math.max(0.5, Math.max(middle, last - middle)));
        for (int i = 0; i <= last; i++) {
            End end = ends.get(i);
            end.points().set(end.index(), new Point(end.points().get(end.index()).x(), box.centerY() + (i - middle) * step));
        }
    }

    private static Route curves(Course course) {
        List<Point> corners = course.points();
        List<Point> points = new ArrayList<>();
        for (int i = 0; i < corners.size(); i += 2) {
            Point from = corners.get(i);
            Point to = corners.get(i + 1);
            append(points, from);
            if (from.y() != to.y()) {
                double left = from.x() + (i == 0 && course.reversed() ? TAIL : 0);
                double right = to.x() - (i + 2 == corners.size() && !course.reversed() ? TAIL : 0);
                // A steep curve leaves its ends early, so curves from one box fan out.
                double pull = (right - left) * (Math.abs(to.y() - from.y()) > 2 * (right - left) ? 0.35 : 0.5);
                bezier(points, new Point(left, from.y()), left + pull, right - pull, new Point(right, to.y()));
            }
            append(points, to);
        }
        Point from = corners.get(corners.size() - 2);
        Point to = corners.getLast();
        return new Route(course.edge(), course.reversed() ? points.reversed() : points,
                new Point((from.x() + to.x()) / 2, (from.y() + to.y()) / 2));
    }

    private static Route arc(Course course) {
        Point from = course.points().getFirst();
        Point to = course.points().getLast();
        List<Point> points = new ArrayList<>(List.of(from));
        double x = from.x() + TAIL + course.bulge();
        bezier(points, new Point(from.x() + TAIL, from.y()), x, x, new Point(to.x() + TAIL, to.y()));
        points.add(to);
        return new Route(course.edge(), points, new Point(from.x() + TAIL + course.bulge() * 0.75, (from.y() + to.y()) / 2));
    }

    /// Samples a cubic curve that is level at both ends.
    private static void bezier(List<Point> points, Point from, double firstX, double secondX, Point to) {
        append(points, from);
        for (int i = 1; i < SEGMENTS; i++) {
            double t = (1 - Math.cos(Math.PI * i / SEGMENTS)) / 4 + i / (2.0 * SEGMENTS);
            double u = 1 - t;
            points.add(new Point(u * u * u * from.x() + 3 * u * u * t * firstX + 3 * u * t * t * secondX + t * t * t * to.x(),
                    from.y() + (to.y() - from.y()) * t * t * (3 - 2 * t)));
        }
        points.add(to);
    }

    /// Extends a level stretch instead of adding to it.
    private static void append(List<Point> points, Point next) {
        int size = points.size();
        if (size > 1 && points.getLast().y() == next.y() && points.get(size - 2).y() == next.y()) {
            points.removeLast();
        }
        if (points.isEmpty() || !points.getLast().equals(next)) {
            points.add(next);
        }
    }
}
