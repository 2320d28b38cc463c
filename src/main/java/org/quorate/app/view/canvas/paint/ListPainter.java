package org.quorate.app.view.canvas.paint;

import java.util.List;
import java.util.stream.Stream;
import javafx.scene.canvas.Canvas;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Palette;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;

/// Paints groups of a display list that is the same at every zoom.
public final class ListPainter {

    /// Smaller text is unreadable and is not painted, in pixels.
    private static final double LEAST_TEXT = 4;

    private final ShapePainter painter;

    public ListPainter(Canvas canvas) {
        painter = new ShapePainter(canvas.getGraphicsContext2D(), new Colours(Palette.LIGHT));
    }

    /// @param above shapes that are painted last, such as the line of a drag
    /// @param scale device pixels per screen pixel
    public void paint(List<Group> seen, List<Shape> above, Viewport viewport, Colours colours, double scale) {
        painter.begin(viewport, colours, scale);
        painter.background(Token.CANVAS, seen.stream().filter(group -> group.layer() == Group.Layer.GROUND)
                .flatMap(group -> group.shapes().stream().limit(1))
                .flatMap(shape -> shape instanceof Shape.Card card ? Stream.of(card.rect().grown(-card.radius())) : Stream.empty())
                .toList());
        boolean legible = viewport.zoom() * scale * 12 >= LEAST_TEXT;
        for (Group group : seen) {
            painter.paint(legible ? group.shapes()
                    : group.shapes().stream().filter(shape -> !(shape instanceof Shape.Text || shape instanceof Shape.Glyph)).toList());
        }
        painter.paint(above);
    }
}
