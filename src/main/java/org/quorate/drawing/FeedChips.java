package org.quorate.drawing;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Equipment;
import org.quorate.model.PowerFeed;

/// Shows the feed of each power supply that has no line in the Power overlay, unless its box shows the supplies itself.
record FeedChips(Scene scene, Directory directory, TextMeasure measure) {

    private static final double WIDTH = 16;
    private static final double HEIGHT = 15;

    Stream<Group> draw(View view, List<Link> drawn) {
        Set<BoxId> wired = drawn.stream().map(Link::id).collect(Collectors.toSet());
        boolean hostsShowSupplies = view.level() != Level.NAMES;
        return scene.arrangement().boxes().stream()
                .filter(box -> box.kind() == Kind.STORAGE || box.kind() == Kind.HOST && !hostsShowSupplies)
                .flatMap(box -> scene.seen(view).find(box.id()).stream())
                .flatMap(box -> scene.topology().find(box.id().element(), Equipment.class).stream()
                        .flatMap(equipment -> IntStream.range(0, equipment.supplies().size())
                                .filter(number -> !wired.contains(PowerLinks.id(box, number)))
                                .mapToObj(number -> chip(box, number, equipment.supplies().size(),
                                        directory.feed(equipment.supplies().get(number).source()), view))));
    }

    /// At the right end of the lower edge.
    private Group chip(Placed box, int number, int count, Optional<PowerFeed> feed, View view) {
        double unit = view.unit();
        Rect place = new Rect(box.bounds().right() - (count - number) * (WIDTH + 3) * unit,
                box.bounds().bottom() - (box.kind() == Kind.HOST ? HEIGHT - 5 : 1) * unit, WIDTH * unit, HEIGHT * unit);
        Pen pen = new Pen(view, measure, place);
        if (feed.isPresent()) {
            pen.block(0, 0, WIDTH, HEIGHT, Directory.color(feed), Directory.letter(feed), 10.5, Token.HOST);
        } else {
            pen.fill(0, 0, WIDTH, HEIGHT, Token.HOST);
            pen.outlined(0, 0, WIDTH, HEIGHT, Token.HOST_LINE, "?", 10.5, Token.MUTED);
        }
        return new Group(box.id().part("feed " + (number + 1)),
                "power supply %d: %s".formatted(number + 1, feed.map(PowerFeed::name).orElse("source unknown")), Group.Layer.LABELS, place,
                pen.shapes());
    }
}
