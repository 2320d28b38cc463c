package org.quorate.drawing.scene;

import java.util.Set;

/// What a drawing speaks of: the links of all elements that it shows, beside those of the selection, and what keeps its colours.
public enum Overlay {

    NONE(Set.of()),
    POWER(Set.of(LinkKind.POWER_A, LinkKind.POWER_B)),
    NETWORK(Set.of(LinkKind.RING, LinkKind.CABLE, LinkKind.OPEN_PORT, LinkKind.TRUNK, LinkKind.UPLINK, LinkKind.STORAGE,
            LinkKind.QUORUM_DEVICE, LinkKind.SITES)),
    FENCING(Set.of(LinkKind.FENCING)),
    QUORUM(Set.of(LinkKind.RING, LinkKind.TRUNK, LinkKind.UPLINK, LinkKind.SITES, LinkKind.QUORUM_DEVICE)),
    PLACEMENT(Set.of(LinkKind.LOCATION)),
    SERVICES(Set.of(LinkKind.ORDER, LinkKind.COLOCATION, LinkKind.APART)),
    FINDINGS(Set.of());

    private final Set<LinkKind> kinds;

    Overlay(Set<LinkKind> kinds) {
        this.kinds = kinds;
    }

    public Set<LinkKind> kinds() {
        return kinds;
    }
}
