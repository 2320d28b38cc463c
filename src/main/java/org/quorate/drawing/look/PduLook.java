package org.quorate.drawing.look;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.FeedLetter;
import org.quorate.drawing.scene.NameSizes;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;

/// Power distribution units at the foot of a rack.
public final class PduLook implements Look {

    /// beside the name of a power distribution unit, in pixels
    private static final double LEAST_ROOM = 3.05;
    static final double LOWEST_NAMED = 8.6;

    private final Scene scene;
    private final Directory directory;
    private final Map<Integer, String> widest = new ConcurrentHashMap<>();

    public PduLook(Scene scene, Directory directory) {
        this.scene = scene;
        this.directory = directory;
    }

    @Override
    public void draw(Placed placed, Pen pen) {
        ElementId id = placed.id().element().orElseThrow();
        scene.topology().find(id, Pdu.class).ifPresent(pdu -> pdu(pdu, placed, pen));
    }

    /// Whether a bar is too low for a frame around its name.
    private static boolean isLine(Pen pen) {
        return !pen.view().isFull() && pen.height() < Pixels.LINE - 0.5;
    }

    /// The names in the same rack: all there look alike.
    private List<String> names(Placed placed) {
        return scene.arrangement().children(placed.parent()).stream().filter(other -> other.kind() == Box.Kind.PDU)
                .flatMap(other -> other.id().element().flatMap(scene.topology()::find).map(Element::name).stream()).toList();
    }

    /// The widest name with as many letters in any rack, so that racks which are alike look alike.
    private String widest(String name, Font font, Pen pen) {
        return widest.computeIfAbsent(name.length(), length -> scene.topology().all(Pdu.class).map(Pdu::name)
                .filter(other -> other.length() == length).max(Comparator.comparingDouble(other -> pen.textWidth(other, font)))
                .orElse(name));
    }

    /// What is left beside the widest of some names and its bar.
    private static double room(Stream<String> names, Font font, Pen pen) {
        return pen.right() - 3 - names.mapToDouble(name -> pen.textWidth(name, font)).max().orElse(0);
    }

    /// Without the words with which all begin: "…a1" of pdu-a1 and pdu-a2.
    private static UnaryOperator<String> shortening(List<String> names) {
        String first = names.isEmpty() ? "" : names.getFirst();
        int common = IntStream.range(1, first.length()).filter(end -> !Character.isLetterOrDigit(first.charAt(end - 1))
                && names.stream().allMatch(name -> name.length() > end && name.regionMatches(0, first, 0, end))).max().orElse(0);
        return name -> common == 0 || !name.regionMatches(0, first, 0, common) ? name : "…" + name.substring(common);
    }

    private void pdu(Pdu pdu, Placed placed, Pen pen) {
        Optional<PowerFeed> feed = directory.feed(pdu.feed());
        Token color = feed.isEmpty() ? Token.HOST_LINE : Token.POWER;
        if (isLine(pen)) {
            pen.fill(0, 0, pen.width(), pen.height(), feed.isEmpty() ? Token.MUTED : color);
            if (pen.height() >= LOWEST_NAMED) {
                double baseline = pen.height() / 2 + 3;
                double end = pen.whole(4, baseline, pdu.name(), NameSizes.NAME, Token.ON_FILL, pen.right() - 3);
                String letter = feed.isEmpty() ? "" : FeedLetter.of(feed).text();
                pen.textEnd(pen.right() - 5, baseline, letter, NameSizes.NAME, Token.ON_FILL, end + 4);
            }
            return;
        }
        pen.ground(Token.SERVICE, pen.view().isFull() ? Token.SERVICE_LINE : color);
        if (pen.view().isFull()) {
            full(pdu, feed, color, pen.right() - CardPorts.room(placed) - 6, pen);
            return;
        }
        Font font = Font.text(10, Weight.MEDIUM);
        List<String> names = names(placed);
        UnaryOperator<String> written = room(names.stream().map(name -> widest(name, font, pen)), font, pen) < LEAST_ROOM
                ? shortening(names) : UnaryOperator.identity();
        double room = room(names.stream().map(written), font, pen);
        if (room < LEAST_ROOM) {
            pen.fill(1, 1, pen.width() - 2, pen.height() - 2, color);
            if (pen.right() >= 10) {
                pen.textMiddle(pen.right() / 2, pen.height() / 2 + 3.8, FeedLetter.of(feed).text(), Font.text(10.5, Weight.BOLD), Token.HOST);
            }
        } else if (room < 20) {
            double bar = room < 6 ? 2 : 3;
            pen.bar(bar, color);
            pen.text(Math.min(6, (bar + 1 + room) / 2), pen.height() / 2 + 3.7, written.apply(pdu.name()), font, Token.INK, pen.right());
        } else {
            FeedLetter.of(feed).draw(0, 0, 16, pen.height(), pen);
            pen.text(20, pen.height() / 2 + 3.7, written.apply(pdu.name()), font, Token.INK, pen.right() - 2);
        }
    }

    private static void full(Pdu pdu, Optional<PowerFeed> feed, Token color, double right, Pen pen) {
        FeedLetter.of(feed).draw(5, 4, 18, pen.height() - 8, pen);
        double left = 30;
        if (feed.filter(PowerFeed::ups).isPresent()) {
            pen.icon(left - 2, 6, 12, Icon.PLUG, color);
            left += 14;
        }
        double x = pen.text(left, 16, pdu.name(), Font.text(10.5, Weight.SEMI_BOLD), Token.INK, right);
        List<String> supply = new ArrayList<>(List.of(feed.map(_ -> "feed " + FeedLetter.of(feed).text()).orElse("feed unknown")));
        pdu.amperes().ifPresent(amperes -> supply.add(amperes + " A"));
        pen.parts(x + 8, 16, supply, Font.text(10.5, Weight.REGULAR), Token.MUTED, right);
    }
}
