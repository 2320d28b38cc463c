package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.drawing.shape.Level;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// Lays out what is inside of one box for a level below 100 %: as large as there is room for its name, else smaller, else not at all.
///
/// @param parent   at its place in the view
/// @param children at their places at 100 %
record Inside(Placed parent, List<Placed> children, View view) {

    private static final int MOST_SQUARES = 12;

    List<Placed> boxes() {
        return switch (parent.kind()) {
            case ROOT, SITE, RACK -> children;
            case HOST -> guests();
            case VM, GROUP -> services();
            case FENCE_STRIP, TRAY -> new Cells(parent, children, view).boxes();
            case SWITCH, SITE_LINK, NETWORK, SERVICE, STORAGE, QUORUM_DEVICE, PDU, FENCE_DEVICE, NOTE -> List.of();
        };
    }

    private double px(double pixels) {
        return pixels / view.zoom();
    }

    static Rect around(List<Placed> boxes) {
        return boxes.stream().map(Placed::bounds).reduce(Rect::union).orElseThrow();
    }

    static Placed at(Placed placed, Rect bounds) {
        return new Placed(placed.box(), bounds, placed.parent(), placed.compact());
    }

    private List<Placed> rows(List<Placed> boxes, Rect room, double pitch, double gap) {
        List<Placed> rows = new ArrayList<>();
        for (Placed box : boxes) {
            rows.add(at(box, new Rect(room.x(), room.y() + rows.size() * pitch, room.width(), pitch - gap)));
        }
        return rows;
    }

    static List<Placed> scaled(List<Placed> boxes, Rect room) {
        Rect from = around(boxes);
        return boxes.stream().map(box -> at(box, moved(box.bounds(), from, room))).toList();
    }

    /// A rectangle in one area where it is in another one.
    static Rect moved(Rect rect, Rect from, Rect to) {
        double across = to.width() / from.width();
        double down = to.height() / from.height();
        return new Rect(to.x() + (rect.x() - from.x()) * across, to.y() + (rect.y() - from.y()) * down, rect.width() * across,
                rect.height() * down);
    }

    private Rect besideLabels() {
        Rect host = parent.bounds();
        return new Rect(host.x(), host.y(), host.width() - px(NameSizes.smallLabels(parent, view)), host.height());
    }

    /// Tiles with names, else squares.
    private List<Placed> guests() {
        if (view.level() == Level.MAP) {
            return List.of();
        }
        Rect host = besideLabels();
        if (view.level() != Level.SQUARES) {
            List<Placed> tiles = tiles(view.spare() ? Pixels.SPARE_ROW : view.level() == Level.OVERVIEW ? Pixels.SUPPLIES + 2 : 2);
            tiles = tiles.isEmpty() ? tiles(5) : tiles;
            tiles = tiles.isEmpty() ? tiles(2) : tiles;
            if (!tiles.isEmpty()) {
                return tiles;
            }
        }
        Rect room = new Rect(host.x() + px(Pixels.INSET), host.y() + px(Pixels.HOST_HEADER - 3), host.width() - px(Pixels.INSET + 5), 0);
        return squares(new Rect(room.x(), room.y(), room.width(), host.bottom() - px(5) - room.y()));
    }

    /// @param foot left free below them, in pixels
    /// @return empty where a name would have no room
    private List<Placed> tiles(double foot) {
        Rect host = besideLabels();
        Rect from = around(children);
        double top = host.y() + px(Pixels.HOST_HEADER);
        double height = Math.min(host.bottom() - px(foot) - top, from.height() * 1.5);
        double width = Math.min(host.width() - px(Pixels.INSET + 5), from.width() * 1.5);
        if (height <= 0) {
            return List.of();
        }
        List<Placed> tiles = scaled(children, new Rect(host.x() + px(Pixels.INSET), top, width, height));
        boolean fits = tiles.stream().allMatch(this::holdsName);
        return fits ? tiles : evenTiles(new Rect(host.x() + px(Pixels.INSET), top, width, height));
    }

    /// In a what-if, the rows of recovered VMs are lower than the other VMs. Equal heights leave room for all names.
    private List<Placed> evenTiles(Rect room) {
        if (children.stream().filter(child -> child.kind() == Kind.VM).map(Placed::compact).distinct().count() < 2) {
            return List.of();
        }
        Collection<List<Placed>> columns = scaled(children, room).stream()
                .collect(Collectors.groupingBy(tile -> tile.bounds().x(), TreeMap::new, Collectors.toList())).values();
        double pitch = (room.height() + px(2)) / columns.stream().mapToInt(List::size).max().orElse(1);
        List<Placed> tiles = columns.stream().flatMap(column -> rows(
                column.stream().sorted(Comparator.comparingDouble(tile -> tile.bounds().y())).toList(),
                new Rect(column.getFirst().bounds().x(), room.y(), column.getFirst().bounds().width(), 0), pitch, px(2)).stream()).toList();
        return tiles.stream().allMatch(this::holdsName) ? tiles : List.of();
    }

    private boolean holdsName(Placed tile) {
        return tile.bounds().height() >= px(Pixels.LINE) && tile.bounds().width() >= px(50);
    }

    private List<Placed> squares(Rect room) {
        double side = px(Pixels.SQUARE);
        double pitch = side + px(Pixels.GAP);
        int across = (int) ((room.width() + px(Pixels.GAP)) / pitch);
        int down = (int) ((room.height() + px(Pixels.GAP)) / pitch);
        int most = Math.min(MOST_SQUARES, across * down);
        int count = children.size() > most ? most - 1 : children.size();
        List<Placed> squares = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Placed child = children.get(i);
            squares.add(new Placed(child.box(), new Rect(room.x() + i % across * pitch,
                    room.y() + Math.floorDiv(i, across) * pitch, side, side), child.parent(), true));
        }
        return squares;
    }

    /// A row for each service below the name; none where they have no room.
    private List<Placed> services() {
        Rect box = parent.bounds();
        double edge = px(view.level() == Level.OVERVIEW ? 5 : 2);
        boolean isTight = parent.kind() == Kind.VM && view.level() == Level.NAMES
                && box.height() < px(Pixels.GUEST_HEADER + children.size() * (Pixels.LINE - 1)) + edge;
        double header = px(isTight ? Pixels.TIGHT_HEADER : Pixels.GUEST_HEADER);
        double pitch = Math.min((box.height() - header - edge) / children.size(), px(20));
        double top = Math.min(px(Pixels.GUEST_HEADER + 4), box.height() - edge - pitch * children.size());
        if (parent.compact() || pitch < px(isTight ? Summary.ROW : Pixels.LINE - 1)) {
            return List.of();
        }
        return rows(children, new Rect(box.x() + px(6), box.y() + top, box.width() - px(11), children.size() * pitch), pitch, px(1));
    }
}
