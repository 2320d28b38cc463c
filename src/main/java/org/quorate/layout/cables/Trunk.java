package org.quorate.layout.cables;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.layout.BoxId;
import org.quorate.layout.Lead;
import org.quorate.layout.Placed;
import org.quorate.layout.cables.TrackGrid.Crossing;
import org.quorate.model.Diagram.Point;

/// A tree of lines to one box. The first line ends at a door of the box, and each further line ends on an earlier one.
final class Trunk {

    private final int number;
    private final Placed target;
    private final List<Door> doors;
    private final TrackGrid grid;
    private final Map<Crossing, CableLine> drawn = new LinkedHashMap<>();
    /// The sites and racks that hold one of its ends.
    private final Set<BoxId> places;

    /// @param number identifies the trunk on the grid
    Trunk(int number, Placed target, List<Door> doors, TrackGrid grid) {
        this.number = number;
        this.target = target;
        this.doors = List.copyOf(doors);
        this.grid = grid;
        places = new HashSet<>(grid.placesAround(target.id()));
    }

    int number() {
        return number;
    }

    boolean isDrawnAt(Crossing crossing) {
        return drawn.containsKey(crossing);
    }

    /// Adds a line from one of some doors. Empty if it finds no free track.
    ///
    /// @param approach the points of the line before each door
    Optional<CableLine> add(CableLine.Kind kind, BoxId from, Lead lead, Map<Door, List<Point>> approach, TrackSearch search) {
        places.addAll(grid.placesAround(from));
        List<Door> starts = List.copyOf(approach.keySet());
        List<Door> ends = drawn.isEmpty() ? doors : List.of();
        Set<BoxId> inner = kind == CableLine.Kind.UPLINK && drawn.isEmpty() && !search.isQuick() ? withoutSurroundings(from) : places;
        Optional<TrackSearch.Path> path = search.find(number, starts, ends, drawn.keySet(), inner);
        if (path.isEmpty() && inner.size() < places.size()) {
            path = search.find(number, starts, ends, drawn.keySet(), places);
        }
        if (path.isEmpty()) {
            return Optional.empty();
        }
        List<Point> points = new ArrayList<>(approach.getOrDefault(path.get().start(), List.of()));
        CableLine.extend(points, path.get().start().at());
        List<Crossing> crossings = path.get().crossings();
        crossings.forEach(crossing -> CableLine.extend(points, grid.point(crossing)));
        path.get().end().ifPresent(door -> CableLine.extend(points, door.at()));
        CableLine joined = drawn.get(crossings.getLast());
        // A line that continues a riser ends at its outermost port.
        if (joined != null && points.size() > 1
                && CableLine.isOn(joined.points().getFirst(), points.get(points.size() - 2), points.getLast())) {
            points.set(points.size() - 1, joined.points().getFirst());
        }
        CableLine line = new CableLine(kind, from, lead, points, Optional.ofNullable(joined));
        occupy(line);
        return Optional.of(line);
    }

    /// Adds a straight line from a point to a crossing at which the trunk is drawn.
    CableLine join(BoxId from, Lead lead, Point start, Crossing joint) {
        CableLine line =
                new CableLine(CableLine.Kind.TRUNK, from, lead, List.of(start, grid.point(joint)), Optional.ofNullable(drawn.get(joint)));
        occupy(line);
        return line;
    }

    /// Omits the places around the innermost one that holds both ends. An uplink that left its site would seem to join two sites.
    private Set<BoxId> withoutSurroundings(BoxId from) {
        List<BoxId> common = new ArrayList<>(grid.placesAround(from));
        common.retainAll(grid.placesAround(target.id()));
        Set<BoxId> inner = new HashSet<>(places);
        common.stream().skip(1).forEach(inner::remove);
        return inner;
    }

    /// Boxes that the user has placed tightly can leave no free track. The line then passes behind them.
    CableLine direct(CableLine.Kind kind, BoxId from, Lead lead, Map<Door, List<Point>> approach) {
        Door start = approach.keySet().iterator().next();
        List<Point> points = new ArrayList<>(approach.getOrDefault(start, List.of()));
        CableLine.extend(points, start.at());
        Point porch = grid.point(start.porch());
        Point end = doors.isEmpty() ? new Point(target.bounds().centerX(), target.bounds().bottom()) : doors.getFirst().at();
        double across = doors.isEmpty() ? end.y() : grid.point(doors.getFirst().porch()).y();
        for (Point corner : List.of(porch, new Point(porch.x(), across), new Point(end.x(), across), end)) {
            CableLine.extend(points, corner);
        }
        return new CableLine(kind, from, lead, points, Optional.empty());
    }

    private void occupy(CableLine line) {
        List<Point> points = line.points();
        for (int i = 1; i < points.size(); i++) {
            Point from = points.get(i - 1);
            Point to = points.get(i);
            int axis = from.y() == to.y() ? TrackGrid.HORIZONTAL : TrackGrid.VERTICAL;
            double slack = grid.pitch() / 1000;
            int lastColumn = grid.atOrBefore(Math.max(from.x(), to.x()) + slack);
            int lastRow = grid.atOrBefore(Math.max(from.y(), to.y()) + slack);
            for (int column = grid.atOrAfter(Math.min(from.x(), to.x()) - slack); column <= lastColumn; column++) {
                for (int row = grid.atOrAfter(Math.min(from.y(), to.y()) - slack); row <= lastRow; row++) {
                    Crossing crossing = grid.at(column, row);
                    crossing.users[axis] = number;
                    drawn.putIfAbsent(crossing, line);
                }
            }
        }
    }
}
