package org.quorate.drawing;

import java.util.List;
import java.util.Optional;
import org.quorate.drawing.Font.Weight;
import org.quorate.layout.Box;
import org.quorate.layout.NetworkBoxes;
import org.quorate.layout.Placed;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;

/// Draws switches, the box for the missing switches of a network, the labels of site links, and the list of networks.
record NetworkLook(Scene scene, NetworkColours colours, BoxNames names) implements Look {

    private static final Font NAME = Font.text(12, Weight.SEMI_BOLD);
    private static final Font SMALL_NAME = Font.text(10, Weight.SEMI_BOLD);
    private static final Font DETAIL = Font.text(10.5, Weight.REGULAR);
    private static final double INSET = 6;

    @Override
    public void draw(Placed placed, Pen pen) {
        Element element = scene.topology().find(placed.id().element(), Element.class).orElseThrow();
        if (element instanceof Switch device) {
            pen.ground(Token.HOST, Token.TRUNK);
            name(placed, pen);
            rows(device, pen);
        } else if (element instanceof SiteLink link) {
            siteLink(placed, link, pen);
        } else if (element instanceof Network network && placed.kind() == Box.Kind.NETWORK) {
            listed(placed, network, pen);
        } else {
            pen.fill(0, 0, pen.width(), pen.height(), Token.HOST);
            pen.dashedFrame(colours.of(placed.id().element()), 1);
            name(placed, pen);
            secondRow(NetworkBoxes.NO_SWITCHES, 39, pen);
        }
    }

    private void name(Placed placed, Pen pen) {
        Font font = pen.view().isFull() ? NAME : SMALL_NAME;
        double baseline = pen.view().isFull() ? 18 : Math.min(12, pen.height() / 2 + 3.7);
        if (pen.height() >= Pixels.LINE - 3) {
            names.fitted(placed, font, pen.right() - 4, pen)
                    .ifPresent(name -> pen.textMiddle(pen.right() / 2, baseline, name, font, Token.INK));
        }
    }

    private static void secondRow(String text, double baseline, Pen pen) {
        if (pen.view().isFull()) {
            centred(text, baseline, DETAIL, Token.MUTED, pen);
        }
    }

    private static void centred(String text, double baseline, Font font, Token ink, Pen pen) {
        double width = Math.min(pen.textWidth(text, font) + 0.01, pen.width() - 2 * INSET - 4);
        pen.text((pen.width() - width) / 2, baseline, text, font, ink, (pen.width() + width) / 2);
    }

    /// From afar, the networks are only stripes of colour.
    private void rows(Switch device, Pen pen) {
        List<ElementId> networks = device.networks();
        if (!pen.view().isFull()) {
            double width = (pen.width() - 4) / Math.max(1, networks.size());
            for (int i = 0; i < networks.size() && pen.height() >= Pixels.LINE + 6; i++) {
                pen.fill(3 + i * width, pen.height() - 6, width - 2, 4, colours.of(Optional.of(networks.get(i))));
            }
            return;
        }
        List<String> rows = NetworkBoxes.rows(device, scene.topology());
        for (int i = 0; i < rows.size(); i++) {
            double top = NetworkBoxes.SWITCH_HEADER + i * NetworkBoxes.SWITCH_ROW;
            double baseline = top + 8 + pen.view().text(10.5) * 0.36;
            if (i < networks.size()) {
                pen.pill(INSET, top, pen.width() - 2 * INSET, 16, 4, colours.of(Optional.of(networks.get(i))));
                centred(rows.get(i), baseline, Font.text(10.5, Weight.SEMI_BOLD), Token.HOST, pen);
            } else {
                centred(rows.get(i), baseline, DETAIL, Token.MUTED, pen);
            }
        }
    }

    private void siteLink(Placed placed, SiteLink link, Pen pen) {
        pen.ground(Token.HOST, Token.SITE_LINE);
        String time = NetworkBoxes.roundTrip(link);
        double both = pen.textWidth(link.name(), NAME) + 6 + pen.textWidth(time, DETAIL);
        if (pen.view().isFull() && !time.isEmpty() && both <= pen.right() - 4) {
            double end = pen.whole((pen.right() - both) / 2, 18, link.name(), NAME, Token.INK, pen.right());
            pen.whole(end + 6, 18, time, DETAIL, Token.MUTED, pen.right());
        } else {
            name(placed, pen);
        }
        secondRow(NetworkBoxes.carried(link, scene.topology()), 33, pen);
    }

    private void listed(Placed placed, Network network, Pen pen) {
        pen.ground(Token.HOST, Token.SITE_LINE);
        double scale = pen.view().isFull() ? 1 : pen.view().zoom();
        pen.pill(10 * scale, pen.height() / 2 - 4 * scale, 20 * scale, 8 * scale, 2 * scale, colours.of(placed.id().element()));
        if (pen.height() >= Pixels.LINE - 3) {
            double baseline = pen.height() / 2 + pen.view().text(10.5) * 0.36;
            double end = names.write(placed, NetworkBoxes.SWATCH * scale, baseline, pen.view().isFull() ? NAME : SMALL_NAME,
                    pen.right() - 2, pen);
            pen.whole(end + 10 * scale, baseline, network.subnet().orElse(""), DETAIL, Token.MUTED, pen.right() - 2);
        }
    }
}
