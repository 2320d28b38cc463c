package org.quorate.drawing;

import java.util.Optional;
import java.util.Set;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.BoxId;

/// Selects the objects that keep their colours under an overlay. All others are dimmed but stay readable.
///
/// @param boxes empty: everything
/// @param dimsBadges whether the findings are outdated
record Emphasis(Optional<Set<BoxId>> boxes, boolean dimsBadges) {
    static final Emphasis ALL = new Emphasis(Optional.empty(), false);
    private static final double SHARE = 0.35;
    private static final double TEXT_SHARE = 0.68;

    /// A group as it is, or faded. Sites and racks are the ground for all others and stay.
    Group on(Group group) {
        if (group.layer() == Group.Layer.GROUND || boxes.map(lit -> lit.contains(group.id())).orElse(true)) {
            return group;
        }
        return faded(group);
    }

    Group onBadge(Group badge) {
        return dimsBadges ? faded(badge) : badge;
    }

    /// A cable is dimmed with its card, and a trunk with its switch. One that has failed or is missing is never dimmed.
    Link on(Link link) {
        if (boxes.isEmpty() || link.isFault()) {
            return link;
        }
        boolean isLit = switch (link.kind()) {
            case RING, CABLE, TRUNK, UPLINK, SITES -> link.id().element().map(BoxId::of).filter(boxes.get()::contains).isPresent();
            default -> true;
        };
        return isLit ? link : link.withFaint(true);
    }

    private static Group faded(Group group) {
        return new Group(group.id(), group.name(), group.layer(), group.bounds(), group.shapes().stream().map(Emphasis::faded).toList());
    }

    static Shape faded(Shape shape) {
        double share = shape instanceof Shape.Text ? TEXT_SHARE : SHARE;
        return shape.inked(ink -> ink instanceof Token token && token != Token.CANVAS ? Ink.faded(token, Token.HOST, share) : ink);
    }
}
