package org.quorate.drawing.shape;

import java.util.List;
import java.util.function.UnaryOperator;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;

/// A thing to paint. Positions and sizes are in world units; widths of lines (`px`) and dashes are in screen pixels, the
/// same at every zoom.
///
/// There are no gradients, shadows or translucent shapes: they are dear to paint. The lines of cards and polylines grow with the zoom.
public sealed interface Shape {

    Ink ink();

    /// Whether it is the ground of a box with these bounds.
    default boolean isGroundOf(Rect box) {
        return this instanceof Fill fill && fill.rect().equals(box);
    }

    /// Whether it is the border of a box with these bounds.
    default boolean isBorderOf(Rect box) {
        return this instanceof Frame frame && frame.rect().equals(box);
    }

    /// The same in another colour.
    default Shape inked(UnaryOperator<Ink> change) {
        Ink other = change.apply(ink());
        return switch (this) {
            case Fill fill -> new Fill(fill.rect(), other, fill.radius());
            case Frame frame -> new Frame(frame.rect(), other, frame.px(), frame.radius());
            case Brackets(Rect rect, Ink _, double arm, double px) -> new Brackets(rect, other, arm, px);
            case Line line -> new Line(line.x1(), line.y1(), line.x2(), line.y2(), other, line.px(), line.dash(), line.phase());
            case Text text -> new Text(text.x(), text.baseline(), text.text(), text.font(), other, text.anchor());
            case Glyph glyph -> new Glyph(glyph.x(), glyph.y(), glyph.size(), glyph.icon(), other);
            case Polygon(List<Point> points, Ink _) -> new Polygon(points, other);
            case Card card -> new Card(card.rect(), card.radius(), other, change.apply(card.border()), card.width());
            case Polyline line -> new Polyline(line.points(), other, line.width(), line.dash());
        };
    }

    /// The same elsewhere and larger; widths of lines stay.
    ///
    /// @param x      where its origin comes to stand
    /// @param factor 1: as large as it is
    default Shape placed(double x, double y, double factor) {
        return switch (this) {
            case Fill fill -> new Fill(placed(fill.rect(), x, y, factor), fill.ink(), fill.radius() * factor);
            case Frame frame -> new Frame(placed(frame.rect(), x, y, factor), frame.ink(), frame.px(), frame.radius() * factor);
            case Brackets(Rect rect, Ink ink, double arm, double px) -> new Brackets(placed(rect, x, y, factor), ink, arm * factor, px);
            case Line line -> new Line(x + line.x1() * factor, y + line.y1() * factor, x + line.x2() * factor, y + line.y2() * factor, line.ink(),
                    line.px(), line.dash(), line.phase());
            case Text text -> new Text(x + text.x() * factor, y + text.baseline() * factor, text.text(),
                    text.font().withSize(text.font().size() * factor), text.ink(), text.anchor());
            case Glyph glyph -> new Glyph(x + glyph.x() * factor, y + glyph.y() * factor, glyph.size() * factor, glyph.icon(), glyph.ink());
            case Polygon(List<Point> points, Ink ink) -> new Polygon(
                    points.stream().map(point -> new Point(x + point.x() * factor, y + point.y() * factor)).toList(), ink);
            case Card card -> new Card(placed(card.rect(), x, y, factor), card.radius() * factor, card.ink(), card.border(), card.width() * factor);
            case Polyline line -> new Polyline(line.points().stream().map(point -> new Point(x + point.x() * factor, y + point.y() * factor)).toList(),
                    line.ink(), line.width() * factor, line.dash());
        };
    }

    private static Rect placed(Rect rect, double x, double y, double factor) {
        return new Rect(x + rect.x() * factor, y + rect.y() * factor, rect.width() * factor, rect.height() * factor);
    }

    /// A filled rectangle.
    ///
    /// @param radius of its corners
    record Fill(Rect rect, Ink ink, double radius) implements Shape {

        public Fill(Rect rect, Ink ink) {
            this(rect, ink, 0);
        }
    }

    /// A border inside a rectangle's edge.
    ///
    /// @param radius of its outer corners
    record Frame(Rect rect, Ink ink, double px, double radius) implements Shape {

        public Frame(Rect rect, Ink ink, double px) {
            this(rect, ink, px, 0);
        }
    }

    /// Four corners of a border, inside a rectangle's edge.
    ///
    /// @param arm the length of each arm, in world units
    record Brackets(Rect rect, Ink ink, double arm, double px) implements Shape {
    }

    /// A line along an axis, its width half on each side.
    ///
    /// @param phase how much of the dash pattern has passed before its start, in screen pixels
    record Line(double x1, double y1, double x2, double y2, Ink ink, double px, Dash dash, double phase) implements Shape {

        public static Line solid(double x1, double y1, double x2, double y2, Ink ink, double px) {
            return new Line(x1, y1, x2, y2, ink, px, Dash.SOLID, 0);
        }
    }

    /// One line of text that fits where it stands.
    ///
    /// @param x        of the anchor
    /// @param baseline y of the base line
    record Text(double x, double baseline, String text, Font font, Ink ink, Anchor anchor) implements Shape {
    }

    /// An icon.
    ///
    /// @param x    upper left corner of its square
    /// @param size side of its square
    record Glyph(double x, double y, double size, Icon icon, Ink ink) implements Shape {
    }

    /// A small filled polygon, the end mark of a link.
    record Polygon(List<Point> points, Ink ink) implements Shape {

        public Polygon {
            points = List.copyOf(points);
        }
    }

    /// A filled rectangle with round corners, and a border inside its edge.
    ///
    /// @param width of the border, in world units; 0: none
    record Card(Rect rect, double radius, Ink ink, Ink border, double width) implements Shape {
    }

    /// A line through points, in any direction.
    ///
    /// @param width in world units
    record Polyline(List<Point> points, Ink ink, double width, Dash dash) implements Shape {

        public Polyline {
            points = List.copyOf(points);
        }
    }

    /// Which point of a text its x is.
    enum Anchor { START, MIDDLE, END }

    /// A dash pattern in screen pixels.
    ///
    /// @param on  length of a dash; 0: a solid line
    /// @param off length of a gap
    record Dash(double on, double off) {

        public static final Dash SOLID = new Dash(0, 0);

        public boolean isSolid() {
            return on == 0;
        }
    }
}
