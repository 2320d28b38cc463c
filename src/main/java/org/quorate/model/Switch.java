package org.quorate.model;

import java.util.List;
import java.util.Optional;

/// @param place    the [Rack] or [Site] it stands in
/// @param networks the [Network]s it carries
/// @param uplinks  the switches that it is connected to; empty: all others that name none
public record Switch(ElementId id, String name, Optional<ElementId> place, List<ElementId> networks,
                     List<PowerSupply> supplies, List<ElementId> uplinks) implements Equipment {

    public Switch {
        networks = List.copyOf(networks);
        supplies = List.copyOf(supplies);
        uplinks = List.copyOf(uplinks);
    }

    /// Whether it lists this network, or none.
    public boolean carries(ElementId network) {
        return networks.isEmpty() || networks.contains(network);
    }

    @Override
    public Switch withPlace(Optional<ElementId> newPlace) {
        return new Switch(id, name, newPlace, networks, supplies, uplinks);
    }

    public Switch withNetworks(List<ElementId> newNetworks) {
        return new Switch(id, name, place, newNetworks, supplies, uplinks);
    }

    @Override
    public Switch withSupplies(List<PowerSupply> newSupplies) {
        return new Switch(id, name, place, networks, newSupplies, uplinks);
    }
}
