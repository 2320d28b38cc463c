package org.quorate.drawing.look;

import java.util.List;
import org.quorate.drawing.scene.Heading;
import org.quorate.drawing.scene.NetworkColours;
import org.quorate.drawing.scene.Summary;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.state.CableStates;
import org.quorate.layout.Lead;
import org.quorate.layout.Placed;

/// Draws the ports on the right edge of a card, each with its network and switch if the picture labels ports.
/// A port that stands for several cables has their number.
public record CardPorts(NetworkColours colours, CableStates states) {

    private static final double SIDE = 7;
    /// The side of a port without a label.
    private static final double QUIET_SIDE = 5;
    private static final double SIDE_AT_LABEL = 4;

    public void draw(Placed card, ZoomedArrangement seen, Pen pen) {
        List<Lead> leads = card.box().cabling().ports();
        double unit = pen.view().unit();
        boolean isLabelled = seen.arrangement().labelsPorts();
        // Below the detailed level, a larger port would touch its label.
        double side = seen.portLabels().isPresent() ? SIDE_AT_LABEL : (isLabelled ? SIDE : QUIET_SIDE)
                * (pen.view().isFull() ? 1 : Math.min(1, 10 * pen.view().zoom() / SIDE));
        for (int i = 0; i < leads.size() && !Summary.is(card); i++) {
            Lead lead = leads.get(i);
            Token colour = states.of(lead).isOut() ? Token.FAILED_MARK
                    : colours.ofLine(lead.networks());
            double y = (card.port(i).y() - card.bounds().y()) / unit;
            pen.fill(pen.width() - side / 2, y - side / 2, side, side, colour);
            if (pen.view().isFull() && isLabelled) {
                label(lead.label(card.id()), y, room(card), colour, pen);
            }
            seen.portLabels().ifPresent(labels -> pen.textEnd(pen.width() - 4, y + 3.3, labels.of(card, lead), Heading.DETAIL, colour, 0));
        }
    }

    /// Returns the width of the labels. Those of PDUs and collapsed places are wider than their column.
    static double room(Placed card) {
        if (card.box().cabling().ports().isEmpty()) {
            return 0;
        }
        return Math.max(card.box().cabling().width(), card.box().labelWidth());
    }

    private static void label(String text, double y, double room, Token colour, Pen pen) {
        Font font = Font.text(10.5, Weight.MEDIUM);
        double right = pen.width() - 9;
        double width = Math.min(pen.textWidth(text, font) + 0.01, room - 11);
        pen.text(right - width, y + pen.view().text(10.5) * 0.36, text, font, colour, right);
    }
}
