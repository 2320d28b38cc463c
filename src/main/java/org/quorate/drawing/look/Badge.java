package org.quorate.drawing.look;

import java.util.Map;
import org.quorate.drawing.scene.Summary;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Level;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.finding.Severity;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;

/// The mark of a finding: at 100 % on the upper right corner of a box, of a low one and at other levels inside, where texts leave it room.
/// Its shape says the severity, too.
public final class Badge {

    /// where the sign of a cell ends, in pixels
    public static final double LEAD = 9;
    private static final double CORNER = 9.01;
    private static final double NARROW_PLACE = 110;

    private Badge() {
    }

    /// Where the mark lies.
    ///
    /// @param inset free at its right, in pixels, for a sign that the box has there itself
    public static Rect square(Placed placed, View view, int count, double inset) {
        Rect box = placed.bounds();
        if (view.isFull()) {
            double middle = placed.kind() == Kind.FENCE_DEVICE ? box.height() - 12 : Math.min(box.height(), Sizes.SERVICE) / 2;
            return isRow(placed) ? new Rect(box.right() - CardPorts.room(placed) - 20, box.y() + middle - 8, 16, 16)
                    : new Rect(box.right() - 10, box.y() - 8, 18, 18);
        }
        if (isCrowded(placed, view)) {
            return corner(placed, view);
        }
        double unit = view.unit();
        double size = size(placed, view);
        double top = placed.kind() == Kind.HOST ? 4 * unit : Math.min(3 * unit, (box.height() - size * unit) / 2);
        double width = size + (isSum(placed) && view.level() != Level.MAP ? 4 + 6.5 * Integer.toString(count).length() : 0);
        return new Rect(box.right() - (inset + width + (isSquare(placed, view) ? 0 : isCell(placed, view) ? 1 : 4)) * unit, box.y() + Math.max(0, top), width * unit, size * unit);
    }

    /// What texts leave free for it, in pixels.
    public static double room(Placed placed, View view, int count) {
        if (view.isFull()) {
            return isRow(placed) ? 16 : 0;
        }
        if (isCrowded(placed, view)) {
            return 0;
        }
        return square(placed, view, count, 0).width() / view.unit() + (view.level() == Level.MAP || isCell(placed, view) ? 1 : 6);
    }

    /// Whether a box has no room for a mark beside its name and its trunks, or is only a cell of a stack.
    static boolean isCrowded(Placed placed, View view) {
        boolean isPlace = placed.kind() == Kind.SITE || placed.kind() == Kind.RACK;
        boolean hasTrunks = placed.box().cabling().tracks() > 0;
        return !view.isFull() && (placed.kind() == Kind.SWITCH || placed.kind() == Kind.SITE_LINK || placed.kind() == Kind.NETWORK
                || Summary.isReduced(placed) || isPlace && (hasTrunks || placed.bounds().width() < NARROW_PLACE * view.unit()));
    }

    /// Returns where a crowded box has a mark: on its upper right corner, or on all of a cell.
    static Rect corner(Placed placed, View view) {
        Rect box = placed.bounds();
        double unit = view.unit();
        return isSquare(placed, view) && Summary.isReduced(placed) ? box
                : new Rect(box.right() - 4 * unit, box.y() - 3.5 * unit, CORNER * unit, CORNER * unit);
    }

    /// What stands close to others has its mark inside, so that it lies over none of them.
    private static boolean isRow(Placed placed) {
        return switch (placed.kind()) {
            case NETWORK, GROUP, SERVICE, PDU, FENCE_DEVICE -> true;
            case VM -> placed.compact();
            case ROOT, SWITCH, SITE_LINK, SITE, RACK, HOST, STORAGE, QUORUM_DEVICE, FENCE_STRIP, TRAY, NOTE -> false;
        };
    }

    private static boolean isSquare(Placed placed, View view) {
        return placed.bounds().width() <= (Pixels.SQUARE + 1) * view.unit();
    }

    /// So narrow that its name needs nearly all of it.
    public static boolean isCell(Placed placed, View view) {
        return !view.isFull() && placed.kind() == Kind.FENCE_DEVICE && placed.bounds().width() < 78 * view.unit();
    }

    /// Where a cell has room for a sign: inside of its border, over its bar.
    public static Rect lead(Placed cell, View view) {
        Rect box = cell.bounds();
        return new Rect(box.x() + view.unit(), box.y() + view.unit(), (LEAD - 1) * view.unit(), box.height() - 2 * view.unit());
    }

    private static boolean isSum(Placed placed) {
        return placed.kind() == Kind.RACK || placed.kind() == Kind.FENCE_STRIP || placed.isClosed() && placed.kind() == Kind.SITE;
    }

    private static double size(Placed placed, View view) {
        if (isSquare(placed, view) || view.level() == Level.MAP) {
            return 8;
        }
        if (isCell(placed, view)) {
            return 6;
        }
        return Math.min(placed.kind() == Kind.HOST ? 14 : 12, placed.bounds().height() / view.unit() - 2);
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
        } else if (!pen.view().isFull() && pen.width() > size + 3) {
            pen.text(size + 3, size / 2 + 3.7, count, Font.text(10.5, Weight.BOLD), color, pen.width() + 4);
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
