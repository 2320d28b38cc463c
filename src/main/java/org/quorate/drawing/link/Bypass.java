package org.quorate.drawing.link;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// Leads the fencing lines of a rack, as a bundle, past the sites and cards between the rack and the band of fence devices.
///
/// @param top   of the first box that is in the way
/// @param shift how far the bundle moves to the left
record Bypass(double top, double shift) {

    private static final double CLEARANCE = 8;

    /// Empty if the way is free.
    ///
    /// @param lanes the area of the bundle, from the rack down to the band
    static Optional<Bypass> of(Rect lanes, Placed rack, ZoomedArrangement seen) {
        Stream<Placed> otherSites = seen.find(rack.parent()).stream().flatMap(site -> seen.beside(site).stream());
        // The racks of one column share their lanes.
        List<Rect> obstacles = Stream.concat(seen.beside(rack).stream(), otherSites)
                .filter(box -> !box.id().equals(rack.parent()) && box.kind() != Kind.NETWORK && box.kind() != Kind.FENCE_STRIP)
                .filter(box -> box.kind() != Kind.RACK || box.bounds().x() != rack.bounds().x()).map(Placed::bounds).toList();
        Optional<Rect> blocked = inTheWay(lanes, obstacles);
        if (blocked.isEmpty()) {
            return Optional.empty();
        }
        double top = blocked.get().y();
        Rect moved = lanes;
        while (blocked.isPresent()) {
            moved = new Rect(blocked.get().x() - CLEARANCE - lanes.width(), top, lanes.width(), lanes.bottom() - top);
            blocked = inTheWay(moved, obstacles);
        }
        return Optional.of(new Bypass(top, lanes.x() - moved.x()));
    }

    private static Optional<Rect> inTheWay(Rect lanes, List<Rect> obstacles) {
        return obstacles.stream().filter(lanes::overlaps).reduce(Rect::union);
    }
}
