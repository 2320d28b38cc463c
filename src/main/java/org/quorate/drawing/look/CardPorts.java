package org.quorate.drawing.look;

import java.util.List;
import org.quorate.drawing.scene.NameSizes;
import org.quorate.drawing.scene.NetworkColours;
import org.quorate.drawing.scene.Summary;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.CableStates;
import org.quorate.layout.Cable;
import org.quorate.layout.Lead;
import org.quorate.layout.Placed;

/// Draws the ports on the right edge of a card, each with its network and switch. A port that stands for several cables has their number.
public record CardPorts(NetworkColours colours, CableStates states) {

    private static final double SIDE = 7;

    public void draw(Placed card, Pen pen) {
        double smallLabels = NameSizes.smallLabels(card, pen.view());
        List<Lead> leads = card.box().cabling().ports();
        double room = room(card);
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
                    label(leads.get(i).label(card.id()), y, room, colour, pen);
                } else {
                    pen.textEnd(pen.width() - 4, y + 3.3, text, NameSizes.DETAIL, colour, pen.width() - smallLabels - 0.5);
                }
            }
        }
    }

    /// Returns the width of the labels at a zoom, in world units.
    public static double labels(Placed card, View view) {
        return view.isFull() ? room(card) : NameSizes.smallLabels(card, view) * view.unit();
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
