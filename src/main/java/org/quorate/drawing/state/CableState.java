package org.quorate.drawing.state;

import java.util.List;
import java.util.Locale;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Rect;

/// What a what-if or a comparison shows of a cable, uplink or site link. Each state has its own sign or line.
public enum CableState {

    NORMAL,
    /// Its own port or BMC has failed.
    FAILED,
    /// Its switch, network or card is down.
    DOWN,
    /// Some cables of a bundle are down.
    PARTLY_DOWN,
    ADDED,
    REMOVED,
    /// Its port was connected to another switch.
    MOVED,
    /// Some cables of a bundle differ.
    CHANGED;

    private static final Shape.Dash BROKEN = new Shape.Dash(4, 4);

    /// Whether nothing passes through it.
    public boolean isOut() {
        return this == FAILED || this == DOWN || this == REMOVED;
    }

    public Shape.Dash dash(Shape.Dash usual) {
        return isOut() ? BROKEN : usual;
    }

    /// Returns what is added to the caption.
    public String suffix() {
        return this == NORMAL ? "" : ", " + name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /// Returns the sign that is drawn on the line.
    public List<Shape> sign(Rect square) {
        return switch (this) {
            case NORMAL -> List.of();
            case FAILED -> sign(square, Icon.FAILED, Token.HOST, Token.ERROR);
            case DOWN -> sign(square, Icon.FAILED, Token.FAILED_MARK, Token.HOST);
            case PARTLY_DOWN -> sign(square, Icon.WARNING, Token.WARNING, Token.HOST);
            case ADDED -> sign(square, Difference.ADDED);
            case REMOVED -> sign(square, Difference.REMOVED);
            case MOVED -> sign(square, Difference.MOVED);
            case CHANGED -> sign(square, Difference.CHANGED);
        };
    }

    private static List<Shape> sign(Rect square, Difference difference) {
        return sign(square, difference.icon(), Token.HOST, difference.ink());
    }

    private static List<Shape> sign(Rect square, Icon icon, Token ink, Token ground) {
        return List.of(new Shape.Fill(square, ground, square.width() / 4),
                new Shape.Glyph(square.x(), square.y(), square.width(), icon, ink));
    }
}
