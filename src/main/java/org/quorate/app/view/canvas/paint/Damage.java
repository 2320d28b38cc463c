package org.quorate.app.view.canvas.paint;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;

/// The part of the screen in which two pictures differ. Most edits change a few shapes, and most checks none.
///
/// @param area in screen pixels
record Damage(Viewport viewport, Rect area) {

    /// in screen pixels: how far the width of a line, rounding and smoothing reach beyond a shape
    private static final double FRINGE = 6;
    /// no letter is wider or higher, as a share of the size of its font
    private static final double LARGEST_LETTER = 1.5;

    private record Key(BoxId id, Group.Layer layer) {
    }

    /// @param before in the order of painting, as `now`
    /// @return empty: they look the same
    static Optional<Damage> between(List<Group> before, List<Group> now, Viewport viewport) {
        Rect screen = new Rect(0, 0, viewport.width(), viewport.height());
        Map<Key, List<Shape>> old = shapes(before);
        Map<Key, List<Shape>> fresh = shapes(now);
        if (!shared(old, fresh).equals(shared(fresh, old))) {
            return Optional.of(new Damage(viewport, screen));
        }
        List<Shape> changed = new ArrayList<>();
        fresh.forEach((key, shapes) -> addDiffering(old.getOrDefault(key, List.of()), shapes, changed));
        old.keySet().removeAll(fresh.keySet());
        old.values().forEach(changed::addAll);
        return changed.stream().map(shape -> reach(shape, viewport)).filter(screen::overlaps).reduce(Rect::union)
                .map(area -> new Damage(viewport, area));
    }

    private static Map<Key, List<Shape>> shapes(List<Group> groups) {
        Map<Key, List<Shape>> shapes = new LinkedHashMap<>();
        groups.forEach(group -> shapes.merge(new Key(group.id(), group.layer()), group.shapes(),
                (first, more) -> Stream.concat(first.stream(), more.stream()).toList()));
        return shapes;
    }

    /// What both have, in the order of the first.
    private static List<Key> shared(Map<Key, List<Shape>> first, Map<Key, List<Shape>> second) {
        return first.keySet().stream().filter(second::containsKey).toList();
    }

    /// All but what both begin and end with.
    private static void addDiffering(List<Shape> one, List<Shape> other, List<Shape> changed) {
        int shorter = Math.min(one.size(), other.size());
        int head = 0;
        while (head < shorter && one.get(head).equals(other.get(head))) {
            head++;
        }
        int tail = 0;
        while (head + tail < shorter && one.get(one.size() - 1 - tail).equals(other.get(other.size() - 1 - tail))) {
            tail++;
        }
        changed.addAll(one.subList(head, one.size() - tail));
        changed.addAll(other.subList(head, other.size() - tail));
    }

    /// Those that may paint something here.
    List<Shape> among(List<Shape> shapes) {
        List<Shape> here = new ArrayList<>(shapes);
        here.removeIf(shape -> !reach(shape, viewport).overlaps(area));
        return here;
    }

    private static Rect reach(Shape shape, Viewport viewport) {
        return viewport.screen(switch (shape) {
            case Shape.Fill fill -> fill.rect();
            case Shape.Frame frame -> frame.rect();
            case Shape.Brackets brackets -> brackets.rect();
            case Shape.Line line -> point(line.x1(), line.y1()).union(point(line.x2(), line.y2()));
            case Shape.Text text -> reach(text);
            case Shape.Glyph glyph -> new Rect(glyph.x(), glyph.y(), glyph.size(), glyph.size());
            case Shape.Card card -> card.rect();
            case Shape.Polyline line ->
                    line.points().stream().map(each -> point(each.x(), each.y())).reduce(Rect::union).orElseThrow().grown(line.width());
            case Shape.Polygon polygon ->
                    polygon.points().stream().map(each -> point(each.x(), each.y())).reduce(Rect::union).orElseThrow();
        }).grown(FRINGE);
    }

    private static Rect reach(Shape.Text text) {
        double letter = text.font().size() * LARGEST_LETTER;
        double width = letter * text.text().length();
        double left = switch (text.anchor()) {
            case START -> text.x();
            case MIDDLE -> text.x() - width / 2;
            case END -> text.x() - width;
        };
        return new Rect(left, text.baseline() - letter, width, 1.5 * letter);
    }

    private static Rect point(double x, double y) {
        return new Rect(x, y, 0, 0);
    }
}
