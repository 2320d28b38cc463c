package org.quorate.export;

import java.util.ArrayList;
import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.layout.Rect;
import org.quorate.model.Design;

/// Draws a view as a 16:9 slide of 1920 by 1080 pixels, on which no text of the diagram is smaller than 15 pixels.
///
/// @param caption the heading; empty: the design's name
/// @param moves   what has moved where, for the foot
/// @param detail  a line for the foot, such as the time of a what-if step
public record SlidePicture(ViewPicture view, String caption, String moves, String detail, boolean frames) implements ViewPicture {

    /// The slide is drawn at 1280 by 720 and enlarged, so that its lines are thicker too.
    private static final double SCALE = 1.5;
    private static final double LEAST_TEXT = 10;
    /// The painter adds a margin of 16 on each side.
    private static final Rect PAGE = new Rect(16, 16, 1248, 688);
    private static final Font HEADING = Font.text(22, Font.Weight.SEMI_BOLD);
    private static final Font LONG_HEADING = Font.text(15, Font.Weight.SEMI_BOLD);
    private static final Font MOVES = Font.text(17, Font.Weight.SEMI_BOLD);
    private static final int MOST_LINES = 3;
    private static final double LINE_SPACING = 1.25;
    private static final double FOOT = 18;
    private static final double GAP = 4;

    /// Returns options that draw the view of other options as a slide.
    public static ExportOptions options(ExportOptions plain, String caption, String detail, boolean frames) {
        return options(plain, caption, "", detail, frames);
    }

    /// The same for a step of what-if.
    public static ExportOptions options(ExportOptions plain, String caption, String moves, String detail, boolean frames) {
        SlidePicture slide = new SlidePicture(plain.look().view(), caption, moves, detail, frames);
        return plain.withLook(plain.look().withScale(SCALE).withView(slide));
    }

    /// @throws IllegalArgumentException if even the most folded form is unreadable; the message says what to do
    @Override
    public Drawn draw(Design design, Facts facts, ExportOptions options) {
        String title = caption.isBlank() ? design.title() : caption;
        Sketch sketch = new Sketch();
        double top = heading(title, sketch) + GAP;
        Rect room = new Rect(PAGE.x(), top, PAGE.width(), moves(sketch) - top);
        FittedPicture fitted = fit(design, facts, options, new PictureArea(room, LEAST_TEXT, frames));
        if (!fitted.isReadable()) {
            throw new IllegalArgumentException("This view does not fit a slide. Even when it is folded, its names would be missing or "
                    + "smaller than %.0f pixels. Select a part of the design, or export an ordinary picture."
                            .formatted(LEAST_TEXT * SCALE));
        }
        List<String> notes = new ArrayList<>(List.of(caption.isBlank() ? "" : design.title() + ".", fitted.omitted(), detail));
        notes.removeIf(String::isBlank);
        sketch.text(PAGE.x(), PAGE.bottom(), String.join(" ", notes), Sketch.TEXT, Token.MUTED, PAGE.right());
        List<Group> groups = new ArrayList<>(fitted.groups().stream().map(SlidePicture::withoutChevrons).toList());
        groups.add(sketch.group("slide", title, Group.Layer.MARKS, PAGE));
        return new Drawn(new DisplayList(View.at(1), PAGE, groups), "Slide: " + title);
    }

    @Override
    public FittedPicture fit(Design design, Facts facts, ExportOptions options, PictureArea area) {
        return view.fit(design, facts, options, area);
    }

    /// Writes the moves above the last line, and returns where the foot begins.
    private double moves(Sketch sketch) {
        double y = PAGE.bottom() - FOOT;
        for (String line : moves.isEmpty() ? List.<String>of() : Sketch.wrapped(moves, MOVES, PAGE.width()).reversed()) {
            sketch.text(PAGE.x(), y - GAP, line, MOVES, Token.RECOVER, PAGE.right());
            y -= MOVES.size() * LINE_SPACING;
        }
        return moves.isEmpty() ? y : y - GAP;
    }

    /// Nothing can be collapsed on a slide.
    private static Group withoutChevrons(Group group) {
        List<Shape> shapes = new ArrayList<>(group.shapes());
        shapes.removeIf(shape -> shape instanceof Shape.Glyph glyph && (glyph.icon() == Icon.UNFOLDED || glyph.icon() == Icon.FOLDED));
        return new Group(group.id(), group.name(), group.layer(), group.bounds(), shapes);
    }

    /// Returns where the heading ends.
    private static double heading(String title, Sketch sketch) {
        Font font = Sketch.wrapped(title, HEADING, PAGE.width()).size() < MOST_LINES ? HEADING : LONG_HEADING;
        List<String> lines = new ArrayList<>(Sketch.wrapped(title, font, PAGE.width()));
        while (lines.size() > MOST_LINES) {
            String last = lines.removeLast();
            lines.add(lines.removeLast() + " " + last);
        }
        double y = PAGE.y();
        for (String line : lines) {
            sketch.text(PAGE.x(), y + font.size() * 0.8, line, font, Token.INK, PAGE.right());
            y += font.size() * LINE_SPACING;
        }
        return y;
    }
}
