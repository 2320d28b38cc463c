package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.drawing.scene.Detail;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.FeedLetter;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Element;
import org.quorate.model.Equipment;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;

/// Shows the source of each power supply that has no line in the Power overlay, unless its box shows the supplies itself.
record FeedChips(Scene scene, Directory directory, TextMeasure measure) {

    private static final double WIDTH = 16;
    private static final double HEIGHT = 15;
    private static final double GAP = 3;
    private static final Font SOURCE = Font.text(10, Font.Weight.MEDIUM);

    Stream<Group> draw(View view, List<Link> drawn) {
        Set<BoxId> wired = drawn.stream().map(Link::id).collect(Collectors.toSet());
        boolean hostsShowSupplies = view.isFull() || scene.seen(view).detail().has(Detail.Extra.FEEDS);
        boolean hasRoom = view.zoom() >= Pixels.LEAST_ZOOM_FOR_CHIPS;
        List<Group> chips = new ArrayList<>();
        for (Placed box : scene.seen(view).boxes()) {
            if ((hasRoom && (box.kind() == Kind.STORAGE || box.kind() == Kind.SWITCH)) || (box.kind() == Kind.HOST && !hostsShowSupplies)) {
                List<PowerSupply> supplies =
                        scene.topology().find(box.id().element(), Equipment.class).map(Equipment::supplies).orElse(List.of());
                IntStream.range(0, supplies.size()).filter(number -> !wired.contains(PowerLinks.id(box, number)))
                        .mapToObj(number -> chip(box, number, supplies, view)).filter(chip -> !coversAnother(chip, box, view))
                        .forEach(chips::add);
            }
        }
        return chips.stream();
    }

    /// The list of networks can be directly below a storage in an overview.
    private boolean coversAnother(Group chip, Placed box, View view) {
        return box.kind() == Kind.STORAGE && scene.seen(view).in(chip.bounds()).stream().anyMatch(other -> other.kind() == Kind.NETWORK);
    }

    /// The chips of a switch are rows below it, which name the PDU and outlet. Others are at the right end of the lower edge.
    private Group chip(Placed box, int number, List<PowerSupply> supplies, View view) {
        PowerSupply supply = supplies.get(number);
        Optional<PowerFeed> feed = directory.feed(supply.source());
        Optional<String> source = scene.topology().find(supply.source(), Element.class).map(Element::name);
        boolean isRow = box.kind() == Kind.SWITCH && view.isFull();
        double unit = view.unit();
        Rect bounds = box.bounds();
        Rect place = isRow ? new Rect(bounds.x(), bounds.bottom() + 1 + number * (HEIGHT + 1), bounds.width(), HEIGHT)
                : new Rect(bounds.right() - (supplies.size() - number) * (WIDTH + GAP) * unit,
                        bounds.bottom() - (box.kind() == Kind.HOST ? HEIGHT - 5 : 1) * unit, WIDTH * unit, HEIGHT * unit);
        Pen pen = new Pen(view, measure, place);
        List<String> parts = isRow ? Stream.concat(source.stream(), supply.outlet().stream()).toList() : List.of();
        pen.fill(0, 0, Math.min(pen.width(), WIDTH + 2 * GAP + pen.textWidth(String.join(" · ", parts), SOURCE)), HEIGHT, Token.HOST);
        FeedLetter.of(feed).draw(0, 0, WIDTH, HEIGHT, pen);
        pen.parts(WIDTH + GAP, HEIGHT / 2 + view.text(10) * 0.36, parts, SOURCE, Token.INK, pen.width());
        return new Group(box.id().part("feed " + (number + 1)),
                "power supply %d: %s".formatted(number + 1, source.orElse("source unknown")), Group.Layer.LABELS, place, pen.shapes());
    }
}
