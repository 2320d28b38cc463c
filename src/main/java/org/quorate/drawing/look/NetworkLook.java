package org.quorate.drawing.look;

import java.util.List;
import java.util.Optional;
import org.quorate.drawing.scene.NameSizes;
import org.quorate.drawing.scene.NetworkColours;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Box;
import org.quorate.layout.NetworkBoxes;
import org.quorate.layout.Placed;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;

/// Draws switches, the box for the missing switches of a network, the labels of site links, and the list of networks.
public record NetworkLook(Scene scene, NetworkColours colours, BoxNames names) implements Look {

    private static final double SMALL_HEADER = 12;
    private static final double SMALL_ROW = 9;
    private static final double CHIP_ROW = 14;
    private static final double FRAMED = 7;
    private static final Font NAME = Font.text(12, Weight.SEMI_BOLD);
    private static final Font SMALL_NAME = Font.text(10, Weight.SEMI_BOLD);
    private static final Font DETAIL = Font.text(10.5, Weight.REGULAR);
    private static final double INSET = 6;

    @Override
    public void draw(Placed placed, Pen pen) {
        Element element = scene.topology().find(placed.id().element(), Element.class).orElseThrow();
        if (element instanceof Switch device) {
            ground(Token.TRUNK, placed, pen);
            if (pen.view().isFull()) {
                nameWithIcon(placed, pen);
                rows(device, placed, pen);
            } else if (!names.writeInTwoRows(placed, 0.5, pen.width() - 1, pen.height(), pen)) {
                name(placed, pen);
                rows(device, placed, pen);
            }
        } else if (element instanceof SiteLink link) {
            siteLink(placed, link, pen);
        } else if (element instanceof Network network && placed.kind() == Box.Kind.NETWORK) {
            listed(placed, network, pen);
        } else {
            pen.fill(0, 0, pen.width(), pen.height(), Token.HOST);
            pen.dashedFrame(colours.of(placed.id().element()), 1);
            name(placed, pen);
            secondRow(NetworkBoxes.NO_SWITCHES, 39, placed, pen);
        }
    }

    /// A name that fills its box would touch the sides of a frame, so such a box has none.
    private void ground(Token border, Placed placed, Pen pen) {
        if (pen.view().isFull() || pen.textWidth(names.of(placed), SMALL_NAME) + FRAMED <= pen.width()) {
            pen.ground(Token.HOST, border);
        } else {
            pen.ground(Token.HOVER);
            pen.fill(0, 0, pen.width(), 1, border);
            pen.fill(0, pen.height() - 1, pen.width(), 1, border);
        }
    }

    private void nameWithIcon(Placed placed, Pen pen) {
        double left = Math.max(INSET, (pen.right() - NetworkBoxes.ICON - pen.textWidth(names.of(placed), NAME)) / 2);
        pen.icon(left, 6, 15, Icon.NETWORK, Token.TRUNK);
        names.write(placed, left + NetworkBoxes.ICON, 18, NAME, pen.right() - 2, pen);
    }

    private void name(Placed placed, Pen pen) {
        nameAt(placed, pen.view().isFull() ? 18 : Math.min(SMALL_HEADER - 1.5 + spare(placed, pen), pen.height() / 2 + 3.2), pen);
    }

    /// Returns how far the texts of a small box move down, if it has more height than they need.
    private static double spare(Placed placed, Pen pen) {
        double rows = placed.kind() == Box.Kind.SITE_LINK ? SMALL_ROW : placed.box().rows() * CHIP_ROW;
        return pen.view().isFull() ? 0 : Math.clamp((pen.height() - SMALL_HEADER - rows - 3) / 2, 0, 5);
    }

    private void nameAt(Placed placed, double baseline, Pen pen) {
        Font font = pen.view().isFull() ? NAME : SMALL_NAME;
        if (pen.height() >= Pixels.LINE - 3) {
            names.fitted(placed, font, pen.right() - (pen.view().isFull() ? 4 : 1), pen)
                    .ifPresent(name -> pen.textMiddle(pen.right() / 2, baseline, name, font, Token.INK));
        }
    }

    private static void secondRow(String text, double baseline, Placed placed, Pen pen) {
        if (pen.view().isFull()) {
            centred(text, baseline, DETAIL, Token.MUTED, pen);
        } else if (pen.height() >= SMALL_HEADER + SMALL_ROW + 3) {
            smallRow(text, SMALL_HEADER + SMALL_ROW - 0.5 + 1.3 * spare(placed, pen), Token.MUTED, pen);
        }
    }

    private static boolean fitsRow(String text, Pen pen) {
        return pen.textWidth(text, NameSizes.DETAIL) + FRAMED <= pen.width();
    }

    private static void smallRow(String text, double baseline, Token ink, Pen pen) {
        if (fitsRow(text, pen)) {
            pen.textMiddle(pen.width() / 2, baseline, text, NameSizes.DETAIL, ink);
        }
    }

    private static void centred(String text, double baseline, Font font, Token ink, Pen pen) {
        double width = Math.min(pen.textWidth(text, font) + 0.01, pen.width() - 2 * INSET - 4);
        pen.text((pen.width() - width) / 2, baseline, text, font, ink, (pen.width() + width) / 2);
    }

    /// A network is a stripe of colour only where its name has no room.
    private void smallRows(List<ElementId> networks, List<String> rows, double spare, Pen pen) {
        double top = SMALL_HEADER + 1.3 * spare;
        double room = pen.height() - top - 2;
        int shown = Math.min(rows.size(), (int) (room / SMALL_ROW));
        if (shown < networks.size()) {
            double width = (pen.width() - 4) / networks.size();
            for (int i = 0; i < networks.size() && room >= 4; i++) {
                pen.fill(3 + i * width, pen.height() - 5, width - 2, 3, colours.of(Optional.of(networks.get(i))));
            }
            return;
        }
        double pitch = Math.min(room / Math.max(1, shown), CHIP_ROW);
        for (int i = 0; i < shown; i++) {
            Token colour = i < networks.size() ? colours.of(Optional.of(networks.get(i))) : Token.MUTED;
            double middle = top + (i + 0.5) * pitch;
            boolean isChip =
                    i < networks.size() && pitch == CHIP_ROW && pen.textWidth(rows.get(i), NameSizes.DETAIL) + 2 * FRAMED <= pen.width();
            if (isChip) {
                pen.pill(4, middle - 6, pen.width() - 8, 12.5, 3, Token.RACK);
            }
            smallRow(rows.get(i), middle + (isChip ? 3.5 : 2.8), colour, pen);
            if (i < networks.size() && !fitsRow(rows.get(i), pen)) {
                pen.fill(3, middle - 1, pen.width() - 6, 3, colour);
            }
        }
    }

    private void rows(Switch device, Placed placed, Pen pen) {
        List<ElementId> networks = device.networks();
        List<String> rows = NetworkBoxes.rows(device, scene.topology());
        if (!pen.view().isFull()) {
            smallRows(networks, rows, spare(placed, pen), pen);
            return;
        }
        for (int i = 0; i < rows.size(); i++) {
            double top = NetworkBoxes.SWITCH_HEADER + i * NetworkBoxes.SWITCH_ROW;
            double baseline = top + 8 + pen.view().text(10.5) * 0.36;
            if (i < networks.size()) {
                Token colour = colours.of(Optional.of(networks.get(i)));
                pen.pill(INSET, top, pen.width() - 2 * INSET, 16, 4, Token.RACK);
                centred(rows.get(i), baseline, Font.text(10.5, Weight.SEMI_BOLD), colour, pen);
            } else {
                centred(rows.get(i), baseline, DETAIL, Token.MUTED, pen);
            }
        }
    }

    private void siteLink(Placed placed, SiteLink link, Pen pen) {
        ground(Token.SITE_LINE, placed, pen);
        String time = NetworkBoxes.roundTrip(link);
        double both = pen.textWidth(link.name(), NAME) + 6 + pen.textWidth(time, DETAIL);
        if (pen.view().isFull() && !time.isEmpty() && both <= pen.right() - 4) {
            double end = pen.whole((pen.right() - both) / 2, 18, link.name(), NAME, Token.INK, pen.right());
            pen.whole(end + 6, 18, time, DETAIL, Token.MUTED, pen.right());
        } else if (pen.view().isFull() || fitsRow(NetworkBoxes.carried(link, scene.topology()), pen)) {
            name(placed, pen);
        } else {
            nameAt(placed, pen.height() / 2 + 3.2, pen);
        }
        secondRow(NetworkBoxes.carried(link, scene.topology()), 33, placed, pen);
    }

    private void listed(Placed placed, Network network, Pen pen) {
        boolean isFull = pen.view().isFull();
        if (isFull) {
            pen.ground(Token.HOST, Token.SITE_LINE);
        } else {
            pen.ground(Token.CANVAS);
        }
        pen.pill(isFull ? 10 : 1, pen.height() / 2 - 4, isFull ? 20 : Pixels.SMALL_SWATCH - 4, 8, 2, colours.of(placed.id().element()));
        double baseline = pen.height() / 2 + pen.view().text(10.5) * 0.36;
        double end = names.write(placed, isFull ? NetworkBoxes.SWATCH : Pixels.SMALL_SWATCH, baseline, isFull ? NAME : SMALL_NAME,
                pen.right() - 2,
                pen);
        pen.whole(end + (isFull ? 10 : 5), baseline, network.subnet().orElse(""), DETAIL, Token.MUTED, pen.right() - 2);
    }
}
