package org.quorate.drawing;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.Prospect;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.state.Standings;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;

/// Selects the objects that keep their colours under an overlay or in a what-if. All others are dimmed but stay readable.
///
/// @param boxes  empty: everything
/// @param cabled the cards and switches whose lines keep their colours
record Emphasis(Optional<Set<BoxId>> boxes, Set<BoxId> cabled) {
    static final Emphasis ALL = new Emphasis(Optional.empty(), Set.of());
    private static final double SHARE = 0.35;
    private static final double TEXT_SHARE = 0.68;

    static Emphasis of(Set<BoxId> boxes) {
        return new Emphasis(Optional.of(boxes), boxes);
    }

    /// Emphasises what a what-if has changed or would change, with its contents and the boxes around it.
    static Emphasis of(Prospect prospect, Arrangement arrangement) {
        if (!prospect.reservesRow() || prospect.now().states().isEmpty()) {
            return ALL;
        }
        Set<BoxId> changed = new HashSet<>();
        for (Standings step : Stream.concat(Stream.of(prospect.now()), prospect.then().stream()).toList()) {
            changed.addAll(step.states().keySet());
            changed.addAll(step.arrivals().keySet());
        }
        Set<BoxId> lit = new HashSet<>();
        for (BoxId id : changed) {
            Optional<Placed> box = arrangement.find(id);
            box.filter(vm -> vm.kind() == Box.Kind.VM).ifPresent(vm -> vm.box().all().forEach(inside -> lit.add(inside.id())));
            for (; box.isPresent() && box.get().kind() != Box.Kind.ROOT; box = arrangement.find(box.get().parent())) {
                lit.add(box.get().id());
            }
        }
        return new Emphasis(Optional.of(lit), Set.of());
    }

    /// A group as it is, or faded. Sites and racks are the ground for all others and stay.
    Group on(Group group) {
        if (group.layer() == Group.Layer.GROUND || boxes.map(lit -> lit.contains(group.id())).orElse(true)) {
            return group;
        }
        return new Group(group.id(), group.name(), group.layer(), group.bounds(), group.shapes().stream().map(Emphasis::faded).toList());
    }

    /// A cable is dimmed with its card, and a trunk with its switch. One that has failed or is missing is never dimmed.
    Link on(Link link) {
        if (boxes.isEmpty() || link.isFault()) {
            return link;
        }
        boolean isLit = switch (link.kind()) {
            case RING, CABLE, TRUNK, UPLINK, SITES -> link.id().element().map(BoxId::of).filter(cabled::contains).isPresent();
            default -> true;
        };
        return isLit ? link : link.withFaint(true);
    }

    private static Shape faded(Shape shape) {
        double share = shape instanceof Shape.Text ? TEXT_SHARE : SHARE;
        return shape.inked(ink -> ink instanceof Token token && token != Token.CANVAS ? Ink.faded(token, Token.HOST, share) : ink);
    }
}
