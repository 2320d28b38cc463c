package org.quorate.layout;

import java.util.List;
import java.util.Optional;

/// One line that leaves a box: a cable, or all cables from the inside of a collapsed box to one other box.
///
/// @param to the visible box at the other end; empty: not stated
public record Lead(Optional<BoxId> to, List<Cable> cables) {

    public Lead {
        cables = List.copyOf(cables);
    }

    /// Whether this line stands for anything but a single cable of the box that it leaves.
    public boolean isBundle(BoxId from) {
        return cables.size() > 1 || !from.equals(BoxId.of(cables.getFirst().from().element()));
    }
}
