package org.quorate.drawing.scene;

import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.TextMeasure;

/// The first row of a box below the detailed level. The layout reserves its width, and the drawing fills it. Sizes are in pixels.
///
/// @param remark the count of the hidden contents, or the service of a VM that is only one row
/// @param left   the space before the name
/// @param right  the space after the texts, for a mark and a shield
public record Heading(String name, Font font, String remark, double left, double right, double height) {
    public static final Font NAME = Font.text(10, Weight.SEMI_BOLD);
    public static final Font DETAIL = Font.text(10, Weight.MEDIUM);
    public static final Font REMARK = Font.text(10, Weight.REGULAR);
    public static final double BEFORE_REMARK = 5;
    /// A wider name is abbreviated, so that one object cannot take the names of all others away.
    private static final double WIDEST_NAME = 220;
    private static final TextMeasure FONTS = new BundledFonts();

    static double width(String text, Font font) {
        return Math.ceil(FONTS.width(text, font) + 0.1);
    }

    public double nameWidth() {
        return Math.min(width(name, font), WIDEST_NAME);
    }

    public double width() {
        return left + nameWidth() + (remark.isEmpty() ? 0 : BEFORE_REMARK + width(remark, REMARK)) + right;
    }
}
