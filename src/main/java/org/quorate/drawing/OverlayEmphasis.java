package org.quorate.drawing;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;

/// Selects the objects that keep their colours under an overlay. All others are dimmed but stay readable.
///
/// @param boxes empty: everything
record OverlayEmphasis(Optional<Set<BoxId>> boxes) {

    static final OverlayEmphasis ALL = new OverlayEmphasis(Optional.empty());

    private static final double SHARE = 0.35;

    /// A group as it is, or faded. Sites and racks are the ground for all others and stay.
    Group on(Group group, Rect box) {
        if (group.layer() == Group.Layer.GROUND || boxes.map(lit -> lit.contains(group.id())).orElse(true)) {
            return group;
        }
        List<Shape> shapes = group.shapes().stream()
                .map(shape -> shape.isGroundOf(box) ? shape : faded(shape)).toList();
        return new Group(group.id(), group.name(), group.layer(), group.bounds(), shapes);
    }

    /// A cable is dimmed with its card, and a trunk with its switch.
    Link on(Link link) {
        if (boxes.isEmpty()) {
            return link;
        }
        boolean isLit = switch (link.kind()) {
            case RING, CABLE, OPEN_PORT, TRUNK, UPLINK, SITES ->
                    link.id().element().map(BoxId::of).filter(boxes.get()::contains).isPresent();
            default -> true;
        };
        return isLit ? link : link.withFaint(true);
    }

    private static Shape faded(Shape shape) {
        return shape.inked(ink -> ink instanceof Token token ? Ink.faded(token, Token.HOST, SHARE) : ink);
    }
}
