package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.drawing.shape.Level;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;

/// Lays out fence devices, and what runs nowhere, as low cells with a name: in as many rows as there is room for.
///
/// @param parent   at its place in the view
/// @param children at their places at 100 %
record Cells(Placed parent, List<Placed> children, View view) {

    /// of a heading, in pixels
    static final double HEADING = 13;
    private static final double PITCH = Pixels.LINE + 2;
    private static final double NARROWEST = 46;
    private static final double COMFORTABLE = 60;
    private static final int MOST_ROWS = 8;

    List<Placed> boxes() {
        if (view.level().compareTo(Level.NAMES) < 0) {
            return List.of();
        }
        if (parent.kind() == Kind.TRAY) {
            return tray();
        }
        if (view.level() == Level.OVERVIEW) {
            return children;
        }
        return isBand() ? groups() : flow(parent.bounds());
    }

    /// The boxes keep their places as long as they are high enough for a name.
    private List<Placed> tray() {
        Rect tray = parent.bounds();
        Rect from = new Rect(tray.x(), tray.y() + Sizes.STRIP_HEADER, tray.width(), tray.height() - Sizes.STRIP_HEADER);
        double heading = Math.max(Sizes.STRIP_HEADER, px(HEADING));
        Rect room = new Rect(tray.x(), tray.y() + heading, tray.width(), tray.height() - heading);
        List<Placed> kept = children.stream().map(child -> Inside.at(child, Inside.moved(child.bounds(), from, room))).toList();
        return kept.stream().allMatch(child -> child.bounds().height() >= px(Pixels.LINE - 2)) ? kept : flow(room);
    }

    private double px(double pixels) {
        return pixels / view.zoom();
    }

    private boolean isBand() {
        return parent.box().children().stream().allMatch(child -> child.kind() == Kind.FENCE_STRIP)
                && parent.box().children().stream().flatMap(child -> child.children().stream()).findFirst().isPresent()
                && !parent.id().part().endsWith(" here");
    }

    /// Down to the next one or the heading of the band; none where one of them has no room for its devices, so that all are named or none.
    private List<Placed> groups() {
        double bottom = parent.bounds().bottom() - px(HEADING);
        List<Placed> groups = children.stream()
                .map(child -> Inside.at(child,
                        new Rect(child.bounds().x(), child.bounds().y(), child.bounds().width(),
                                foot(child.bounds(), bottom) - child.bounds().y())))
                .toList();
        return groups.stream().allMatch(this::isNamed) ? groups : stacked(bottom);
    }

    private double foot(Rect group, double bottom) {
        return children.stream().map(Placed::bounds)
                .filter(other -> other.y() > group.y() && other.x() < group.right() && group.x() < other.right())
                .mapToDouble(other -> other.y() - px(2)).min().orElse(bottom);
    }

    private boolean isNamed(Placed group) {
        return group.box().children().isEmpty() || !new Cells(group,
                group.box().children().stream().map(box -> new Placed(box, group.bounds(), group.id(), false)).toList(), view).boxes()
                .isEmpty();
    }

    /// Where one stands below others, and so close to the foot that it has no room: each as high as its devices need, from the head down.
    private List<Placed> stacked(double bottom) {
        List<Placed> stacked = new ArrayList<>();
        double head = children.stream().mapToDouble(child -> child.bounds().y()).min().orElse(0);
        for (Placed child : children.stream().sorted(Comparator.comparingDouble(child -> child.bounds().y())).toList()) {
            Rect at = child.bounds();
            double top = stacked.stream().map(Placed::bounds).filter(other -> other.x() < at.right() && at.x() < other.right())
                    .mapToDouble(other -> other.bottom() + px(2)).max().orElse(head);
            long devices = child.box().all().filter(box -> box.kind() == Kind.FENCE_DEVICE).count();
            int least = Math.toIntExact(Math.ceilDiv(devices, Math.max(1, (long) (at.width() / px(COMFORTABLE)))));
            Optional<Placed> named = IntStream.rangeClosed(Math.max(1, least), MOST_ROWS)
                    .mapToObj(rows -> Inside.at(child, new Rect(at.x(), top, at.width(), rows * px(PITCH)))).filter(this::isNamed)
                    .findFirst();
            if (named.isEmpty() || named.get().bounds().bottom() > bottom + px(1)) {
                return List.of();
            }
            stacked.add(named.get());
        }
        return stacked;
    }

    /// One cell for each, as many as it holds for a frame of several.
    private List<Placed> flow(Rect room) {
        int rows = (int) ((room.height() + px(2.1)) / px(PITCH));
        int cells = children.stream().mapToInt(Cells::cells).sum();
        for (int perRow = Math.ceilDiv(cells, Math.max(1, rows)); rows > 0 && (room.width() + px(Pixels.GAP)) / perRow >= px(NARROWEST);
                perRow++) {
            List<Placed> placed = flow(room, perRow);
            if (placed.getLast().bounds().bottom() <= room.bottom() + px(1)) {
                return placed;
            }
        }
        return List.of();
    }

    private static int cells(Placed placed) {
        return placed.kind() == Kind.FENCE_STRIP ? placed.box().children().size() : 1;
    }

    private List<Placed> flow(Rect room, int perRow) {
        double width = Math.min((room.width() + px(Pixels.GAP)) / perRow, px(150));
        List<Placed> placed = new ArrayList<>();
        int column = 0;
        int row = 0;
        for (Placed child : children) {
            int cells = Math.min(perRow, cells(child));
            if (column + cells > perRow) {
                column = 0;
                row++;
            }
            placed.add(Inside.at(child,
                    new Rect(room.x() + column * width, room.y() + row * px(PITCH), cells * width - px(Pixels.GAP), px(PITCH - 2))));
            column += cells;
        }
        return placed;
    }
}
