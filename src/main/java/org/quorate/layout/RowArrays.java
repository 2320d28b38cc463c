package org.quorate.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Laid.Child;
import org.quorate.model.Diagram;
import org.quorate.model.Diagram.Point;

/// The storage arrays that are beside the switches above the racks of a site, where they need no row of their own.
///
/// @param automatic without a stored position
record RowArrays(List<Laid> automatic, List<Child> pinned) {

    static final RowArrays NONE = new RowArrays(List.of(), List.of());

    static boolean areAllowedIn(Box place) {
        return place.kind() == Kind.SITE && place.children(Kind.RACK).findAny().isPresent()
                && place.children(Kind.SWITCH).findAny().isPresent();
    }

    /// An array that was shown lower down, or stored beside a rack, stays there.
    static RowArrays of(Box place, List<Laid> arrays, Pins pins) {
        if (arrays.isEmpty() || !areAllowedIn(place)) {
            return NONE;
        }
        Pins within = pins.within(place.id(), pins.room());
        double lowest = SwitchRow.lowest(place);
        double racksTop = place.children(Kind.RACK).flatMap(rack -> rack.id().element().flatMap(pins.diagram()::spot).stream())
                .map(Diagram.Spot::at).flatMap(Optional::stream).mapToDouble(Point::y).min().orElse(Double.POSITIVE_INFINITY);
        RowArrays found = new RowArrays(new ArrayList<>(), new ArrayList<>());
        for (Laid array : arrays) {
            Point at = within.decided(array).orElse(null);
            if (at == null && within.stay(array).filter(seat -> seat.y() > lowest).isEmpty()) {
                found.automatic.add(array);
            } else if (at != null && at.y() <= lowest && at.y() + array.height() <= racksTop) {
                found.pinned.add(SwitchRow.inside(array, at));
            }
        }
        return found;
    }

    RowArrays withoutAutomatic() {
        return new RowArrays(List.of(), pinned);
    }

    boolean contains(Box box) {
        return automatic.stream().anyMatch(array -> array.box().id().equals(box.id()))
                || pinned.stream().anyMatch(array -> array.laid().box().id().equals(box.id()));
    }
}
