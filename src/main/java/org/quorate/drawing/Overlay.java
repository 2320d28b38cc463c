package org.quorate.drawing;

import java.util.Optional;
import java.util.Set;
import org.quorate.layout.BoxId;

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

    /// What its signs mean.
    public Legend legend() {
        return switch (this) {
            case NONE -> Legend.general();
            case POWER -> Legend.power();
            case NETWORK -> Legend.network();
            case FENCING -> Legend.fencing();
            case QUORUM -> Legend.quorum();
            case PLACEMENT -> Legend.placement();
            case SERVICES -> Legend.services();
            case FINDINGS -> Legend.findings();
        };
    }

    /// The boxes that keep their colours; empty: all.
    public Optional<Set<BoxId>> lit(Drawing drawing) {
        return switch (this) {
            case QUORUM -> Optional.of(drawing.voters());
            case FINDINGS -> Optional.of(drawing.found());
            case NONE, POWER, NETWORK, FENCING, PLACEMENT, SERVICES -> Optional.empty();
        };
    }
}
