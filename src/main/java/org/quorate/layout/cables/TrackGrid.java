package org.quorate.layout.cables;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;
import org.quorate.model.Diagram.Point;

/// The crossings of the tracks, with the boxes that cover them and the trunks that use them. A crossing is created when it is first needed.
final class TrackGrid {

    static final int HORIZONTAL = 0;
    static final int VERTICAL = 1;
    static final int FREE = 0;
    /// The user of a track that lines may only cross: a port's cable, or the border of a site or rack.
    static final int CLOSED = -1;

    /// The least distance between a line and a box, as a share of the pitch.
    private static final double CLEARANCE = 0.4;

    private final double pitch;
    private final boolean hasTitles;
    private final Map<BoxId, List<Placed>> contents = new HashMap<>();
    private final Map<BoxId, BoxId> parents = new HashMap<>();
    private final Map<Long, Tile> tiles = new HashMap<>();
    private Tile lastTile = new Tile(Integer.MIN_VALUE, Integer.MIN_VALUE);

    /// A square of crossings. Most steps of a search stay in one tile, and meet only the few boxes near it.
    private static final class Tile {
        private static final int SHIFT = 4;
        private static final int SIDE = 1 << SHIFT;

        private final int column;
        private final int row;
        private final @Nullable Crossing[] crossings = new Crossing[SIDE * SIDE];
        /// Each after the box around it.
        private @Nullable List<Placed> near;

        Tile(int column, int row) {
            this.column = column;
            this.row = row;
        }
    }

    static final class Crossing {
        final int column;
        final int row;
        /// For each axis, the number of the trunk that uses it. A corner uses both.
        final int[] users = new int[2];
        /// The number of the last search that reached it, and its lowest cost along each axis there.
        int search;
        double horizontalCost;
        double verticalCost;
        /// The innermost site or rack around it.
        BoxId place = BoxId.ROOT;
        boolean isCovered;
        boolean isOnSideBorder;
        boolean isNearBox;
        private boolean isSurveyed;

        private Crossing(int column, int row) {
            this.column = column;
            this.row = row;
        }

        boolean admits(int axis, int trunk) {
            return users[axis] == FREE || users[axis] == trunk;
        }

        int distanceTo(Crossing other) {
            return Math.abs(column - other.column) + Math.abs(row - other.row);
        }
    }

    /// @param boxes the open sites and racks, and the boxes directly in them or on the canvas
    /// @param hasTitles whether lines keep clear of the upper left corner of each site and rack
    TrackGrid(List<Placed> boxes, double pitch, boolean hasTitles) {
        this.hasTitles = hasTitles;
        this.pitch = pitch;
        for (Placed box : boxes) {
            contents.computeIfAbsent(box.parent(), _ -> new ArrayList<>()).add(box);
            parents.put(box.id(), box.parent());
        }
    }

    double pitch() {
        return pitch;
    }

    double clearance() {
        return CLEARANCE * pitch;
    }

    List<Placed> contentsOf(BoxId place) {
        return contents.getOrDefault(place, List.of());
    }

    /// Returns the places around a box, from the inside.
    List<BoxId> placesAround(BoxId box) {
        List<BoxId> places = new ArrayList<>();
        for (BoxId place = parents.get(box); place != null; place = parents.get(place)) {
            places.add(place);
        }
        return places;
    }

    int nearest(double position) {
        return (int) Math.rint(position / pitch);
    }

    int atOrAfter(double position) {
        return (int) Math.ceil(position / pitch);
    }

    int atOrBefore(double position) {
        return (int) Math.floor(position / pitch);
    }

    Point point(Crossing crossing) {
        return new Point(crossing.column * pitch, crossing.row * pitch);
    }

    /// Returns a crossing without looking for the boxes there, which is enough to reserve it.
    Crossing at(int column, int row) {
        Tile tile = tile(column, row);
        int index = (row & (Tile.SIDE - 1)) * Tile.SIDE + (column & (Tile.SIDE - 1));
        Crossing crossing = tile.crossings[index];
        if (crossing == null) {
            crossing = new Crossing(column, row);
            tile.crossings[index] = crossing;
        }
        return crossing;
    }

    private Tile tile(int column, int row) {
        int across = column >> Tile.SHIFT;
        int down = row >> Tile.SHIFT;
        if (lastTile.column != across || lastTile.row != down) {
            lastTile = tiles.computeIfAbsent(across * 6_000_000_011L + down, _ -> new Tile(across, down));
        }
        return lastTile;
    }

    private List<Placed> near(Tile tile) {
        if (tile.near == null) {
            double side = Tile.SIDE * pitch;
            List<Placed> near = new ArrayList<>();
            collect(BoxId.ROOT, new Rect(tile.column * side, tile.row * side, side, side).grown(pitch), near);
            tile.near = near;
        }
        return tile.near;
    }

    private void collect(BoxId place, Rect area, List<Placed> found) {
        for (Placed box : contentsOf(place)) {
            if (box.bounds().overlaps(area) && box.kind() != Kind.NOTE) {
                found.add(box);
                if (box.box().isOpenPlace()) {
                    collect(box.id(), area, found);
                }
            }
        }
    }

    Crossing surveyed(Crossing crossing) {
        if (!crossing.isSurveyed) {
            crossing.isSurveyed = true;
            double x = crossing.column * pitch;
            double y = crossing.row * pitch;
            survey(crossing, x, y);
        }
        return crossing;
    }

    private void survey(Crossing crossing, double x, double y) {
        for (Placed box : near(tile(crossing.column, crossing.row))) {
            Rect bounds = box.bounds();
            double distance = Math.max(Math.max(bounds.x() - x, x - bounds.right()), Math.max(bounds.y() - y, y - bounds.bottom()));
            if (distance >= pitch) {
                continue;
            }
            if (!box.box().isOpenPlace()) {
                crossing.isNearBox = true;
                crossing.isCovered |= distance < clearance();
            } else if (distance < clearance()) {
                enter(crossing, box, x, y);
            }
        }
    }

    private void enter(Crossing crossing, Placed place, double x, double y) {
        Rect border = place.bounds();
        crossing.place = place.id();
        crossing.isCovered |= hasTitles && x < border.x() + Sizes.TITLE + clearance() && y < border.y() + Sizes.HEADER + clearance();
        double fromSide = Math.min(Math.abs(x - border.x()), Math.abs(x - border.right()));
        crossing.isOnSideBorder |= fromSide < pitch;
        if (fromSide < clearance() && crossing.users[VERTICAL] == FREE) {
            crossing.users[VERTICAL] = CLOSED;
        }
        if (Math.min(Math.abs(y - border.y()), Math.abs(y - border.bottom())) < clearance() && crossing.users[HORIZONTAL] == FREE) {
            crossing.users[HORIZONTAL] = CLOSED;
        }
    }
}
