package org.quorate.model;

import java.util.List;
import java.util.Optional;

/// The connection between two sites.
///
/// @param roundTrip round-trip time in milliseconds
/// @param networks  the [Network]s that it carries; empty: all
public record SiteLink(ElementId id, String name, ElementId from, ElementId to, Optional<Double> roundTrip, List<ElementId> networks)
        implements PhysicalElement {

    public SiteLink {
        networks = List.copyOf(networks);
    }

    public boolean carries(ElementId network) {
        return networks.isEmpty() || networks.contains(network);
    }
}
