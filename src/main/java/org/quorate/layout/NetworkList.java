package org.quorate.layout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.layout.Laid.Child;

/// Lays out the list of networks below the diagram.
final class NetworkList {

    private static final double GAP = 10;
    private static final double NARROWEST = 600;
    private static final double ROUNDING = 0.01;

    private NetworkList() {
    }

    /// The list takes a gap at the foot of the diagram if that has room for all of it, in one row or two.
    ///
    /// @param foot   the lower edge of the diagram
    /// @param others the boxes of the diagram
    static List<Child> of(Box root, Rect foot, List<Child> others) {
        List<Double> widths = root.children(Box.Kind.NETWORK).map(network -> network.cabling().width()).toList();
        Rect below = new Rect(foot.x(), foot.y() + 2 * GAP, Math.max(foot.width(), NARROWEST), 0);
        return in(root, gap(foot, others, rowWidth(widths), NetworkBoxes.LIST_HEIGHT)
                .or(() -> gap(foot, others, twoRowWidth(widths), 2 * NetworkBoxes.LIST_HEIGHT + GAP)).orElse(below));
    }

    private static double rowWidth(List<Double> widths) {
        return widths.stream().mapToDouble(width -> width + GAP).sum() - GAP;
    }

    private static double twoRowWidth(List<Double> widths) {
        double narrowest = rowWidth(widths);
        for (int first = 1; first < widths.size(); first++) {
            narrowest = Math.min(narrowest, Math.max(rowWidth(widths.subList(0, first)), rowWidth(widths.subList(first, widths.size()))));
        }
        return narrowest;
    }

    /// The leftmost free place of a size between the boxes at the foot.
    private static Optional<Rect> gap(Rect foot, List<Child> others, double width, double height) {
        double top = foot.y() - height;
        List<Rect> lastRow = others.stream().map(Child::rect).filter(other -> other.bottom() > top - Sizes.SITE_GAP)
                .sorted(Comparator.comparingDouble(Rect::x)).toList();
        double left = foot.x();
        for (Rect other : lastRow) {
            if (left + width + 2 * GAP > other.x()) {
                left = Math.max(left, other.right() + 2 * GAP);
            }
        }
        return !lastRow.isEmpty() && left + width <= foot.right() ? Optional.of(new Rect(left, top, width, height)) : Optional.empty();
    }

    /// @param room its upper left corner and its width
    private static List<Child> in(Box root, Rect room) {
        List<Child> entries = new ArrayList<>();
        double x = room.x();
        double y = room.y();
        for (Box network : root.children(Box.Kind.NETWORK).toList()) {
            double width = network.cabling().width();
            if (x > room.x() && x + width > room.right() + ROUNDING) {
                x = room.x();
                y += NetworkBoxes.LIST_HEIGHT + GAP;
            }
            entries.add(new Child(Laid.leaf(network, width, NetworkBoxes.LIST_HEIGHT), x, y));
            x += width + GAP;
        }
        return entries;
    }
}
