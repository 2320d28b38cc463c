package org.quorate.layout;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.layout.Box.Kind;
import org.quorate.model.ElementId;

/// Removes the fence devices that are behind a shield from an arrangement, and shrinks their band to the rest. Devices that must all
/// succeed are shown together.
///
/// @param shown the devices that are shown anyway
record DeviceFilter(Arrangement whole, Set<ElementId> shown) {

    /// below the lowest device: the heading, which needs more room from afar
    private static final double FOOT = 50;

    Map<BoxId, Placed> boxes() {
        Map<BoxId, Placed> kept = new LinkedHashMap<>();
        for (Placed placed : whole.boxes()) {
            boolean isInBand = placed.kind() == Kind.FENCE_STRIP
                    || whole.find(placed.parent()).filter(parent -> parent.kind() == Kind.FENCE_STRIP).isPresent();
            if (placed.id().equals(FenceBand.ID)) {
                band(placed, kept);
            } else if (!isInBand && (placed.kind() != Kind.FENCE_DEVICE || isShown(placed.box()))) {
                kept.put(placed.id(), placed);
            }
        }
        return kept;
    }

    private boolean isShown(Box box) {
        if (box.kind() == Kind.FENCE_DEVICE) {
            return box.rows() == 0 || box.id().element().filter(shown::contains).isPresent();
        }
        return box.children().stream().anyMatch(this::isShown);
    }

    private void band(Placed band, Map<BoxId, Placed> kept) {
        List<Placed> groups = new ArrayList<>();
        List<Placed> contents = new ArrayList<>();
        for (Placed group : whole.children(band.id())) {
            List<Placed> members = whole.children(group.id()).stream().filter(member -> isShown(member.box())).toList();
            around(members).ifPresent(used -> groups.add(with(group, members, downTo(group.bounds(), used.bottom()))));
            for (Placed member : members) {
                contents.add(member);
                contents.addAll(whole.children(member.id()));
            }
        }
        around(groups).ifPresent(used -> {
            Rect narrowed = new Rect(used.x(), band.bounds().y(), used.width(), 0);
            kept.put(band.id(), with(band, groups, downTo(narrowed, Math.min(band.bounds().bottom(), used.bottom() + FOOT))));
        });
        groups.forEach(group -> kept.put(group.id(), group));
        contents.forEach(content -> kept.put(content.id(), content));
    }

    private static Optional<Rect> around(List<Placed> boxes) {
        return boxes.stream().map(Placed::bounds).reduce(Rect::union);
    }

    private static Rect downTo(Rect rect, double bottom) {
        return new Rect(rect.x(), rect.y(), rect.width(), bottom - rect.y());
    }

    private static Placed with(Placed strip, List<Placed> children, Rect bounds) {
        return new Placed(strip.box().withChildren(children.stream().map(Placed::box).toList()), bounds, strip.parent(), false);
    }
}
