package org.quorate.drawing;

import java.util.List;
import org.quorate.drawing.Font.Weight;
import org.quorate.layout.Box;
import org.quorate.layout.Cable;
import org.quorate.layout.Lead;
import org.quorate.layout.Placed;

/// Draws the ports on the right edge of a card, each with its network. A port that stands for several cables has their number.
record CardPorts(NetworkColours colours, CableStates states) {

    private static final double SIDE = 7;
    private static final double PDU_LABEL = 110;
    private static final double COUNT_LABEL = 40;
    /// The least distance between labels below 100 %, in pixels, and the largest share of a card that they take.
    private static final double LEAST_PITCH = 8.9;
    private static final double LARGEST_SHARE = 0.36;

    void draw(Placed card, Pen pen) {
        double smallLabels = smallLabels(card, pen.view());
        List<Lead> leads = card.box().cabling().ports();
        double unit = pen.view().unit();
        double side = pen.view().isFull() ? SIDE : Math.min(SIDE, 10 * pen.view().zoom());
        for (int i = 0; i < leads.size() && !Summary.is(card); i++) {
            List<Cable> cables = leads.get(i).cables();
            Token colour = states.of(leads.get(i)).isOut() ? Token.FAILED_MARK
                    : colours.ofAll(cables.stream().flatMap(cable -> cable.network().stream()).toList());
            double y = (card.port(i).y() - card.bounds().y()) / unit;
            pen.fill(pen.width() - side / 2, y - side / 2, side, side, colour);
            if (pen.view().isFull() || smallLabels > 0) {
                String text = leads.get(i).isBundle(card.id()) ? cables.size() + " ×" : cables.getFirst().label();
                if (pen.view().isFull()) {
                    label(text, y, room(card), colour, pen);
                } else {
                    pen.textEnd(pen.width() - 4, y + 3.3, text, NameSizes.DETAIL, colour, pen.width() - smallLabels - 0.5);
                }
            }
        }
    }

    /// Returns the width of the labels below 100 %, in pixels; 0 if they have no room.
    static double smallLabels(Placed card, View view) {
        List<Lead> leads = card.box().cabling().ports();
        if (view.isFull() || leads.isEmpty() || Summary.is(card)) {
            return 0;
        }
        double pitch = leads.size() == 1 ? card.bounds().height() : card.port(1).y() - card.port(0).y();
        if (pitch * view.zoom() < LEAST_PITCH || card.bounds().height() * view.zoom() < Pixels.LINE) {
            return 0;
        }
        double widest = 0;
        for (Lead lead : leads) {
            String label = card.isClosed() && card.kind() != Box.Kind.HOST ? lead.cables().size() + " ×" : lead.cables().getFirst().label();
            double width = NameSizes.width(label, NameSizes.DETAIL) + 4;
            widest = width <= LARGEST_SHARE * card.bounds().width() * view.zoom() ? Math.max(widest, width) : widest;
        }
        return widest;
    }

    /// Returns the width of the labels at a zoom, in world units.
    static double labels(Placed card, View view) {
        return view.isFull() ? room(card) : smallLabels(card, view) * view.unit();
    }

    /// Returns the width of the labels. PDUs and collapsed places have no column for them.
    static double room(Placed card) {
        if (card.box().cabling().ports().isEmpty()) {
            return 0;
        }
        return Math.max(card.box().cabling().width(), card.kind() == Box.Kind.PDU ? PDU_LABEL : COUNT_LABEL);
    }

    private static void label(String text, double y, double room, Token colour, Pen pen) {
        Font font = Font.text(10.5, Weight.MEDIUM);
        double right = pen.width() - 9;
        double width = Math.min(pen.textWidth(text, font) + 0.01, room - 11);
        pen.text(right - width, y + pen.view().text(10.5) * 0.36, text, font, colour, right);
    }
}
