package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.drawing.shape.Pixels;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// Lays out the band of fence devices below the detailed level. All devices have their names, or the band only counts them.
final class DeviceRows {
    /// The space between two devices, and above the first row, in which fencing lines run. Sizes are in pixels.
    private static final double GAP = 8;
    private static final double FRAME = 2;
    private static final double DEVICE = Pixels.ROW + 1;
    private static final double PITCH = DEVICE + 2 * FRAME + 1;
    private static final double WIDEST_DEVICE = 110;

    private final Arrangement arrangement;
    private final double zoom;
    private final double widest;
    private final Map<BoxId, List<Placed>> children = new HashMap<>();

    private DeviceRows(Placed band, Arrangement arrangement, Cards cards, double zoom) {
        this.arrangement = arrangement;
        this.zoom = zoom;
        widest = band.box().all().filter(box -> box.kind() == Kind.FENCE_DEVICE).flatMap(box -> arrangement.find(box.id()).stream())
                .mapToDouble(device -> cards.heading(device).width()).max().orElse(0);
    }

    /// Returns the boxes in the band and in each of its groups and frames, in world units. Empty if a name has no room.
    ///
    /// @param band at its place in the picture
    static Map<BoxId, List<Placed>> of(Placed band, Arrangement arrangement, Cards cards, double zoom) {
        DeviceRows rows = new DeviceRows(band, arrangement, cards, zoom);
        return rows.tryToAdd(band) ? rows.children : Map.of();
    }

    private boolean tryToAdd(Placed band) {
        Rect at = band.bounds().scaled(zoom);
        Rect original = arrangement.find(band.id()).orElseThrow().bounds();
        List<Placed> groups = new ArrayList<>(arrangement.children(band.id()));
        groups.sort(Comparator.comparingDouble(group -> group.bounds().y()));
        List<Rect> taken = new ArrayList<>();
        for (Placed group : groups) {
            Rect natural = group.bounds().mapped(original, at);
            double top = taken.stream().filter(other -> other.x() < natural.right() && natural.x() < other.right())
                    .mapToDouble(Rect::bottom).max().orElse(at.y() + GAP + Pixels.TRACK);
            Rect bounds = addRows(group, natural.x(), top, natural.width()).orElse(null);
            if (bounds == null || bounds.bottom() > at.bottom() - Pixels.TITLE + FRAME) {
                return false;
            }
            taken.add(bounds);
            add(group, bounds);
        }
        return true;
    }

    /// Returns the bounds of the rows. Empty if a device or a frame is wider than the group.
    private Optional<Rect> addRows(Placed group, double left, double top, double width) {
        int perRow = (int) ((width + GAP) / (widest + GAP));
        double step = Math.min((width + GAP) / Math.max(1, perRow), Math.max(widest, WIDEST_DEVICE) + GAP);
        int column = 0;
        double y = top + FRAME;
        for (Placed child : arrangement.children(group.id())) {
            List<Placed> devices = child.kind() == Kind.FENCE_DEVICE ? List.of(child) : arrangement.children(child.id());
            if (devices.size() > perRow) {
                return Optional.empty();
            }
            if (column + devices.size() > perRow) {
                column = 0;
                y += PITCH;
            }
            if (child.kind() == Kind.FENCE_STRIP) {
                add(child, new Rect(left + column * step, y, devices.size() * step - GAP, DEVICE).grown(FRAME));
            }
            for (Placed device : devices) {
                add(device, new Rect(left + column++ * step, y, step - GAP, DEVICE));
            }
        }
        return Optional.of(new Rect(left, top, width, y - FRAME + PITCH - top));
    }

    private void add(Placed box, Rect pixels) {
        children.computeIfAbsent(box.parent(), _ -> new ArrayList<>()).add(box.at(pixels.scaled(1 / zoom)));
    }
}
