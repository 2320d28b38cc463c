package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.drawing.shape.Level;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;
import org.quorate.layout.cables.CableLine;

/// Holds what all zooms of one arrangement share: the routed cables, the zoom below which it is folded, and the folded layouts.
final class Zooms {

    /// How far a switch may grow into the gap beside it, and a label over its site link, in world units.
    private static final double SWITCH_GROWTH = 11;
    private static final double LABEL_GROWTH = 16;
    private static final double CLEARANCE = 3;
    /// A box of this width holds at least the end of a name, in pixels.
    private static final double ABBREVIATED = 36;
    /// Below this zoom, single cables are too close to follow.
    private static final double LEAST_UNFOLDED = 0.3;
    private static final double FINE_STEP = 0.005;
    private static final double COARSE_STEP = 0.02;
    private static final int MOST_VARIANTS = 8;

    private final Arrangement arrangement;
    private final NameSizes names;
    private final RoutedCables cables;
    private final Map<ShownDevices, Zooms> variants = new HashMap<>();
    private final Map<Double, FoldedLayout> folded = new HashMap<>();
    private @Nullable Map<BoxId, Rect> enlarged;
    private double leastNamed;

    private record Segment(CableLine line, Rect part) {}

    Zooms(Arrangement arrangement, NameSizes names, RoutedCables cables) {
        this.arrangement = arrangement;
        this.names = names;
        this.cables = cables;
    }

    Arrangement arrangement() {
        return arrangement;
    }

    /// The same with only some fence devices. The window's model and its drawing ask for the same ones, and so share one layout.
    synchronized Zooms showing(ShownDevices devices) {
        if (variants.size() > MOST_VARIANTS) {
            variants.clear();
        }
        return variants.computeIfAbsent(devices, _ -> {
            Arrangement shown = devices.filter(arrangement);
            return shown == arrangement ? this : new Zooms(shown, names, cables);
        });
    }

    RoutedCables cables() {
        return cables;
    }

    /// A design is folded below 30 %, and at the level [Level#NAMES] if a switch has no room for its name.
    synchronized Optional<FoldedLayout> folded(View view) {
        if (view.level().compareTo(Level.NAMES) > 0 || (view.level() == Level.NAMES && namesSwitches(view.zoom()))) {
            return Optional.empty();
        }
        return Optional.of(folded.computeIfAbsent(step(view.zoom()), zoom -> new FoldedLayout(arrangement, names, zoom)));
    }

    /// A folded layout also serves slightly larger zooms, so that zooming seldom has to route.
    private static double step(double zoom) {
        double least = zoom < Level.SQUARES.least() ? FINE_STEP : Level.SQUARES.least();
        double step = zoom < Level.SQUARES.least() ? FINE_STEP : COARSE_STEP;
        return least + Math.max(0, Math.floor((zoom - least) / step + 1e-9)) * step;
    }

    private boolean namesSwitches(double zoom) {
        enlarged();
        return zoom >= Math.max(LEAST_UNFOLDED, leastNamed);
    }

    /// The bounds of switches and site links below 100 %, where their texts need all free space around them.
    synchronized Map<BoxId, Rect> enlarged() {
        if (enlarged == null) {
            Map<BoxId, Rect> bounds = new HashMap<>();
            List<Segment> segments = new ArrayList<>();
            for (CableLine line : cables.lines()) {
                if (line.kind() != CableLine.Kind.CABLE) {
                    LineParts.parts(line.points()).forEach(part -> segments.add(new Segment(line, part)));
                }
            }
            for (Placed box : arrangement.boxes()) {
                if (box.kind() == Kind.SWITCH || box.kind() == Kind.SITE_LINK) {
                    Rect large = enlarge(box, segments);
                    bounds.put(box.id(), large);
                    double needed = box.kind() == Kind.SWITCH ? Math.min(names.width(box) + Pixels.BESIDE_NAME, ABBREVIATED) : 0;
                    leastNamed = Math.max(leastNamed, needed / large.width());
                }
            }
            enlarged = bounds;
        }
        return enlarged;
    }

    /// A box may cover the end of its own trunk or site link, but no corner, arrow or other line.
    private Rect enlarge(Placed box, List<Segment> segments) {
        Rect at = box.bounds();
        Rect near = at.grown(LABEL_GROWTH + 1);
        List<Rect> taken = new ArrayList<>();
        for (Segment segment : segments) {
            if (segment.part.overlaps(near) && !(segment.line.kind() != CableLine.Kind.UPLINK && segment.part.overlaps(at.grown(1)))) {
                taken.add(segment.part.grown(CLEARANCE));
            }
        }
        for (Placed other : arrangement.children(box.parent())) {
            if (!other.id().equals(box.id())) {
                taken.add(other.bounds().grown(SWITCH_GROWTH));
            }
        }
        Rect room = near;
        if (!box.parent().equals(BoxId.ROOT)) {
            Rect place = arrangement.find(box.parent()).orElseThrow().bounds();
            taken.add(new Rect(place.x(), place.y(), Sizes.TITLE, Sizes.HEADER));
            room = place.grown(-2 * CLEARANCE);
        }
        double growth = box.kind() == Kind.SWITCH ? SWITCH_GROWTH : LABEL_GROWTH;
        double left = Math.max(at.x() - growth, room.x());
        double top = Math.max(at.y() - SWITCH_GROWTH, room.y());
        Rect wide = extend(at, new Rect(left, at.y(), at.x() - left, at.height()), taken);
        wide = extend(wide, new Rect(at.right(), at.y(), Math.min(growth, room.right() - at.right()), at.height()), taken);
        Rect high = extend(wide, new Rect(wide.x(), top, wide.width(), at.y() - top), taken);
        return extend(high, new Rect(wide.x(), at.bottom(), wide.width(), Math.min(SWITCH_GROWTH, room.bottom() - at.bottom())), taken);
    }

    private static Rect extend(Rect box, Rect strip, List<Rect> taken) {
        return strip.width() <= 0 || strip.height() <= 0 || taken.stream().anyMatch(strip::overlaps) ? box : box.union(strip);
    }
}
