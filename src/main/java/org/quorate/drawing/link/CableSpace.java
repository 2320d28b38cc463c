package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.drawing.scene.LineParts;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.cables.CableLine;

/// The space that cables and port labels take in an area, which other lines should avoid.
///
/// @param trunks the segments of trunks, uplinks and site links
/// @param cables the segments from ports to trunks
record CableSpace(List<Rect> trunks, List<Rect> cables) {

    /// In world units: how far the labels of ports reach above and below them, and their marks to the right.
    private static final double LABEL_REACH = 7;
    private static final double MARK_REACH = 10;

    static CableSpace in(Rect area, ZoomedArrangement seen) {
        CableSpace space = new CableSpace(new ArrayList<>(), new ArrayList<>());
        for (CableLine line : seen.cables()) {
            boolean isOfPort = line.kind() == CableLine.Kind.CABLE || line.kind() == CableLine.Kind.OPEN;
            for (int i = 1; i < line.points().size(); i++) {
                Rect part = LineParts.part(line.points().get(i - 1), line.points().get(i));
                if (area.overlaps(part)) {
                    (isOfPort ? space.cables : space.trunks).add(part);
                }
            }
        }
        return space;
    }

    /// Returns the ports of a card with their labels.
    static Optional<Rect> ports(Placed card, ZoomedArrangement seen) {
        int count = card.box().cabling().ports().size();
        if (count == 0) {
            return Optional.empty();
        }
        double top = card.port(0).y() - LABEL_REACH;
        double labels = seen.view().isFull() ? card.box().labelWidth() : seen.portLabelWidth(card) * seen.view().unit();
        double bottom = card.port(count - 1).y() + LABEL_REACH;
        return Optional.of(new Rect(card.bounds().right() - labels, top, labels + MARK_REACH, bottom - top));
    }

    /// Whether a segment runs along a cable or trunk, at most some distance from it.
    boolean isFollowedBy(Rect part, double distance) {
        Rect band = band(part, distance);
        return all().anyMatch(line -> (line.width() == 0) == (part.width() == 0) && band.overlaps(line));
    }

    Stream<Rect> all() {
        return Stream.concat(trunks.stream(), cables.stream());
    }

    /// Widens a segment on both sides.
    static Rect band(Rect part, double distance) {
        return part.width() == 0 ? new Rect(part.x() - distance, part.y(), 2 * distance, part.height())
                : new Rect(part.x(), part.y() - distance, part.width(), 2 * distance);
    }
}
