package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.compose.Offer;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Rack;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Moves the cables of equipment from the switches of its old rack to those of its new rack in the same site.
public final class RackCables {

    private static final int NAMED = 4;

    private RackCables() {
    }

    static Optional<Offer> after(Topology before, Topology now) {
        List<Equipment> moved = recabled(before, now);
        if (moved.isEmpty()) {
            return Optional.empty();
        }
        String effect = "%s %s still connected to a switch of another rack".formatted(
                Names.listed(moved.stream().map(Equipment::name).toList(), NAMED), Count.form(moved.size(), "is", "are"));
        Edit edit = Edit.of("Connect to the switches of the new rack",
                design -> Edit.put("", recabled(before, design.topology())).apply(design));
        return Optional.of(new Offer(effect, edit, moved.stream().map(Equipment::id).toList()));
    }

    private static List<Equipment> recabled(Topology before, Topology now) {
        List<Equipment> recabled = new ArrayList<>();
        PlaceTree places = PlaceTree.of(now);
        for (Equipment equipment : now.all(Equipment.class).toList()) {
            Optional<ElementId> oldRack = before.find(equipment.id(), Equipment.class).flatMap(Equipment::place);
            if (!oldRack.equals(equipment.place()) && oldRack.flatMap(places::site).equals(places.site(equipment))) {
                Optional.of(followed(equipment, oldRack, now)).filter(each -> !each.equals(equipment)).ifPresent(recabled::add);
            }
        }
        return recabled;
    }

    /// Replaces each switch of the old rack by the one at the same position in the new rack. A cable stays if that rack has no switch for
    /// its network, or if the equipment already uses that switch, because two paths would then become one.
    public static Equipment followed(Equipment moved, Optional<ElementId> oldRack, Topology topology) {
        List<ElementId> used = Ports.of(moved).stream().flatMap(port -> port.through().stream()).toList();
        return (Equipment) Ports.changeAll(moved, port -> {
            int position = port.through().map(switches(oldRack, port, topology)::indexOf).orElse(-1);
            List<ElementId> near = switches(moved.place(), port, topology);
            boolean isInRack = topology.find(moved.place(), Rack.class).isPresent();
            boolean hasCounterpart = isInRack && position >= 0 && position < near.size() && !used.contains(near.get(position));
            return hasCounterpart ? new Port(port.network(), Optional.of(near.get(position)), port.address()) : port;
        });
    }

    private static List<ElementId> switches(Optional<ElementId> rack, Port port, Topology topology) {
        return topology.all(Switch.class).filter(each -> rack.isPresent() && each.place().equals(rack) && each.carries(port.network()))
                .map(Switch::id).toList();
    }
}
