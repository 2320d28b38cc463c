package org.quorate.drawing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.drawing.look.Badge;
import org.quorate.drawing.look.StandingLook;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.Difference;
import org.quorate.drawing.state.Standings;
import org.quorate.layout.Box;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.CableChanges;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.text.Abbreviations;

/// Marks differences from an earlier design: a sign on each changed object, and removed objects in grey at their old position.
///
/// @param signs   by the boxes that have one
/// @param earlier how the boxes looked that are gone; empty: none is
/// @param gone    the boxes that are no longer there, and those that stand for the old place of another one, with its name
/// @param moves   from the old place to the new one
record DiffMarks(Map<BoxId, Difference> signs, CableChanges cables, Optional<Drawing> earlier, Map<BoxId, Optional<String>> gone,
        List<Standings.Move> moves,
        TextMeasure measure) {

    static final DiffMarks NONE = new DiffMarks(Map.of(), CableChanges.NONE, Optional.empty(), Map.of(), List.of(), (_, _) -> 0);

    private static final double FRAME_PX = 2;

    /// Signs alone.
    static DiffMarks of(Map<BoxId, Difference> signs, CableChanges cables, TextMeasure measure) {
        return new DiffMarks(signs, cables, Optional.empty(), Map.of(), List.of(), measure);
    }

    DiffMarks {
        signs = Map.copyOf(signs);
        gone = Map.copyOf(gone);
        moves = List.copyOf(moves);
    }

    /// A box as it is now: what it counts does not include what is gone.
    Placed now(Placed placed) {
        boolean counts = placed.kind() == Kind.SITE || placed.kind() == Kind.RACK;
        return gone.isEmpty() || !counts ? placed : new Placed(now(placed.box()), placed.bounds(), placed.parent(), placed.compact());
    }

    private Box now(Box box) {
        return box.withChildren(box.children().stream().filter(child -> !gone.containsKey(child.id())).map(this::now).toList());
    }

    /// A box that is no longer there.
    ///
    /// @param present draws it below the detailed level, where it must look like its neighbours
    Optional<Group> of(Placed placed, ZoomedArrangement seen, Drawing present) {
        View view = seen.view();
        return Optional.ofNullable(gone.get(placed.id())).flatMap(name -> earlier.map(drawing -> name.map(said -> place(placed, said, view))
                .orElseGet(() -> grey(placed, view.isFull() ? drawing.unmarked(placed, drawing.scene().seen(view), room(placed))
                        : present.unmarked(placed, seen, 0), view))));
    }

    private Group grey(Placed placed, Group was, View view) {
        Pen pen = new Pen(view, measure, placed.bounds());
        boolean inner = !signs.containsKey(placed.id());
        was.shapes().stream().filter(shape -> !shape.isBorderOf(placed.bounds()))
                .map(shape -> shape.ink() == Token.INK ? shape.inked(_ -> Token.FAILED_INK) : StandingLook.faded(shape, placed.bounds()))
                .forEach(pen.shapes()::add);
        if (!was.shapes().isEmpty()) {
            pen.dashedFrame(inner ? Token.DIM : Token.ERROR, inner ? 1 : FRAME_PX);
        }
        return new Group(was.id(), was.name() + ", removed", was.layer(), was.bounds(), pen.shapes());
    }

    private Group place(Placed placed, String name, View view) {
        Pen pen = new Pen(view, measure, placed.bounds());
        pen.fill(0, 0, pen.width(), pen.height(), Token.FAILED);
        pen.dashedFrame(Token.DIM, FRAME_PX);
        double baseline = Math.min(pen.height() / 2 + 4, view.isFull() ? 21 : 16);
        Font font = Font.text(view.isFull() ? 12.5 : 11.5, Weight.SEMI_BOLD);
        String shown = new Abbreviations(gone.values().stream().flatMap(Optional::stream).toList())
                .of(name, text -> pen.textWidth(text, font) <= pen.width() - 12).orElse("");
        double x = pen.whole(8, baseline, shown, font, Token.FAILED_INK, pen.width());
        pen.whole(x + 6, baseline, "was here", Font.text(10.5, Weight.REGULAR), Token.FAILED_INK, pen.width() - 4);
        return new Group(placed.id(), name + " was here", Group.Layer.ELEMENTS, placed.bounds(), pen.shapes());
    }

    /// What is new or another one has a border that says so.
    Group framed(Placed placed, Group group, View view) {
        Difference sign = signs.get(placed.id());
        if (sign == null) {
            return group;
        }
        Pen pen = new Pen(view, measure, placed.bounds());
        pen.shapes().addAll(group.shapes());
        pen.strongFrame(sign.ink());
        return new Group(group.id(), group.name() + ", " + sign.word(), group.layer(), group.bounds(), pen.shapes());
    }

    /// What texts leave free for the sign, in pixels.
    double room(Placed placed) {
        return signs.containsKey(placed.id()) ? Badge.room(placed) : 0;
    }

    Optional<Group> mark(Placed placed, ZoomedArrangement seen) {
        View view = seen.view();
        return Optional.ofNullable(signs.get(placed.id())).map(sign -> {
            Rect square = Badge.square(placed, seen);
            Pen pen = new Pen(view, measure, square);
            pen.fill(0, 0, pen.width(), pen.height(), sign.ink());
            if (pen.height() >= pen.px(9)) {
                double size = Math.min(pen.width(), pen.height() - 2);
                pen.icon((pen.width() - size) / 2, (pen.height() - size) / 2, size, sign.icon(), Token.HOST);
            }
            return new Group(placed.id().part((placed.id().part() + " difference").strip()), sign.word(), Group.Layer.MARKS, square,
                    pen.shapes());
        });
    }
}
