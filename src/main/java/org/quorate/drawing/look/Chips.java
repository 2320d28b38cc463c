package org.quorate.drawing.look;

import java.util.List;
import org.quorate.analysis.fencing.availability.FencingMatrix.Cell;
import org.quorate.analysis.fencing.availability.FencingMatrix.Way;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.LevelMark;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;
import org.quorate.simulate.sweep.Assurance;
import org.quorate.text.Names;

/// The chips beside a machine, one for each way to fence it: a sign that says whether it works, and its number among the tries.
public final class Chips {

    private static final Measures MEDIUM = new Measures(22, 14, 16, 3);
    private static final Measures SMALL = new Measures(11, 11, 12, 1);
    /// what is free left of a machine that is in no place
    private static final double MARGIN = 12;

    private final TextMeasure measure;
    private final ZoomedArrangement seen;
    private final View view;

    public Chips(TextMeasure measure, ZoomedArrangement seen, View view) {
        this.measure = measure;
        this.seen = seen;
        this.view = view;
    }

    /// @param step from one chip to the next
    private record Measures(double width, double height, double step, double gap) {
    }

    /// The largest size at which the chips fit between the box on the left and the content of the machine.
    private Measures measures(Placed machine, int count) {
        boolean isWide = view.isFull() && free(machine) + inset(machine) > MEDIUM.width;
        return isWide && count * MEDIUM.step <= machine.bounds().height() ? MEDIUM : SMALL;
    }

    /// The distance to the next box on the left, or to the edge of the box around the machine.
    private double free(Placed machine) {
        Rect box = machine.bounds();
        double edge = seen.find(machine.parent()).map(parent -> parent.bounds().x()).orElse(box.x() - MARGIN * view.unit());
        return box.x() - seen.beside(machine).stream().map(Placed::bounds)
                .filter(other -> other.right() <= box.x() && other.y() < box.bottom() && box.y() < other.bottom()).mapToDouble(Rect::right)
                .reduce(edge, Math::max);
    }

    /// How far chips may reach into a machine without covering a text or a sign.
    private double inset(Placed machine) {
        return view.isFull() && machine.kind() == Kind.HOST ? Sizes.PADDING - 2 : view.isFull() ? 5 : Pixels.PADDING - 1;
    }

    /// Whether they have room. Those of a VM, or of a host seen from afar, would run into the chips of the next one.
    public boolean areShown(Placed machine, int count) {
        return machine.kind() == Kind.HOST && view.zoom() >= Pixels.LEAST_ZOOM_FOR_CHIPS
                || count * SMALL.step * view.unit() <= machine.bounds().height() + view.unit();
    }

    /// Where a chip lies: on the left border of a host, which leaves the gutter to the lines.
    public Rect place(Placed machine, int index, int count) {
        Measures measures = measures(machine, count);
        double unit = view.unit();
        Rect box = machine.bounds();
        double right = machine.kind() == Kind.HOST ? inset(machine)
                : Math.clamp(measures.width + 1 - free(machine) / unit, -measures.gap, inset(machine));
        double top = Math.min((view.isFull() ? 6 : Pixels.HOST_HEADER) * unit,
                (box.height() - (count * measures.step - 4) * unit) / 2);
        return new Rect(box.x() + (right - measures.width) * unit, box.y() + Math.max(0, top) + index * measures.step * unit,
                measures.width * unit,
                measures.height * unit);
    }

    public Group draw(Placed machine, List<Way> ways, int index) {
        Rect place = place(machine, index, ways.size());
        Pen pen = new Pen(view, measure, place);
        Assurance kind = Assurance.of(ways.get(index).verdict());
        if (pen.width() < 14) {
            pen.fill(0, 0, pen.width(), pen.height(), Token.HOST);
            pen.icon(0, 0, pen.height(), LevelMark.of(kind).icon, LevelMark.of(kind).ink);
        } else {
            sign(kind, Integer.toString(index + 1), new Rect(0, 0, pen.width(), pen.height()), pen);
        }
        String name = "Fencing by " + Names.listed(ways.get(index).cells().stream().map(Cell::device).toList())
                + ways.get(index).level().map(level -> ", level " + level.index()).orElse("") + " – " + ways.get(index).verdict().text();
        return new Group(machine.id().part(Group.CHIP + (index + 1)), name, Group.Layer.LABELS, place.grown(2), pen.shapes());
    }

    /// A chip with a number in a part of a pen's box.
    public static void sign(Assurance kind, String number, Rect room, Pen pen) {
        LevelMark mark = LevelMark.of(kind);
        double sign = 10;
        double size = 10;
        pen.pill(room.x(), room.y(), room.width(), room.height(), 4, mark.ground);
        pen.icon(room.x() + 2, room.centerY() - sign / 2, sign, mark.icon, mark.ink);
        pen.textMiddle(room.right() - 5.5, room.centerY() + pen.view().text(size) * 0.36, number, Font.text(size, Weight.BOLD), mark.ink);
    }
}
