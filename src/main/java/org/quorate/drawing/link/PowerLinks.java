package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.FeedLetter;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.Statement;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.PowerSupply;

/// Connects each power supply of a host or storage to its PDU. Within a rack, the lines run through its [Gutter].
final class PowerLinks {

    private final Scene scene;
    private final Directory directory;
    private final View view;
    private final ZoomedArrangement seen;
    private final Map<BoxId, Optional<Gutter>> gutters = new HashMap<>();

    PowerLinks(Scene scene, Directory directory, View view) {
        this.scene = scene;
        this.directory = directory;
        this.view = view;
        seen = scene.seen(view);
    }

    static BoxId id(Placed card, int supply) {
        return card.id().part("power " + (supply + 1));
    }

    /// @param isWanted selects cards and PDUs, of which one is enough for a line
    Stream<Link> of(Predicate<BoxId> isWanted) {
        List<Link> links = new ArrayList<>();
        for (Placed box : scene.arrangement().boxes()) {
            boolean isCard = box.kind() == Kind.HOST || box.kind() == Kind.STORAGE;
            Equipment equipment = isCard ? scene.topology().find(box.id().element(), Equipment.class).orElse(null) : null;
            for (int number = 0; equipment != null && number < equipment.supplies().size(); number++) {
                Optional<BoxId> source = equipment.supplies().get(number).source().flatMap(scene.arrangement()::show).map(Placed::id);
                if (source.isPresent() && (isWanted.test(box.id()) || isWanted.test(source.get()))) {
                    link(box.id(), equipment, number).ifPresent(links::add);
                }
            }
        }
        return links.stream();
    }

    private Optional<Link> link(BoxId box, Equipment equipment, int number) {
        PowerSupply supply = equipment.supplies().get(number);
        Placed card = seen.find(box).filter(found -> found.id().equals(box)).orElse(null);
        Placed source = supply.source().flatMap(seen::show).orElse(null);
        if (card == null || source == null) {
            return Optional.empty();
        }
        BoxId pdu = BoxId.of(supply.source().orElseThrow());
        List<Point> route = gutter(card).flatMap(gutter -> gutter.route(pdu, source, card.bounds(), number, equipment.supplies().size()))
                .orElseGet(() -> new Routes(seen).beside(source, card, number));
        LinkKind kind = FeedLetter.of(directory.feed(supply.source())).isFilled() ? LinkKind.POWER_A : LinkKind.POWER_B;
        Statement states =
                equipment instanceof Host ? new Statement.Supply(equipment.id(), number) : new Statement.Consequence(Optional.empty());
        return Optional.of(new Link(id(card, number), kind, "power supply " + (number + 1) + " of " + equipment.name(),
                Set.of(card.id(), source.id()), states, route, Link.End.NONE, Link.End.NONE, supply.outlet().orElse("")));
    }

    private Optional<Gutter> gutter(Placed card) {
        return gutters.computeIfAbsent(card.parent(),
                place -> seen.find(place).filter(parent -> parent.kind() == Kind.RACK).map(rack -> new Gutter(scene, view, rack)));
    }
}
