package org.quorate.drawing.sketch;

import java.util.ArrayList;
import java.util.List;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Shape.Anchor;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;
import org.quorate.text.Abbreviations;

/// Collects the shapes of one group, in world units.
public final class Sketch {

    public static final Font NAME = Font.text(13, Weight.SEMI_BOLD);
    public static final Font HEADING = Font.text(12, Weight.SEMI_BOLD);
    public static final Font TEXT = Font.text(12, Weight.REGULAR);
    public static final Font SMALL = Font.text(LaidOut.SMALLEST_TEXT, Weight.MEDIUM);

    private static final TextMeasure FONTS = new BundledFonts();
    private static final Shape.Dash DASH = new Shape.Dash(3, 4);

    private final List<Shape> shapes = new ArrayList<>();

    public static double width(String text, Font font) {
        return FONTS.width(text, font);
    }

    /// Shortens a text in the middle. For a name, use [#name].
    public static String fitted(String text, Font font, double width) {
        return Abbreviations.withoutMiddle(oneLine(text), shown -> width(shown, font) <= width);
    }

    /// Shortens a name so that it differs from the other names of the picture.
    public static String fitted(String name, Abbreviations names, Font font, double width) {
        return fitted(names.shortened(name, shown -> width(oneLine(shown), font) <= width), font, width);
    }

    private static String oneLine(String text) {
        int[] letters = text.codePoints().limit(400).map(letter -> Character.isISOControl(letter) ? '␣' : letter).toArray();
        return new String(letters, 0, letters.length);
    }

    /// Divides a text into lines, between words.
    public static List<String> wrapped(String text, Font font, double width) {
        List<String> lines = new ArrayList<>();
        for (String word : text.split(" ", -1)) {
            boolean fits = !lines.isEmpty() && width(lines.getLast() + " " + word, font) <= width;
            lines.add(fits ? lines.removeLast() + " " + word : word);
        }
        return lines;
    }

    public void add(Shape shape) {
        shapes.add(shape);
    }

    public void rounded(Rect rect, double radius, Ink ink) {
        card(rect, radius, ink, ink, 0);
    }

    public void card(Rect rect, double radius, Ink ground, Ink border, double width) {
        add(new Shape.Card(rect, radius, ground, border, width));
    }

    public void dashedFrame(Rect rect, Ink ink) {
        add(new Shape.Line(rect.x(), rect.y(), rect.right(), rect.y(), ink, 1, DASH, 0));
        add(new Shape.Line(rect.x(), rect.bottom(), rect.right(), rect.bottom(), ink, 1, DASH, 0));
        add(new Shape.Line(rect.x(), rect.y(), rect.x(), rect.bottom(), ink, 1, DASH, 0));
        add(new Shape.Line(rect.right(), rect.y(), rect.right(), rect.bottom(), ink, 1, DASH, 0));
    }

    public void icon(double x, double y, double size, Icon icon, Ink ink) {
        add(new Shape.Glyph(x, y, size, icon, ink));
    }

    /// Returns where the text ends.
    public double text(double x, double baseline, String text, Font font, Ink ink, double right) {
        String shown = fitted(text, font, right - x);
        if (!shown.isEmpty()) {
            add(new Shape.Text(x, baseline, shown, font, ink, Anchor.START));
        }
        return x + width(shown, font);
    }

    /// Writes one of the picture's names, and returns where it ends.
    public double name(double x, double baseline, String name, Abbreviations names, Font font, Ink ink, double right) {
        return text(x, baseline, fitted(name, names, font, right - x), font, ink, right);
    }

    /// Returns where the text begins.
    public double textBefore(double right, double baseline, String text, Font font, Ink ink) {
        double x = right - width(text, font);
        text(x, baseline, text, font, ink, right + 1);
        return x;
    }

    public Group group(String id, String name, Group.Layer layer, Rect bounds) {
        return new Group(BoxId.ROOT.part(id), name, layer, bounds, shapes);
    }
}
