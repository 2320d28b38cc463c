package org.quorate.layout.cables;

import java.util.ArrayList;
import java.util.List;
import org.quorate.layout.Rect;
import org.quorate.layout.cables.TrackGrid.Crossing;
import org.quorate.model.Diagram.Point;

/// A point at which a line may begin or end.
///
/// @param porch the first crossing after the point
/// @param axis  of the line between the two
/// @param toll  the detour, in tracks, that is as bad as using this door
record Door(Point at, Crossing porch, int axis, double toll) {

    private static final double TOLL_PER_TRACK = 1.3;
    /// A longer side has doors only at intervals.
    private static final int MOST_PER_SIDE = 400;

    Door withToll(double more) {
        return new Door(at, porch, axis, toll + more);
    }

    static Door above(Rect box, int column, double toll, TrackGrid grid) {
        Crossing porch = grid.at(column, grid.atOrBefore(box.y() - grid.clearance()));
        return new Door(new Point(grid.point(porch).x(), box.y()), porch, TrackGrid.VERTICAL, toll);
    }

    static Door below(Rect box, int column, double toll, TrackGrid grid) {
        Crossing porch = grid.at(column, grid.atOrAfter(box.bottom() + grid.clearance()));
        return new Door(new Point(grid.point(porch).x(), box.bottom()), porch, TrackGrid.VERTICAL, toll);
    }

    private static Door beside(double x, Crossing porch, double toll, TrackGrid grid) {
        return new Door(new Point(x, grid.point(porch).y()), porch, TrackGrid.HORIZONTAL, toll);
    }

    /// Returns a door for each track that meets a side of a box.
    ///
    /// @param prefersMiddle whether a door costs more the further it is from the middle of its side
    static List<Door> around(Rect box, boolean prefersMiddle, TrackGrid grid) {
        List<Door> doors = new ArrayList<>();
        double corner = grid.pitch() / 2;
        double toll = prefersMiddle ? TOLL_PER_TRACK : 0;
        int step = 1 + (int) (Math.max(box.width(), box.height()) / grid.pitch() / MOST_PER_SIDE);
        for (int column = grid.atOrAfter(box.x() + corner); column <= grid.atOrBefore(box.right() - corner); column += step) {
            double offCentre = toll * Math.abs(column - grid.nearest(box.centerX()));
            doors.add(above(box, column, offCentre, grid));
            doors.add(below(box, column, offCentre, grid));
        }
        int left = grid.atOrBefore(box.x() - grid.clearance());
        int right = grid.atOrAfter(box.right() + grid.clearance());
        for (int row = grid.atOrAfter(box.y() + corner); row <= grid.atOrBefore(box.bottom() - corner); row += step) {
            double offCentre = toll * Math.abs(row - grid.nearest(box.centerY()));
            doors.add(beside(box.x(), grid.at(left, row), offCentre, grid));
            doors.add(beside(box.right(), grid.at(right, row), offCentre, grid));
        }
        return doors;
    }
}
