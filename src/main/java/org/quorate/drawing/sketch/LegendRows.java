package org.quorate.drawing.sketch;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Rect;

/// Arranges the entries of a legend in as many rows as a width requires.
public final class LegendRows {

    private static final double ROW = 24;
    private static final double MARGIN = 8;

    private final Sketch sketch = new Sketch();
    private final double width;
    private double x = MARGIN;
    private double y = MARGIN + ROW / 2;

    /// Draws the sample of an entry.
    public interface Sample {

        void draw(Sketch sketch, double left, double middle);
    }

    /// @param title empty: none
    public LegendRows(double width, String title) {
        this.width = width;
        if (!title.isEmpty()) {
            sketch.text(x, y + 4, title, Sketch.NAME, Token.INK, width);
            y += ROW;
        }
    }

    /// Returns the height of a legend with a number of rows.
    public static double height(int rows) {
        return rows * ROW + 2 * MARGIN;
    }

    public void entry(String text, double sampleWidth, Sample sample) {
        if (x > MARGIN && x + sampleWidth + MARGIN + Sketch.width(text, Sketch.TEXT) > width) {
            x = MARGIN;
            y += ROW;
        }
        sample.draw(sketch, x, y);
        x = Math.ceil(sketch.text(x + sampleWidth + MARGIN, y + 4, text, Sketch.TEXT, Token.MUTED, width + 1)) + 3 * MARGIN;
    }

    public void entry(String text, Icon icon, Token ink) {
        entry(text, 14, (_, left, middle) -> sketch.icon(left, middle - 7, 14, icon, ink));
    }

    /// Returns the legend, at the origin.
    public Group group() {
        return sketch.group("legend", "Legend", Group.Layer.MARKS, new Rect(0, 0, width, y + ROW / 2 + MARGIN));
    }

    /// Returns a list with a legend below it.
    public static DisplayList below(DisplayList list, Group legend) {
        Rect bounds = list.bounds();
        Group moved = new Group(legend.id(), legend.name(), legend.layer(), legend.bounds().moved(bounds.x(), bounds.bottom()),
                legend.shapes().stream().map(shape -> shape.placed(bounds.x(), bounds.bottom(), 1)).toList());
        List<Group> groups = Stream.concat(list.groups().stream(), Stream.of(moved)).toList();
        return new DisplayList(list.view(), bounds.union(moved.bounds()), groups);
    }
}
