package org.quorate.layout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.quorate.layout.Laid.Child;

/// Lays out the list of networks below the diagram.
final class NetworkList {

    private static final double GAP = 10;
    private static final double NARROWEST = 600;

    private NetworkList() {
    }

    /// The list shares the last row of the diagram if that has room for all of it.
    ///
    /// @param foot   the lower edge of the diagram
    /// @param others the boxes of the diagram
    static List<Child> of(Box root, Rect foot, List<Child> others) {
        double top = foot.y() - NetworkBoxes.LIST_HEIGHT;
        double width = root.children(Box.Kind.NETWORK).mapToDouble(network -> network.cabling().width() + GAP).sum() - GAP;
        List<Rect> lastRow = others.stream().map(Child::rect).filter(other -> other.bottom() > top - Sizes.SITE_GAP)
                .sorted(Comparator.comparingDouble(Rect::x)).toList();
        double left = foot.x();
        for (Rect other : lastRow) {
            if (left + width + 2 * GAP > other.x()) {
                left = Math.max(left, other.right() + 2 * GAP);
            }
        }
        return in(root, !lastRow.isEmpty() && left + width <= foot.right() ? new Rect(left, top, width, 0) : foot.moved(0, 2 * GAP));
    }

    /// @param room its upper left corner and its width
    private static List<Child> in(Box root, Rect room) {
        List<Child> entries = new ArrayList<>();
        double x = room.x();
        double y = room.y();
        for (Box network : root.children(Box.Kind.NETWORK).toList()) {
            double width = network.cabling().width();
            if (x > room.x() && x + width > room.x() + Math.max(room.width(), NARROWEST)) {
                x = room.x();
                y += NetworkBoxes.LIST_HEIGHT + GAP;
            }
            entries.add(new Child(Laid.leaf(network, width, NetworkBoxes.LIST_HEIGHT), x, y));
            x += width + GAP;
        }
        return entries;
    }
}
