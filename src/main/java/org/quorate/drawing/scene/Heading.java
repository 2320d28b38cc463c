package org.quorate.drawing.scene;

import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.TextMeasure;

/// The first row of a box below the detailed level. The layout reserves its width, and the drawing fills it. Sizes are in pixels.
///
/// @param remark the count of the hidden contents, or the service of a VM that is only one row
/// @param left   the space before the name
/// @param right  the space after the texts, for a mark and a shield
/// @param height includes the role line
/// @param role   the role of a VM, at the right end of the row
/// @param roleLine the role and the votes of a node, below its name
public record Heading(String name, Font font, String remark, double left, double right, double height, String role, String roleLine) {
    public static final Font NAME = Font.text(10, Weight.SEMI_BOLD);
    public static final Font DETAIL = Font.text(10, Weight.MEDIUM);
    public static final Font REMARK = Font.text(10, Weight.REGULAR);
    public static final double BEFORE_REMARK = 5;
    public static final double ROLE_LINE = 12;
    /// The least size of a name with [Detail.Extra#LARGE_NAMES].
    static final double LARGE = 12;
    /// A wider name is abbreviated, so that one object cannot take the names of all others away.
    private static final double WIDEST_NAME = 220;
    private static final TextMeasure FONTS = new BundledFonts();

    Heading(String name, Font font, String remark, double left, double right, double height) {
        this(name, font, remark, left, right, height, "", "");
    }

    Heading withRole(String words) {
        return new Heading(name, font, remark, left, right, height, words, roleLine);
    }

    Heading withRoleLine(String words) {
        return new Heading(name, font, remark, left, right, height + ROLE_LINE, role, words);
    }

    /// The role line is below a large name, and otherwise begins below the icon.
    public double roleLineLeft() {
        return font.size() >= LARGE ? left : Pixels.PADDING + 1;
    }

    /// Returns the width of the texts after the name.
    public double afterName() {
        return (remark.isEmpty() ? 0 : BEFORE_REMARK + width(remark, REMARK)) + (role.isEmpty() ? 0 : BEFORE_REMARK + width(role, REMARK));
    }

    static double width(String text, Font font) {
        return Math.ceil(FONTS.width(text, font) + 0.1);
    }

    public double nameWidth() {
        return Math.min(width(name, font), WIDEST_NAME);
    }

    public double width() {
        double second = roleLine.isEmpty() ? 0 : roleLineLeft() + width(roleLine, REMARK) + Pixels.PADDING;
        return Math.max(left + nameWidth() + afterName() + right, second);
    }
}
