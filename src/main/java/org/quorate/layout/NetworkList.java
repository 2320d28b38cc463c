package org.quorate.layout;

import java.util.ArrayList;
import java.util.List;
import org.quorate.layout.Laid.Child;

/// Lays out the list of networks below the diagram.
final class NetworkList {

    private static final double GAP = 10;
    private static final double NARROWEST = 600;

    private NetworkList() {
    }

    /// @param room its upper left corner and its width
    static List<Child> of(Box root, Rect room) {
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
