package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// Folds the cards of a place into rows and stacks. Each card remains a cell that can be marked and selected. Sizes are in pixels.
final class Stacks {

    private static final double SINGLE = 14;
    private static final double GAP = 2;
    private static final int LARGEST_CELL = 14;
    private static final int SMALLEST_CELL = 5;
    private static final int MOST_COLUMNS = 3;
    private static final double BESIDE_NAME = 8;
    private static final double WIDEST = 420;
    /// Up to this many PDUs or arrays each keep a row with their name.
    private static final int MOST_ROWS = 2;

    private final BoxId place;
    private final Rect room;
    private final NameSizes names;
    private final List<Placed> placed = new ArrayList<>();
    private final double right;

    /// @param columns the number of columns into which the area is divided
    private Stacks(BoxId place, Rect area, int columns, NameSizes names) {
        this.place = place;
        this.names = names;
        right = area.right();
        room = new Rect(area.x(), area.y(), Math.min((area.width() + GAP) / columns - GAP, WIDEST), area.height());
    }

    /// Folds as little as the room allows: a row for each card, else a stack for each kind, else one stack for all.
    static List<Placed> of(BoxId place, List<Placed> cards, Rect area, NameSizes names) {
        double widest = cards.stream().filter(card -> card.kind() != Kind.PDU).mapToDouble(names::width).max().orElse(0) + BESIDE_NAME;
        int mostColumns = Math.clamp((long) ((area.width() + GAP) / (widest + GAP)), 0, MOST_COLUMNS);
        List<List<Placed>> singles = cards.stream().map(List::of).toList();
        for (int columns = 1; columns <= mostColumns && cards.size() * SINGLE <= mostColumns * area.height(); columns++) {
            Stacks rows = new Stacks(place, area, columns, names);
            if (rows.tryToAdd(singles)) {
                return rows.placed;
            }
        }
        for (int columns = 1; columns <= Math.max(1, mostColumns); columns++) {
            Stacks stacks = new Stacks(place, area, columns, names);
            if (stacks.tryToAdd(stacks.groups(cards))) {
                return stacks.placed;
            }
        }
        Stacks all = new Stacks(place, area, 1, names);
        all.addAsOne(cards);
        return all.placed;
    }

    /// Adds the groups with the largest cells that fit.
    private boolean tryToAdd(List<List<Placed>> groups) {
        int[] rows = groups.stream().mapToInt(this::textRows).toArray();
        for (int pitch = LARGEST_CELL; pitch >= SMALLEST_CELL; pitch--) {
            List<Rect> slots = slots(groups, rows, pitch);
            if (slots.size() == groups.size()) {
                for (int i = 0; i < rows.length; i++) {
                    add(groups.get(i), rows[i], pitch, slots.get(i));
                }
                return true;
            }
        }
        return false;
    }

    /// Returns the bounds of the first groups, as many as fit.
    private List<Rect> slots(List<List<Placed>> groups, int[] rows, double pitch) {
        List<Rect> slots = new ArrayList<>();
        double x = room.x();
        double y = room.y();
        for (int i = 0; i < rows.length; i++) {
            double height = groups.get(i).size() == 1 ? SINGLE : height(groups.get(i), rows[i], pitch);
            if (y + height > room.bottom()) {
                x += room.width() + GAP;
                y = room.y();
            }
            if (height > room.height() || x + room.width() > right + 0.01) {
                break;
            }
            slots.add(new Rect(x, y, room.width(), height));
            y += height + GAP;
        }
        return slots;
    }

    private List<List<Placed>> groups(List<Placed> cards) {
        Map<List<Object>, List<Placed>> alike = new LinkedHashMap<>();
        cards.forEach(card -> alike.computeIfAbsent(names.likeness(card), _ -> new ArrayList<>()).add(card));
        List<List<Placed>> groups = new ArrayList<>();
        for (List<Placed> group : alike.values()) {
            if (group.getFirst().kind() != Kind.HOST && group.size() <= MOST_ROWS) {
                group.forEach(card -> groups.add(List.of(card)));
            } else {
                groups.add(group);
            }
        }
        return groups;
    }

    private int textRows(List<Placed> group) {
        String range = Summary.range(group.stream().map(names::name).toList());
        return NameSizes.width(range, NameSizes.NAME) + 2 * GAP <= room.width() ? 1 : 2;
    }

    private int columns(double pitch) {
        return Math.max(1, (int) ((room.width() - 2 * GAP + 1) / pitch));
    }

    private double height(List<Placed> group, int textRows, double pitch) {
        return header(textRows) + Math.ceilDiv(group.size(), columns(pitch)) * pitch + 1;
    }

    private static double header(int textRows) {
        return textRows * Summary.ROW + GAP + (textRows > 0 ? 1 : 0);
    }

    private void addAsOne(List<Placed> cards) {
        int textRows = cards.size() == 1 ? 0 : Math.min(textRows(cards), (int) ((room.height() - SMALLEST_CELL) / SINGLE));
        double pitch = LARGEST_CELL;
        while (pitch > 1 && height(cards, textRows, pitch) > room.height()) {
            pitch--;
        }
        double height = cards.size() == 1 ? Math.clamp(room.height(), SMALLEST_CELL, SINGLE) : height(cards, textRows, pitch);
        if (height <= room.height()) {
            add(cards, textRows, pitch, new Rect(room.x(), room.y(), room.width(), height));
        }
    }

    private void add(List<Placed> group, int textRows, double pitch, Rect bounds) {
        if (group.size() == 1) {
            placed.add(new Placed(group.getFirst().box(), bounds, place, true));
            return;
        }
        placed.add(Summary.stack(place, placed.size(), group, textRows, bounds));
        int columns = columns(pitch);
        double side = Math.max(1, pitch - 1);
        for (int i = 0; i < group.size(); i++) {
            double y = bounds.y() + header(textRows) + Math.floorDiv(i, columns) * pitch;
            placed.add(new Placed(group.get(i).box(), new Rect(bounds.x() + GAP + i % columns * pitch, y, side, side), place, true));
        }
    }
}
