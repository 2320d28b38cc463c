package org.quorate.drawing;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.drawing.look.NameTags;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Palette;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.layout.Rect;

/// What a reader would stumble over in a drawing: texts that are too small, lie over each other, are cut, have a line through them,
/// or touch a frame as thick as high contrast draws it.
/// A box that covers a text wholly hides it, and that is no fault.
public final class Legibility {

    /// @param clearance where no frame may be
    private record Written(String text, Rect area, Rect clearance) {

        /// Beside its letters a pixel stays free; only some of them reach below the line.
        static Written of(String text, Rect area) {
            double height = area.height() * (text.matches(".*[gjpqy_].*") ? 0.93 : 0.72) / 0.88;
            return new Written(text, area, new Rect(area.x() - 1.3, area.y(), area.width() + 2.6, height));
        }

        boolean touches(Rect edge) {
            return shared(clearance, edge, 0.3);
        }
    }

    private final DisplayList list;
    private final TextMeasure measure;
    private final Set<String> faults = new LinkedHashSet<>();
    private final List<Written> texts = new ArrayList<>();
    private final List<Rect> lines = new ArrayList<>();
    private final List<Rect> edges = new ArrayList<>();

    private Legibility(DisplayList list, TextMeasure measure) {
        this.list = list;
        this.measure = measure;
    }

    public static Set<String> faults(DisplayList list, TextMeasure measure) {
        return painted(list, measure).faults;
    }

    /// Returns the texts that no box hides.
    public static Set<String> visibleTexts(DisplayList list, TextMeasure measure) {
        return painted(list, measure).texts.stream().map(Written::text).collect(Collectors.toSet());
    }

    private static Legibility painted(DisplayList list, TextMeasure measure) {
        Legibility legibility = new Legibility(list, measure);
        // The name tag of a selected object lies over the picture, as a tooltip does.
        list.groups().stream().filter(group -> !group.id().part().equals(NameTags.PART)).forEach(group -> {
            group.shapes().forEach(legibility::paint);
            legibility.frame(group);
        });
        return legibility;
    }

    /// on the screen
    private Rect screen(Rect world) {
        double zoom = list.view().zoom();
        return new Rect(world.x() * zoom, world.y() * zoom, world.width() * zoom, world.height() * zoom);
    }

    private void paint(Shape shape) {
        switch (shape) {
            case Shape.Text text -> text(text);
            case Shape.Fill fill -> box(screen(fill.rect()));
            case Shape.Frame frame ->
                    edges(screen(frame.rect()), Palette.HIGH_CONTRAST.border(frame.rect(), frame.px(), list.view().zoom()))
                            .forEach(this::edge);
            case Shape.Line line -> {
                Rect thin = screen(new Rect(Math.min(line.x1(), line.x2()), Math.min(line.y1(), line.y2()), Math.abs(line.x1() - line.x2()),
                        Math.abs(line.y1() - line.y2()))).grown(line.px() / 2);
                lines.add(thin);
                line(thin, "line through");
            }
            case Shape.Brackets _, Shape.Glyph _, Shape.Polygon _, Shape.Card _, Shape.Polyline _ -> {
            }
        }
    }

    /// A frame that has room for a word has one, or a sign.
    private void frame(Group group) {
        boolean says = group.layer() != Group.Layer.ELEMENTS
                || group.shapes().stream()
                        .anyMatch(shape -> shape instanceof Shape.Text || shape instanceof Shape.Glyph || shape instanceof Shape.Line);
        // a frame around devices has them in it
        says |= group.id().part().startsWith("together");
        boolean marked = !says && list.groups().stream().anyMatch(mark -> mark.id().equals(group.id().part("findings")));
        if (!says && !marked) {
            group.shapes().stream().filter(Shape.Frame.class::isInstance).map(Shape.Frame.class::cast).map(frame -> screen(frame.rect()))
                    .filter(area -> area.width() >= 30 && area.height() >= 12).forEach(area -> fault("nothing in", group.name(), area));
        }
    }

    private static List<Rect> edges(Rect rect, double px) {
        return List.of(new Rect(rect.x(), rect.y(), rect.width(), px), new Rect(rect.x(), rect.bottom() - px, rect.width(), px),
                new Rect(rect.x(), rect.y(), px, rect.height()), new Rect(rect.right() - px, rect.y(), px, rect.height()));
    }

    private void edge(Rect edge) {
        edges.add(edge);
        texts.stream().filter(text -> text.touches(edge)).forEach(text -> fault("frame through", text.text, text.area));
    }

    private void text(Shape.Text text) {
        double width = measure.width(text.text(), text.font());
        double left = switch (text.anchor()) {
            case START -> text.x();
            case MIDDLE -> text.x() - width / 2;
            case END -> text.x() - width;
        };
        Rect area = screen(new Rect(left, text.baseline() - 0.72 * text.font().size(), width, 0.88 * text.font().size()));
        if (text.font().size() * list.view().zoom() < 9.99) {
            fault("small", text.text(), area);
        }
        if (text.text().endsWith("…")) {
            fault("shortened", text.text(), area);
        }
        texts.stream().filter(other -> shared(other.area, area, 0.8)).forEach(other -> fault("over " + other.text, text.text(), area));
        lines.stream().filter(line -> shared(line, area, 0.3)).forEach(_ -> fault("line under", text.text(), area));
        Written written = Written.of(text.text(), area);
        edges.stream().filter(written::touches).forEach(_ -> fault("touches a frame", text.text(), area));
        texts.add(written);
    }

    private void box(Rect box) {
        texts.removeIf(text -> {
            double across = Math.min(text.area.right(), box.right()) - Math.max(text.area.x(), box.x());
            double down = Math.min(text.area.bottom(), box.bottom()) - Math.max(text.area.y(), box.y());
            boolean hidden = across >= text.area.width() - 1.5 && down >= text.area.height() - 1.5;
            if (!hidden && across > 0.6 && down > 0.6) {
                fault("cut", text.text, text.area);
            }
            return hidden;
        });
        hide(lines, box);
        hide(edges, box);
    }

    private static void hide(List<Rect> lines, Rect box) {
        List<Rect> seen = lines.stream().flatMap(line -> outside(line, box)).toList();
        lines.clear();
        lines.addAll(seen);
    }

    /// What is still to be seen of a line when a box lies over it.
    private static Stream<Rect> outside(Rect line, Rect box) {
        boolean across = line.width() >= line.height();
        boolean over = across ? box.y() <= line.y() + 1 && box.bottom() >= line.bottom() - 1
                : box.x() <= line.x() + 1 && box.right() >= line.right() - 1;
        if (!over || !shared(line, box, 0)) {
            return Stream.of(line);
        }
        Rect before = across ? new Rect(line.x(), line.y(), box.x() - line.x(), line.height())
                : new Rect(line.x(), line.y(), line.width(), box.y() - line.y());
        Rect after = across ? new Rect(box.right(), line.y(), line.right() - box.right(), line.height())
                : new Rect(line.x(), box.bottom(), line.width(), line.bottom() - box.bottom());
        return Stream.of(before, after).filter(part -> part.width() > 0 && part.height() > 0);
    }

    private void line(Rect line, String what) {
        texts.stream().filter(text -> shared(text.area, line, 0.3)).forEach(text -> fault(what, text.text, text.area));
    }

    private static boolean shared(Rect one, Rect other, double least) {
        return Math.min(one.right(), other.right()) - Math.max(one.x(), other.x()) > least
                && Math.min(one.bottom(), other.bottom()) - Math.max(one.y(), other.y()) > least;
    }

    private void fault(String what, String text, Rect area) {
        faults.add(String.format(Locale.ROOT, "%.2f %s: %s at %.0f,%.0f", list.view().zoom(), what, text, area.x(), area.y()));
    }
}
