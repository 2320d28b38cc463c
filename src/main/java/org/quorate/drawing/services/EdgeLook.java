package org.quorate.drawing.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.layout.Rect;
import org.quorate.layout.services.Edge.Kind;
import org.quorate.model.Diagram.Point;

/// Draws one edge: a band for a colocation, and a line for everything else.
///
/// @param points from the first resource, or the primary
/// @param head   whether it ends at a box and gets an arrow head
/// @param tail   whether it begins at a box and can get a diamond
record EdgeLook(Set<Kind> kinds, List<Point> points, boolean head, boolean tail, Tone tone) {

    static final double BAND = 10;
    private static final double ARROW = 8;
    private static final double DIAMOND = 6;

    /// Selects the colours of an edge.
    enum Tone {
        DIMMED, PLAIN, RELATED, SELECTED
    }

    void band(Sketch sketch) {
        if (kinds.contains(Kind.COLOCATION)) {
            if (tone == Tone.SELECTED) {
                sketch.add(new Shape.Polyline(points, Token.ACCENT, BAND + 3, Shape.Dash.SOLID));
            }
            sketch.add(new Shape.Polyline(points, tone == Tone.DIMMED ? Token.DIMMED_BAND : Token.BAND, BAND, Shape.Dash.SOLID));
        }
    }

    void line(Sketch sketch) {
        double width = tone == Tone.SELECTED ? 3 : tone == Tone.RELATED || kinds.contains(Kind.LOOP) ? 2 : 1.4;
        if (kinds.contains(Kind.ANTI_COLOCATION)) {
            sketch.add(new Shape.Polyline(points, ink(Token.COLOC), width, new Shape.Dash(5, 3)));
        } else if (kinds.contains(Kind.ORDER) || kinds.contains(Kind.HOSTS)) {
            arrow(sketch, width);
        } else {
            // The thin line keeps crossing bands apart, also in black and white.
            sketch.add(new Shape.Polyline(points, tone == Tone.PLAIN ? Ink.faded(Token.COLOC, Token.BAND, 0.4) : ink(Token.COLOC), 1,
                    Shape.Dash.SOLID));
            if (tail) {
                Point start = points.getFirst();
                double x = start.x() + Math.signum(points.get(1).x() - start.x()) * (DIAMOND + 1);
                sketch.add(new Shape.Polygon(List.of(new Point(x - DIAMOND, start.y()), new Point(x, start.y() - DIAMOND),
                        new Point(x + DIAMOND, start.y()), new Point(x, start.y() + DIAMOND)),
                        tone == Tone.DIMMED ? Token.DIM : Token.COLOC));
            }
        }
    }

    private void arrow(Sketch sketch, double width) {
        Ink ink = kinds.contains(Kind.LOOP) ? Token.ERROR : ink(Token.ORDER);
        Point end = points.getLast();
        double back = end.x() - Math.signum(end.x() - points.get(points.size() - 2).x()) * ARROW;
        List<Point> shaft = new ArrayList<>(points);
        if (head) {
            shaft.set(shaft.size() - 1, new Point(back, end.y()));
        }
        sketch.add(new Shape.Polyline(shaft, ink, width, kinds.contains(Kind.HOSTS) ? new Shape.Dash(3, 2) : Shape.Dash.SOLID));
        if (head) {
            sketch.add(new Shape.Polygon(List.of(end, new Point(back, end.y() - 4.5), new Point(back, end.y() + 4.5)), ink));
        }
    }

    /// Draws the sign of an anti-colocation, or the bar of a sequential resource set.
    void sign(Sketch sketch, Point at) {
        if (kinds.contains(Kind.ANTI_COLOCATION) && head) {
            sketch.rounded(new Rect(at.x() - 7, at.y() - 7, 14, 14), 7, Token.SITE);
            sketch.icon(at.x() - 9, at.y() - 9, 18, Icon.REFUSED, ink(Token.COLOC));
        } else if (kinds.contains(Kind.SET) && head && tail) {
            sketch.add(new Shape.Fill(new Rect(at.x() - 2, at.y() - 8, 4, 16), ink(Token.ORDER)));
        }
    }

    Ink ink(Token plain) {
        return switch (tone) {
            case DIMMED -> Token.DIM;
            case PLAIN -> plain == Token.ORDER ? Ink.faded(plain, Token.HOST, 0.8) : plain;
            case RELATED, SELECTED -> Token.ACCENT;
        };
    }
}
