package org.quorate.drawing.services;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.layout.Rect;
import org.quorate.layout.services.ServiceLayout;
import org.quorate.model.Diagram.Point;
import org.quorate.simulate.explain.RootCause;

/// Names a root cause below the boxes of its lane, and offers to enable it.
///
/// @param pointer the x of the tip that points to the box; empty: something else is in between
record Callout(RootCause cause, Rect bounds, Optional<Double> pointer) {

    private static final double HEIGHT = 58;
    private static final double ABOVE = 18;
    private static final double INDENT = 38;
    private static final double MOST_TEXT = 640;
    private static final double MOST_BUTTON = 300;

    /// Returns the space that some call-outs need, at the origin.
    static Rect space(List<RootCause> causes) {
        return new Rect(0, 0, causes.stream().mapToDouble(Callout::width).max().orElse(0),
                causes.isEmpty() ? 0 : causes.size() * (HEIGHT + ABOVE) + 4);
    }

    static Callout below(RootCause cause, Rect box, ServiceLayout.Row row, int index, Collection<Rect> boxes) {
        double x = Math.max(row.bounds().x() + ServiceLayout.PADDING,
                Math.min(box.x(), row.bounds().right() - ServiceLayout.PADDING - width(cause)));
        return new Callout(cause, new Rect(x, row.foot() + ABOVE + index * (HEIGHT + ABOVE), width(cause), HEIGHT),
                Optional.of(box.x() + 30).filter(_ -> index == 0
                        && boxes.stream().noneMatch(new Rect(box.x(), box.bottom(), box.width(), row.foot() - box.bottom())::overlaps)));
    }

    private static String headline(RootCause cause) {
        return (isIntended(cause) ? "" : "Root cause: ") + cause.headline();
    }

    private static boolean isIntended(RootCause cause) {
        return cause.disabled().isPresent() && cause.dependents().isEmpty();
    }

    private static double textWidth(RootCause cause) {
        return Math.min(MOST_TEXT,
                Math.max(Sketch.width(headline(cause), Sketch.NAME), Sketch.width(cause.consequence().orElse(""), Sketch.TEXT)) + 1);
    }

    private static double buttonWidth(RootCause cause) {
        return cause.enable().map(edit -> Math.min(MOST_BUTTON, Math.ceil(Sketch.width(edit.label(), Sketch.HEADING)) + 26)).orElse(0.0);
    }

    private static double width(RootCause cause) {
        return Math.ceil(INDENT + textWidth(cause) + 16 + (cause.enable().isPresent() ? buttonWidth(cause) + 40 : 0));
    }

    Rect button() {
        return new Rect(bounds.right() - 14 - buttonWidth(cause), bounds.y() + 14, buttonWidth(cause), 30);
    }

    Group draw(boolean editable) {
        Sketch sketch = new Sketch();
        sketch.card(bounds, 5, Token.HOST, Token.NOTE_LINE, 1);
        pointer.ifPresent(x -> {
            sketch.add(tip(x, bounds.y(), Token.NOTE_LINE));
            sketch.add(tip(x, bounds.y() + 1.5, Token.HOST));
        });
        double baseline = bounds.y() + (cause.consequence().isPresent() ? 24 : 34);
        double right = bounds.x() + INDENT + textWidth(cause);
        sketch.icon(bounds.x() + 13, baseline - 13, 17, isIntended(cause) ? Icon.INFO : Icon.WARNING,
                isIntended(cause) ? Token.MUTED : Token.WARNING);
        sketch.text(bounds.x() + INDENT, baseline, headline(cause), Sketch.NAME, Token.INK, right);
        cause.consequence().ifPresent(text -> sketch.text(bounds.x() + INDENT, baseline + 20, text, Sketch.TEXT, Token.MUTED, right));
        cause.enable().filter(_ -> editable).ifPresent(edit -> {
            sketch.card(button(), 4, Token.FIELD, Token.FIELD_LINE, 1);
            sketch.text(button().x() + 13, button().y() + 19, edit.label(), Sketch.HEADING, Token.INK, button().right() - 12);
        });
        return sketch.group("cause " + cause.resource().id(), headline(cause), Group.Layer.MARKS, bounds.grown(10));
    }

    private static Shape tip(double x, double y, Ink ink) {
        return new Shape.Polygon(List.of(new Point(x - 8, y), new Point(x, y - 8), new Point(x + 8, y)), ink);
    }
}
