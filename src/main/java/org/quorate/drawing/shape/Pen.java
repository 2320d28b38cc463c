package org.quorate.drawing.shape;

import static org.quorate.text.Abbreviations.ELLIPSIS;

import java.util.ArrayList;
import java.util.List;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Shape.Anchor;
import org.quorate.drawing.shape.Shape.Dash;
import org.quorate.layout.Rect;

/// Draws one box. Coordinates and sizes count from its upper left corner, in units of 100 % at [Level#DETAILED], in screen pixels at every
/// other level.
public final class Pen {

    /// letters that a text keeps when it is cut
    private static final int LEAST_LETTERS = 10;
    private static final double RADIUS = 6;
    /// below the detailed level: the radius in pixels, and the zoom from which corners are round
    private static final double SMALL_RADIUS = 4;
    private static final double LEAST_ROUND = 0.4;
    private static final Dash DASH = new Dash(5, 4);

    private final View view;
    private final TextMeasure measure;
    private final Rect box;
    private final double unit;
    private final double reserved;
    private final List<Shape> shapes = new ArrayList<>();

    public Pen(View view, TextMeasure measure, Rect box) {
        this(view, measure, box, 0);
    }

    /// @param reserved how much texts leave free at the right edge
    public Pen(View view, TextMeasure measure, Rect box, double reserved) {
        this.view = view;
        this.measure = measure;
        this.box = box;
        this.unit = view.unit();
        this.reserved = reserved;
    }

    public View view() {
        return view;
    }

    public double width() {
        return box.width() / unit;
    }

    /// Where texts end.
    public double right() {
        return width() - reserved;
    }

    public double height() {
        return box.height() / unit;
    }

    public List<Shape> shapes() {
        return shapes;
    }

    /// So many screen pixels in its units.
    public double px(double pixels) {
        return pixels / view.zoom() / unit;
    }

    public void fill(double x, double y, double width, double height, Ink ink) {
        shapes.add(new Shape.Fill(at(x, y, width, height), ink));
    }

    /// A filled rectangle with round corners.
    public void pill(double x, double y, double width, double height, double radius, Ink ink) {
        shapes.add(new Shape.Fill(at(x, y, width, height), ink, radius * unit));
    }

    public void frame(double x, double y, double width, double height, Ink ink, double px) {
        shapes.add(new Shape.Frame(at(x, y, width, height), ink, px));
    }

    /// A border of two pixels around the whole box.
    public void strongFrame(Ink ink) {
        shapes.add(new Shape.Frame(box.grown(outside(2) / view.zoom()), ink, 2, radius() * unit));
    }

    /// How many pixels of a border lie outside: a low box needs its inside for its text.
    private double outside(double px) {
        return box.height() * view.zoom() < Pixels.ROOMY ? px - 1 : 0;
    }

    /// A dashed border at the edge of the whole box.
    public void dashedFrame(Ink ink, double px) {
        double inset = (px / 2 - outside(px)) / view.zoom();
        double right = box.right() - inset;
        double bottom = box.bottom() - inset;
        double left = box.x() + inset;
        double top = box.y() + inset;
        shapes.add(dashed(left, top, right, top, ink, px));
        shapes.add(dashed(left, bottom, right, bottom, ink, px));
        shapes.add(dashed(left, top, left, bottom, ink, px));
        shapes.add(dashed(right, top, right, bottom, ink, px));
    }

    private static Shape dashed(double x1, double y1, double x2, double y2, Ink ink, double px) {
        return new Shape.Line(x1, y1, x2, y2, ink, px, DASH, 0);
    }

    /// Ground and border of the whole box.
    public void ground(Ink ground, Ink border) {
        ground(ground);
        border(border);
    }

    public void ground(Ink ground) {
        shapes.add(new Shape.Fill(box, ground, radius() * unit));
    }

    /// Fills the top of the box from its left edge. Only the upper corners are round.
    public void header(double width, double height, Ink ink) {
        pill(0, 0, width, height, radius(), ink);
        if (radius() > 0 && height < height()) {
            fill(0, height - radius(), width, radius(), ink);
        }
    }

    public void border(Ink border) {
        shapes.add(new Shape.Frame(box, border, 1, radius() * unit));
    }

    /// From afar, boxes are many and square corners are quicker to paint.
    public double radius() {
        return view.isFull() ? RADIUS : view.zoom() >= LEAST_ROUND ? SMALL_RADIUS : 0;
    }

    public void brackets(Ink ink, double arm, double px) {
        shapes.add(new Shape.Brackets(box, ink, arm * unit, px));
    }

    /// A horizontal line of one pixel.
    public void rule(double x1, double x2, double y, Ink ink) {
        shapes.add(Shape.Line.solid(x(x1), y(y), x(x2), y(y), ink, 1));
    }

    /// A vertical line of one pixel.
    public void upright(double x, double y1, double y2, Ink ink) {
        shapes.add(Shape.Line.solid(x(x), y(y1), x(x), y(y2), ink, 1));
    }

    public void icon(double x, double y, double size, Icon icon, Ink ink) {
        shapes.add(new Shape.Glyph(x(x), y(y), size * unit, icon, ink));
    }

    /// Text from x on, cut where it would pass a limit.
    ///
    /// @param right the limit; nothing is drawn when only some letters fit, because they say nothing
    /// @return where it ends
    public double text(double x, double baseline, String text, Font font, Ink ink, double right) {
        Font sized = sized(font);
        String fitting = fit(text, sized, right - x);
        if (fitting.isEmpty()) {
            return x;
        }
        write(x, baseline, fitting, sized, ink, Anchor.START);
        return x + measure.width(fitting, sized);
    }

    /// Text from x on, or nothing when it would pass a limit.
    ///
    /// @return where it ends; x when it is not drawn
    public double whole(double x, double baseline, String text, Font font, Ink ink, double right) {
        String clean = oneLine(text);
        return clean.isEmpty() || x + measure.width(clean, sized(font)) > right ? x : text(x, baseline, clean, font, ink, right + 1);
    }

    /// As many of some parts as fit whole, the first ones first, with a dot between them.
    ///
    /// @return where they end; x when there are none
    public double parts(double x, double baseline, List<String> parts, Font font, Ink ink, double right) {
        for (int count = parts.size(); count > 0; count--) {
            String text = String.join(" · ", parts.subList(0, count));
            if (x + textWidth(text, font) <= right) {
                return whole(x, baseline, text, font, ink, right);
            }
        }
        return x;
    }

    /// Text up to x, or nothing when it would begin before a limit.
    ///
    /// @return where it begins; x when it is not drawn
    public double textEnd(double x, double baseline, String text, Font font, Ink ink, double left) {
        Font sized = sized(font);
        String clean = oneLine(text);
        double start = x - measure.width(clean, sized);
        if (start < left || clean.isEmpty()) {
            return x;
        }
        write(x, baseline, clean, sized, ink, Anchor.END);
        return start;
    }

    public void textMiddle(double x, double baseline, String text, Font font, Ink ink) {
        write(x, baseline, oneLine(text), sized(font), ink, Anchor.MIDDLE);
    }

    private void write(double x, double baseline, String text, Font font, Ink ink, Anchor anchor) {
        shapes.add(new Shape.Text(x(x), y(baseline), text, font.withSize(font.size() * unit), ink, anchor));
    }

    private double x(double x) {
        return box.x() + x * unit;
    }

    private double y(double y) {
        return box.y() + y * unit;
    }

    public double textWidth(String text, Font font) {
        return measure.width(oneLine(text), sized(font));
    }

    /// A filled square (or oblong) with a sign in it.
    public void block(double x, double y, double width, double height, Ink ground, String sign, double size, Ink ink) {
        pill(x, y, width, height, radius() / 2, ground);
        sign(x, y, width, height, sign, size, ink);
    }

    /// An outlined square (or oblong) with a sign in it.
    public void outlined(double x, double y, double width, double height, Ink line, String sign, double size, Ink ink) {
        shapes.add(new Shape.Frame(at(x, y, width, height), line, 1, radius() / 2 * unit));
        sign(x, y, width, height, sign, size, ink);
    }

    private void sign(double x, double y, double width, double height, String sign, double size, Ink ink) {
        textMiddle(x + width / 2, y + height / 2 + view.text(size) * 0.36, sign, Font.text(size, Weight.BOLD), ink);
    }

    private Font sized(Font font) {
        return font.withSize(view.text(font.size()));
    }

    /// Cut with an ellipsis at its end.
    private String fit(String text, Font font, double width) {
        String clean = oneLine(text);
        if (measure.width(clean, font) <= width) {
            return clean;
        }
        int low = 0;
        int high = clean.length();
        while (low < high) {
            int middle = (low + high + 1) / 2;
            if (measure.width(clean.substring(0, middle) + ELLIPSIS, font) <= width) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        int cut = low > 0 && Character.isHighSurrogate(clean.charAt(low - 1)) ? low - 1 : low;
        return cut < LEAST_LETTERS ? "" : clean.substring(0, cut).stripTrailing() + ELLIPSIS;
    }

    /// Control characters, line ends among them, would break the drawing.
    private static String oneLine(String text) {
        int plain = 0;
        while (plain < text.length() && !Character.isISOControl(text.charAt(plain))) {
            plain++;
        }
        return plain == text.length() ? text : text.codePoints().map(point -> Character.isISOControl(point) ? '␣' : point)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString();
    }

    private Rect at(double x, double y, double width, double height) {
        // to and from its units, a size would change in the last digit
        return x == 0 && y == 0 && width == width() && height == height() ? box : new Rect(x(x), y(y), width * unit, height * unit);
    }
}
