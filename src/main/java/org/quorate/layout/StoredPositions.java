package org.quorate.layout;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.quorate.layout.Box.Kind;
import org.quorate.model.Diagram;
import org.quorate.model.Diagram.Size;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.ElementId;

/// Finds the positions and sizes that a design must store, so that it opens as an editing session has arranged it.
///
/// Only containers that differ from the packed layout are stored. Resources and the band of fence devices follow from the cluster's
/// configuration, so they are packed again.
@NullMarked
public final class StoredPositions {

    private final Containment containment;
    private final Map<ElementId, Spot> spots;

    private StoredPositions(Containment containment, Diagram diagram) {
        this.containment = containment;
        spots = new HashMap<>(diagram.spots());
    }

    /// Returns the diagram to store.
    ///
    /// @param diagram the one that is shown
    public static Diagram of(Arrangement shown, Diagram diagram) {
        StoredPositions stored = new StoredPositions(shown.containment(), diagram);
        stored.dropPositionsFromFormerPlaces(shown);
        stored.keepHostWidths(shown);
        PreviousPositions positions = PreviousPositions.NONE.after(shown, stored.diagram()).inPlaces(shown);
        stored.reproduce(Packing.arrange(shown.containment(), stored.diagram(), positions));
        return stored.diagram();
    }

    /// Returns the diagram for copies of some objects. It stores all that is shown in those that are sites or racks, because a copy would
    /// be packed differently from its original.
    public static Diagram inside(Collection<ElementId> objects, Arrangement shown, Diagram diagram) {
        StoredPositions stored = new StoredPositions(shown.containment(), diagram);
        for (ElementId object : objects) {
            shown.find(BoxId.of(object)).ifPresent(place -> stored.storeContents(place, shown));
        }
        return stored.diagram();
    }

    private void storeContents(Placed place, Arrangement shown) {
        if (!place.box().isOpenPlace()) {
            return;
        }
        storeSize(place);
        for (Placed box : shown.children(place.id())) {
            if (hasPosition(box, place) && !shown.isInSwitchRow(box)) {
                change(box, spot -> spot.withAt(Optional.of(shown.relative(box))));
            }
            storeContents(box, shown);
        }
    }

    private Diagram diagram() {
        return new Diagram(spots);
    }

    private Arrangement reopened() {
        return Packing.arrange(containment, diagram());
    }

    /// A VM that was moved from a site to a host still has its position in the site.
    private void dropPositionsFromFormerPlaces(Arrangement shown) {
        for (Placed host : hosts(shown)) {
            for (Placed box : shown.children(host.id())) {
                change(box, spot -> spot.withAt(spot.at().filter(shown.relative(box)::equals)));
            }
        }
    }

    /// A host that gained a column would push its neighbours aside.
    private void keepHostWidths(Arrangement shown) {
        Arrangement packed = reopened();
        for (Placed host : hosts(shown)) {
            if (packed.find(host.id()).orElseThrow().bounds().width() > host.bounds().width()) {
                storeSize(host);
            }
        }
    }

    /// Storing one container can change how the others are packed. Each round stores at least one more, so the rounds end.
    private void reproduce(Arrangement wanted) {
        List<Placed> places = wanted.boxes().stream().filter(PreviousPositions::isPlace).toList();
        Map<ElementId, Spot> before;
        do {
            before = Map.copyOf(spots);
            Arrangement packed = reopened();
            places.forEach(place -> storeDifferences(place, wanted, packed));
        } while (!before.equals(spots));
    }

    private void storeDifferences(Placed place, Arrangement wanted, Arrangement packed) {
        List<Placed> boxes =
                wanted.children(place.id()).stream().filter(box -> hasPosition(box, place) && !wanted.isInSwitchRow(box)).toList();
        if (boxes.stream().anyMatch(box -> !wanted.relative(box).equals(packed.relative(packed.find(box.id()).orElseThrow())))) {
            boxes.forEach(box -> change(box, spot -> spot.withAt(Optional.of(wanted.relative(box)))));
        }
        if (!size(place).equals(size(packed.find(place.id()).orElseThrow()))) {
            storeSize(place);
        }
    }

    private static boolean hasPosition(Placed box, Placed place) {
        return switch (box.kind()) {
            case SITE, RACK, SWITCH, HOST, VM, GROUP, SERVICE, STORAGE, QUORUM_DEVICE, FENCE_DEVICE, NOTE -> true;
            case PDU -> place.kind() != Kind.RACK;
            case ROOT, SITE_LINK, NETWORK, FENCE_STRIP, TRAY -> false;
        };
    }

    private void storeSize(Placed box) {
        change(box, spot -> spot.withSize(size(box)));
    }

    private void change(Placed box, UnaryOperator<Spot> change) {
        if (box.id().isElement()) {
            ElementId id = box.id().element().orElseThrow();
            Spot old = spots.getOrDefault(id, Spot.NONE);
            Spot changed = change.apply(old);
            if (!changed.equals(old)) {
                spots.put(id, changed);
            }
        }
    }

    private static Size size(Placed box) {
        return new Size(box.bounds().width(), box.bounds().height());
    }

    private static List<Placed> hosts(Arrangement arrangement) {
        return arrangement.boxes().stream().filter(box -> box.kind() == Kind.HOST).toList();
    }
}
