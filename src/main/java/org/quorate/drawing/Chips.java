package org.quorate.drawing;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.FencingMatrix.Cell;
import org.quorate.analysis.FencingMatrix.Way;
import org.quorate.analysis.Verdict;
import org.quorate.drawing.Font.Weight;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;
import org.quorate.text.Names;

/// The chips beside a machine, one for each way to fence it: a sign that says whether it works, and its number among the tries.
final class Chips {

    private final TextMeasure measure;
    private final ZoomedArrangement seen;
    private final View view;
    private final boolean overlay;

    /// @param overlay whether they speak for themselves; else they are the ends of lines, and leave these room in the gutter
    Chips(TextMeasure measure, ZoomedArrangement seen, View view, boolean overlay) {
        this.overlay = overlay;
        this.measure = measure;
        this.seen = seen;
        this.view = view;
    }

    /// @param step from one chip to the next
    private record Measures(double width, double height, double step, double gap) {
    }

    /// As large as the gutter has room for; without one as they are at their largest.
    private Measures measures(Placed machine) {
        double free = gutter(machine) / view.unit();
        if (view.isFull()) {
            return new Measures(30, 18, 22, 6);
        }
        return free >= (overlay ? 25 : 36) || !isSmall(machine) && view.level() == Level.OVERVIEW ? new Measures(22, 14, 16, 3)
                : new Measures(11, 11, 12, 1);
    }

    private double gutter(Placed machine) {
        return seen.find(machine.parent()).filter(parent -> parent.kind() == Kind.RACK)
                .map(rack -> machine.bounds().x() - rack.bounds().x()).orElse(0.0);
    }

    private boolean isSmall(Placed machine) {
        return machine.bounds().height() < 3 * Pixels.LINE * view.unit();
    }

    private boolean areBeside(Placed machine) {
        Measures measures = measures(machine);
        return gutter(machine) >= (measures.width + measures.gap) * view.unit();
    }

    /// Whether they have room: in the gutter, else in the lowest row of a machine that is not too small for it.
    boolean areShown(Placed machine) {
        return areBeside(machine) || view.level().compareTo(Level.OVERVIEW) >= 0 && !isSmall(machine);
    }

    /// Where a chip lies.
    Rect place(Placed machine, int index, int count) {
        Measures measures = measures(machine);
        double unit = view.unit();
        Rect box = machine.bounds();
        if (!areBeside(machine)) {
            return new Rect(box.x() + (8 + index * (measures.width + 4)) * unit, box.bottom() - measures.height * unit,
                    measures.width * unit, measures.height * unit);
        }
        double top = Math.min((view.isFull() ? Sizes.HOST_HEADER + 6 : Pixels.HOST_HEADER) * unit,
                (box.height() - (count * measures.step - 4) * unit) / 2);
        return new Rect(box.x() - (measures.width + measures.gap) * unit, box.y() + Math.max(0, top) + index * measures.step * unit,
                measures.width * unit,
                measures.height * unit);
    }

    /// The lowest row of a machine, emptied for its chips where these have no gutter. The controller stays if they leave it room.
    Optional<Group> row(Placed machine, int count, boolean hasController) {
        if (areBeside(machine)) {
            return Optional.empty();
        }
        double height = measures(machine).height + 1;
        Pen pen = new Pen(view, measure, machine.bounds());
        double controller = pen.width() - 8 - PortRow.controllerWidth(pen);
        boolean stays = view.isFull() && hasController && 8 + count * (measures(machine).width + 4) <= controller;
        pen.fill(5, pen.height() - height - 1, (stays ? controller : pen.width()) - 6, height, Token.HOST);
        return Optional.of(new Group(machine.id().part("chips"), "fencing", Group.Layer.LABELS, machine.bounds(), pen.shapes()));
    }

    Group draw(Placed machine, List<Way> ways, int index) {
        Rect place = place(machine, index, ways.size());
        Pen pen = new Pen(view, measure, place);
        Verdict.Kind kind = ways.get(index).verdict().kind();
        Token ink = ink(kind);
        if (pen.width() < 14) {
            pen.fill(0, 0, pen.width(), pen.height(), Token.HOST);
            pen.icon(0, 0, pen.height(), icon(kind), ink);
        } else {
            sign(kind, Integer.toString(index + 1), new Rect(0, 0, pen.width(), pen.height()), pen);
        }
        String name = "Fencing by " + Names.listed(ways.get(index).cells().stream().map(Cell::device).toList())
                + (ways.size() > 1 ? ", way " + (index + 1) : "") + " – " + ways.get(index).verdict().text();
        return new Group(machine.id().part(Group.CHIP + (index + 1)), name, Group.Layer.LABELS, place.grown(2), pen.shapes());
    }

    /// A chip with a number in a part of a pen's box.
    static void sign(Verdict.Kind kind, String number, Rect room, Pen pen) {
        Token ink = ink(kind);
        boolean large = room.width() >= 30;
        double sign = large ? 12 : 10;
        double size = large ? 11 : 10;
        pen.fill(room.x(), room.y(), room.width(), room.height(), ground(kind));
        pen.frame(room.x(), room.y(), room.width(), room.height(), ink, 1);
        pen.icon(room.x() + (large ? 4 : 2), room.centerY() - sign / 2, sign, icon(kind), ink);
        pen.textMiddle(room.right() - (large ? 8 : 5.5), room.centerY() + pen.view().text(size) * 0.36, number,
                Font.text(size, Weight.BOLD), ink);
    }

    private static Token ink(Verdict.Kind kind) {
        return switch (kind) {
            case WORKS -> Token.OK;
            case CONDITIONAL, UNKNOWN -> Token.WARNING;
            case IMPOSSIBLE -> Token.ERROR;
        };
    }

    private static Token ground(Verdict.Kind kind) {
        return switch (kind) {
            case WORKS -> Token.OK_SOFT;
            case CONDITIONAL, UNKNOWN -> Token.WARNING_SOFT;
            case IMPOSSIBLE -> Token.ERROR_SOFT;
        };
    }

    private static Icon icon(Verdict.Kind kind) {
        return switch (kind) {
            case WORKS -> Icon.OK;
            case CONDITIONAL -> Icon.WARNING;
            case UNKNOWN -> Icon.UNKNOWN;
            case IMPOSSIBLE -> Icon.ERROR;
        };
    }
}
