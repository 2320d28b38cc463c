package org.quorate.drawing.look;

import java.util.List;
import java.util.Optional;
import org.quorate.drawing.scene.NetworkColours;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Box;
import org.quorate.layout.NetworkBoxes;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;

/// Draws switches, the box for the missing switches of a network, the labels of site links, and the list of networks.
public record NetworkLook(Scene scene, NetworkColours colours, BoxNames names) implements Look {
    private static final Font NAME = Font.text(12, Weight.SEMI_BOLD);
    private static final Font DETAIL = Font.text(10.5, Weight.REGULAR);
    private static final double INSET = 6;

    @Override
    public void draw(Placed placed, Pen pen) {
        Element element = scene.topology().find(placed.id().element(), Element.class).orElseThrow();
        switch (element) {
            case Switch device -> {
                pen.ground(Token.HOST, Token.HOST_LINE);
                nameWithIcon(placed, pen);
                rows(device, pen);
            }
            case SiteLink link -> siteLink(placed, link, pen);
            case Network network when placed.kind() == Box.Kind.NETWORK -> listed(placed, network, pen);
            default -> {
                pen.fill(0, 0, pen.width(), pen.height(), Token.HOST);
                pen.dashedFrame(colours.of(placed.id().element()), 1);
                name(placed, pen);
                centred(NetworkBoxes.NO_SWITCHES, 39, DETAIL, Token.MUTED, pen);
            }
        }
    }

    private void nameWithIcon(Placed placed, Pen pen) {
        double left = Math.max(INSET, (pen.right() - NetworkBoxes.ICON - pen.textWidth(names.of(placed), NAME)) / 2);
        pen.icon(left, 6, 15, Icon.NETWORK, Token.TRUNK);
        names.write(placed, left + NetworkBoxes.ICON, 18, NAME, pen.right() - 2, pen);
    }

    private void name(Placed placed, Pen pen) {
        names.fitted(placed, NAME, pen.right() - 4, pen).ifPresent(name -> pen.textMiddle(pen.right() / 2, 18, name, NAME, Token.INK));
    }

    private static void centred(String text, double baseline, Font font, Token ink, Pen pen) {
        double width = Math.min(pen.textWidth(text, font) + 0.01, pen.width() - 2 * INSET - 4);
        pen.text((pen.width() - width) / 2, baseline, text, font, ink, (pen.width() + width) / 2);
    }

    private void rows(Switch device, Pen pen) {
        List<ElementId> networks = device.networks();
        List<String> rows = NetworkBoxes.rows(device, scene.topology());
        for (int i = 0; i < rows.size(); i++) {
            double top = NetworkBoxes.SWITCH_HEADER + i * NetworkBoxes.SWITCH_ROW;
            double baseline = top + 8 + pen.view().text(10.5) * 0.36;
            if (i < networks.size() && colours.areShown()) {
                Token colour = colours.of(Optional.of(networks.get(i)));
                pen.pill(INSET, top, pen.width() - 2 * INSET, 16, 4, Token.RACK);
                centred(rows.get(i), baseline, Font.text(10.5, Weight.SEMI_BOLD), colour, pen);
            } else {
                centred(rows.get(i), baseline, DETAIL, Token.MUTED, pen);
            }
        }
    }

    private void siteLink(Placed placed, SiteLink link, Pen pen) {
        pen.ground(Token.HOST, Token.SITE_LINE);
        String time = NetworkBoxes.roundTrip(link);
        double both = pen.textWidth(link.name(), NAME) + 6 + pen.textWidth(time, DETAIL);
        if (!time.isEmpty() && both <= pen.right() - 4) {
            double end = pen.whole((pen.right() - both) / 2, 18, link.name(), NAME, Token.INK, pen.right());
            pen.whole(end + 6, 18, time, DETAIL, Token.MUTED, pen.right());
        } else {
            name(placed, pen);
        }
        centred(NetworkBoxes.carried(link, scene.topology()), 33, DETAIL, Token.MUTED, pen);
    }

    private void listed(Placed placed, Network network, Pen pen) {
        pen.ground(Token.HOST, Token.SITE_LINE);
        swatch(placed, new Rect(10, pen.height() / 2 - 4, 20, 8), colours, pen);
        double baseline = pen.height() / 2 + pen.view().text(10.5) * 0.36;
        double end = names.write(placed, NetworkBoxes.SWATCH, baseline, NAME, pen.right() - 2, pen);
        pen.whole(end + 10, baseline, network.subnet().orElse(""), DETAIL, Token.MUTED, pen.right() - 2);
    }

    /// Draws the colour of a network in the list, or an icon if the picture has no colours for networks.
    static void swatch(Placed network, Rect area, NetworkColours colours, Pen pen) {
        if (colours.areShown()) {
            pen.pill(area.x(), area.y(), area.width(), area.height(), 2, colours.of(network.id().element()));
        } else {
            double side = Math.min(area.width(), 2 * area.height());
            pen.icon(area.centerX() - side / 2, area.centerY() - side / 2, side, Icon.ADDRESS, Token.MUTED);
        }
    }
}
