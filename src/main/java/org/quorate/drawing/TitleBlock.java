package org.quorate.drawing;

import java.util.List;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Rect;

/// What stands at the foot of a printed drawing: which design it is, and room for a date by hand.
///
/// @param name    of the design
/// @param version by which the same design is known again
public record TitleBlock(String name, String version) {

    public static final double HEIGHT = 28;

    private static final double BASELINE = 20;
    private static final double DATE = 150;
    private static final double LABEL = 30;
    private static final double SPACE = 16;
    private static final Font NAME = Font.text(12, Weight.SEMI_BOLD);
    private static final Font TEXT = Font.text(10, Weight.REGULAR);
    private static final TextMeasure FONTS = new BundledFonts();

    /// A strip of [#HEIGHT]; names that are too long for it are shortened.
    public List<Shape> shapes(double width) {
        Pen pen = new Pen(View.at(1), FONTS, new Rect(0, 0, width, HEIGHT));
        pen.rule(0, width, 4, Token.INK);
        double date = width - DATE;
        double middle = Math.max(width / 3, date - SPACE - pen.textWidth(version, TEXT));
        pen.text(0, BASELINE, name, NAME, Token.INK, middle - SPACE);
        pen.text(middle, BASELINE, version, TEXT, Token.MUTED, date - SPACE + 1);
        pen.text(date, BASELINE, "Date", TEXT, Token.MUTED, width);
        pen.rule(date + LABEL, width, BASELINE + 2, Token.INK);
        return pen.shapes();
    }
}
