package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;

/// Writes the reasons of cut paths into the free space that is nearest to each cut.
final class ReasonCards {

    /// The consequences panel lists further reasons.
    private static final int MOST_CARDS = 3;

    /// Lengths in pixels.
    private static final double WIDTH = 220;
    private static final double INDENT = 26;
    private static final double GAP = 8;
    private static final double STEP = 20;

    /// How many steps from its cut a card can be.
    private static final int REACH = 32;

    private final View view;
    private final TextMeasure measure;
    private final Font font;
    private final Rect drawing;
    private final List<Rect> taken;

    ReasonCards(View view, TextMeasure measure, Rect drawing, List<Rect> obstacles) {
        this.view = view;
        this.measure = measure;
        this.drawing = drawing;
        font = Font.text(view.text(11), Font.Weight.MEDIUM);
        taken = new ArrayList<>(obstacles);
    }

    List<Group> draw(Map<Point, String> cuts) {
        Map<String, Group> cards = new LinkedHashMap<>();
        cuts.forEach((cut, reason) -> {
            if (!reason.isEmpty() && cards.size() < MOST_CARDS && !cards.containsKey(reason)) {
                cards.put(reason, card(BoxId.ROOT.part("reason " + cards.size()), reason, cut));
            }
        });
        return List.copyOf(cards.values());
    }

    private Group card(BoxId id, String reason, Point cut) {
        List<String> lines = wrapped(reason);
        double pitch = font.size() * 1.35;
        Rect bounds = freePlace(cut, WIDTH * view.unit(), (lines.size() * pitch + 10) * view.unit());
        taken.add(bounds);
        Pen pen = new Pen(view, measure, bounds);
        pen.ground(Token.ERROR_SOFT, Token.ERROR);
        pen.icon(6, 6, 14, Icon.FAILED, Token.ERROR);
        for (int i = 0; i < lines.size(); i++) {
            pen.text(INDENT, (i + 1) * pitch + 2, lines.get(i), font, Token.INK, WIDTH - 2);
        }
        return new Group(id, reason, Group.Layer.MARKS, bounds, pen.shapes());
    }

    private List<String> wrapped(String text) {
        List<String> lines = new ArrayList<>();
        for (String word : text.split(" ", -1)) {
            boolean fits = !lines.isEmpty() && measure.width(lines.getLast() + " " + word, font) <= WIDTH - INDENT - GAP;
            lines.add(fits ? lines.removeLast() + " " + word : word);
        }
        return lines;
    }

    /// Without free space nearby, the card goes below the drawing.
    private Rect freePlace(Point cut, double width, double height) {
        double gap = GAP * view.unit();
        List<Rect> places = new ArrayList<>();
        for (int row = -REACH; row <= REACH; row++) {
            for (int column = -REACH; column <= REACH; column++) {
                double x = Math.max(drawing.x(), Math.min(cut.x() - width / 2 + column * STEP * view.unit(), drawing.right() - width));
                places.add(new Rect(x, Math.max(drawing.y(), cut.y() + row * STEP * view.unit()), width, height));
            }
        }
        double below = taken.stream().mapToDouble(Rect::bottom).reduce(drawing.bottom(), Math::max) + gap;
        return places.stream().sorted(Comparator.comparingDouble(place -> PathLook.distance(place, cut)))
                .filter(place -> taken.stream().noneMatch(place.grown(gap)::overlaps)).findFirst()
                .orElseGet(() -> new Rect(drawing.x(), below, width, height));
    }
}
