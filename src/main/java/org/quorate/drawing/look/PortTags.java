package org.quorate.drawing.look;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.drawing.scene.Detail;
import org.quorate.drawing.scene.NetworkColours;
import org.quorate.drawing.scene.PortLabels;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.layout.BoxId;
import org.quorate.layout.Cabling;
import org.quorate.layout.Lead;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// Labels the ports of a card that is pointed at. The tags lie over the picture beside the card, so nothing moves. Sizes are in pixels.
public record PortTags(Scene scene, TextMeasure measure) {
    private static final Font FONT = Font.text(11, Font.Weight.MEDIUM);
    private static final double HEIGHT = 15;
    private static final double PADDING = 5;

    /// @param y the middle of the tag
    private record Tag(Lead lead, double y) {}

    /// Returns nothing if the picture has these labels already.
    ///
    /// @param visible the part of the world that the tags should stay in
    public Optional<Group> of(BoxId id, Predicate<Lead> isPointed, View asked, Rect visible) {
        ZoomedArrangement seen = scene.seen(asked);
        boolean isLabelled =
                seen.view().isFull() ? seen.arrangement().labelsPorts() : seen.detail().has(Detail.Extra.PORT_ROWS)
                        || seen.portLabels().filter(PortLabels::namesNetwork).isPresent();
        Placed card = seen.find(id).filter(found -> found.id().equals(id)).orElse(null);
        if (isLabelled || card == null) {
            return Optional.empty();
        }
        List<Tag> tags = tags(card, isPointed, asked.zoom());
        return tags.isEmpty() ? Optional.empty() : Optional.of(draw(card, tags, asked.zoom(), visible.scaled(asked.zoom())));
    }

    /// Tags are beside their ports, and spread out if these are too close. The cards of an overview have no ports of their own.
    private List<Tag> tags(Placed card, Predicate<Lead> isPointed, double zoom) {
        List<Lead> ports = scene.arrangement().find(card.id()).orElse(card).box().cabling().ports();
        List<Tag> tags = new ArrayList<>();
        double spread = 0;
        for (int i = 0; i < ports.size(); i++) {
            if (isPointed.test(ports.get(i))) {
                double port = zoom * (card.box().cabling().ports().isEmpty() ? card.bounds().centerY() : card.port(i).y());
                double y = tags.isEmpty() ? port : Math.max(port, tags.getLast().y + HEIGHT);
                tags.add(new Tag(ports.get(i), y));
                spread = y - port;
            }
        }
        double up = spread / 2;
        return tags.stream().map(tag -> new Tag(tag.lead, tag.y - up)).toList();
    }

    /// The tags begin after the marks of missing and failed cables. Without room there, they are below their ports.
    private Group draw(Placed card, List<Tag> tags, double zoom, Rect screen) {
        List<String> labels = tags.stream().map(tag -> tag.lead.label(card.id())).toList();
        double width = labels.stream().mapToDouble(label -> measure.width(label, FONT)).max().orElse(0) + 2 * PADDING;
        double beside = (card.bounds().right() + Cabling.STUB) * zoom;
        double top = tags.getFirst().y - HEIGHT / 2;
        double height = tags.getLast().y + HEIGHT / 2 - top;
        double below = (tags.size() == 1 ? top + HEIGHT : card.bounds().bottom() * zoom) + PADDING;
        double y = beside + width <= screen.right() ? top : below;
        Rect area = new Rect(Math.min(beside, screen.right() - width), Math.max(screen.y(), Math.min(y, screen.bottom() - height)), width,
                height);
        NetworkColours colours = new NetworkColours(scene.topology());
        Pen pen = new Pen(View.at(1), measure, area.grown(2));
        pen.ground(Token.HOST, Token.HOST_LINE);
        for (int i = 0; i < tags.size(); i++) {
            Token colour = colours.ofAll(tags.get(i).lead.networks());
            pen.text(PADDING + 2, tags.get(i).y - top + 2 + FONT.size() * 0.36, labels.get(i), FONT, colour, pen.width());
        }
        List<Shape> shapes = pen.shapes().stream().map(shape -> shape.placed(0, 0, 1 / zoom)).toList();
        return new Group(card.id().part("port labels"), String.join(", ", labels), Group.Layer.MARKS, area.grown(2).scaled(1 / zoom),
                shapes);
    }
}
