package org.quorate.drawing.look;

import java.util.Map;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.finding.Severity;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;

/// The mark of a finding: at 100 % on the upper right corner of a box, of a low one and at other levels inside, where texts leave it room.
/// Its shape says the severity, too.
public final class Badge {

    private Badge() {
    }

    /// Where the mark lies.
    public static Rect square(Placed placed, ZoomedArrangement seen) {
        if (!seen.view().isFull()) {
            return seen.markArea(placed);
        }
        Rect box = placed.bounds();
        double middle = placed.kind() == Kind.FENCE_DEVICE ? box.height() - 12 : Math.min(box.height(), Sizes.SERVICE) / 2;
        return isRow(placed) ? new Rect(box.right() - CardPorts.room(placed) - 20, box.y() + middle - 8, 16, 16)
                : new Rect(box.right() - 10, box.y() - 8, 18, 18);
    }

    /// What texts leave free for it at the detailed level. At other levels, every name leaves room for a mark.
    public static double room(Placed placed) {
        return isRow(placed) ? 16 : 0;
    }

    /// What stands close to others has its mark inside, so that it lies over none of them.
    private static boolean isRow(Placed placed) {
        return switch (placed.kind()) {
            case NETWORK, GROUP, SERVICE, PDU, FENCE_DEVICE -> true;
            case VM -> placed.compact();
            case ROOT, SWITCH, SITE_LINK, SITE, RACK, HOST, STORAGE, QUORUM_DEVICE, FENCE_STRIP, TRAY, NOTE -> false;
        };
    }

    /// @param inwards whether the count is on the left, where it covers no neighbour
    public static void draw(Map.Entry<Severity, Integer> worst, boolean inwards, Pen pen) {
        Token color = color(worst.getKey());
        double size = pen.height();
        if (size < pen.px(9)) {
            pen.fill(0, 0, pen.width(), size, color);
            return;
        }
        // behind what is cut out of the sign, so that no border shows there
        double top = worst.getKey() == Severity.WARNING ? 0.35 : 0.25;
        pen.fill(0.38 * size, top * size, 0.24 * size, (0.78 - top) * size, Token.HOST);
        pen.icon(0, 0, size, icon(worst.getKey()), color);
        String count = Integer.toString(worst.getValue());
        if (pen.view().isFull() && size > 16 && worst.getValue() > 1) {
            double width = pen.textWidth(count, Font.text(10, Weight.BOLD)) + 5;
            pen.block(inwards ? 1 - width : size - 1, inwards ? 0 : 2, width, 14, color, count, 10, Token.HOST);
        }
    }

    public static Token color(Severity severity) {
        return switch (severity) {
            case ERROR -> Token.ERROR;
            case WARNING -> Token.WARNING;
            case INFO -> Token.INFO;
        };
    }

    public static Icon icon(Severity severity) {
        return switch (severity) {
            case ERROR -> Icon.ERROR;
            case WARNING -> Icon.WARNING;
            case INFO -> Icon.INFO;
        };
    }
}
