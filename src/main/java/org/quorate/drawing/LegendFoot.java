package org.quorate.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Shape.Anchor;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.simulate.StartState;

/// Puts a legend under a drawing, as a part of it: a picture that is passed on explains itself.
public final class LegendFoot {

    private static final double ABOVE = 20;
    private static final double ROW = 26;
    private static final double BESIDE = 8;
    private static final double BETWEEN = 24;
    /// what a small drawing is widened to, so that its legend is no column
    private static final double LEAST_WIDTH = 560;
    private static final double BASELINE = 13;
    private static final Font TITLE = Font.text(13, Weight.SEMI_BOLD);
    private static final Font TEXT = Font.text(12, Weight.REGULAR);
    private static final TextMeasure FONTS = new BundledFonts();

    /// from the legend's units to the drawing's
    private final double unit;
    private final Rect area;
    private final List<Shape> shapes = new ArrayList<>();
    private double x;
    private double y;
    /// a long name takes more room than the drawing has
    private double right;

    private LegendFoot(DisplayList list) {
        unit = 1 / list.view().zoom();
        area = new Rect(list.bounds().x(), list.bounds().bottom(), Math.max(list.bounds().width(), LEAST_WIDTH * unit), 0);
        right = area.right();
        x = area.x();
        y = area.y() + ABOVE * unit;
    }

    /// @param scene  that is drawn, whose design is named: nobody is to take the picture for one of the cluster as it stands
    /// @return the drawing with the legend, which is written as large as at 100 % whatever the drawing's zoom
    public static DisplayList under(DisplayList list, Scene scene, Legend legend) {
        return under(list, scene.design().title().isBlank() ? "Design" : scene.design().title(), scene, legend);
    }

    /// The same without the design's title, for a slide, which has it already.
    public static DisplayList untitled(DisplayList list, Scene scene, Legend legend) {
        return under(list, "", scene, legend);
    }

    private static DisplayList under(DisplayList list, String title, Scene scene, Legend legend) {
        Design design = scene.design();
        LegendFoot foot = new LegendFoot(list);
        String revision = design.info().revision();
        foot.heading(title, (revision.isBlank() ? "" : "revision " + revision + ", ")
                + Optional.of(StartState.of(scene.facts())).filter(StartState::isImported).map(state -> "state: " + state.caption())
                        .orElse(design.topology().cluster().importedCib()
                                ? "as designed, with all nodes up; the running cluster may differ" : "as designed"));
        foot.write(legend);
        Rect bounds = new Rect(foot.area.x(), foot.area.y(), foot.right - foot.area.x(), foot.y - foot.area.y());
        List<Group> groups = new ArrayList<>(list.groups());
        groups.add(new Group(BoxId.ROOT.part("legend"), "legend", Group.Layer.LABELS, bounds, foot.shapes));
        return new DisplayList(list.view(), list.bounds().union(bounds), groups);
    }

    private void heading(String title, String remark) {
        if (!title.isEmpty()) {
            text(title, TITLE, Token.INK);
            x += BESIDE * unit;
        }
        if (!remark.isEmpty()) {
            if (x > area.x() && x + FONTS.width(remark, TEXT) * unit > area.right()) {
                nextRow();
            }
            text(remark, TEXT, Token.MUTED);
        }
        nextRow();
    }

    private void write(Legend legend) {
        // the general one needs no heading of its own
        if (!legend.remark().isEmpty()) {
            heading(legend.title(), legend.remark());
        }
        for (Legend.Entry entry : legend.entries()) {
            double width = (Legend.WIDTH + BESIDE + FONTS.width(entry.text(), TEXT)) * unit;
            if (x > area.x() && x + width > area.right()) {
                nextRow();
            }
            entry.sample().forEach(shape -> shapes.add(shape.placed(x, y, unit)));
            x += (Legend.WIDTH + BESIDE) * unit;
            text(entry.text(), TEXT, Token.INK);
            x += BETWEEN * unit;
        }
        nextRow();
    }

    private void nextRow() {
        x = area.x();
        y += ROW * unit;
    }

    private void text(String text, Font font, Ink ink) {
        shapes.add(new Shape.Text(x, y + BASELINE * unit, text, font.withSize(font.size() * unit), ink, Anchor.START));
        x += FONTS.width(text, font) * unit;
        right = Math.max(right, x);
    }
}
