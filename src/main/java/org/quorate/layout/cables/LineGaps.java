package org.quorate.layout.cables;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.quorate.model.Diagram.Point;

/// Finds where horizontal lines cross vertical ones. The vertical line is drawn with a gap there.
public final class LineGaps {

    /// For the x of each vertical line, the heights at which horizontal lines pass it.
    private final Map<Double, NavigableSet<Double>> passing = new HashMap<>();

    public LineGaps(List<CableLine> lines) {
        NavigableSet<Double> verticals = new TreeSet<>();
        for (CableLine line : lines) {
            for (int i = 1; i < line.points().size(); i++) {
                if (line.points().get(i - 1).x() == line.points().get(i).x()) {
                    verticals.add(line.points().get(i).x());
                }
            }
        }
        for (CableLine line : lines) {
            for (int i = 1; i < line.points().size(); i++) {
                Point from = line.points().get(i - 1);
                Point to = line.points().get(i);
                for (double x : verticals.subSet(Math.min(from.x(), to.x()), false, Math.max(from.x(), to.x()), false)) {
                    passing.computeIfAbsent(x, _ -> new TreeSet<>()).add(to.y());
                }
            }
        }
    }

    /// Returns the gaps of a route, in its order.
    public List<Point> in(List<Point> route) {
        List<Point> gaps = new ArrayList<>();
        for (int i = 1; i < route.size(); i++) {
            Point from = route.get(i - 1);
            Point to = route.get(i);
            NavigableSet<Double> heights = passing.get(to.x());
            if (from.x() == to.x() && heights != null) {
                NavigableSet<Double> crossed = heights.subSet(Math.min(from.y(), to.y()), false, Math.max(from.y(), to.y()), false);
                (from.y() < to.y() ? crossed : crossed.descendingSet()).forEach(y -> gaps.add(new Point(to.x(), y)));
            }
        }
        return gaps;
    }
}
