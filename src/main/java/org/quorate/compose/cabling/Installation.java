package org.quorate.compose.cabling;

import java.util.List;
import java.util.Optional;
import org.quorate.compose.Offer;
import org.quorate.model.Design;
import org.quorate.model.DirectCable;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.PowerSupply;
import org.quorate.model.Rack;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;

/// Places, powers and cables a device, as if the user had moved it and accepted the offer to reconnect it. The site gets the switches,
/// feeds and site link that the device needs.
public final class Installation {

    private Installation() {
    }

    /// Moves a device of the design to a rack or site. A rack without PDUs gets as many as a host leaves behind.
    public static Design move(Design design, Equipment device, ElementId place) {
        Design equipped = device instanceof Host ? withPdus(design, device, place) : design;
        Topology topology = equipped.topology();
        Equipment placed = device.withPlace(Optional.of(place));
        Design moved = Edit.put("", placed).apply(equipped);
        boolean staysInSite = PlaceTree.of(topology).site(device).equals(PlaceTree.of(topology).site(place));
        if (staysInSite && !device.place().equals(placed.place()) && !hasPdus(topology, place)) {
            List<PowerSupply> direct = device.supplies().stream().map(supply -> bypassingPdu(supply, topology)).toList();
            moved = Replugging.rewired(Edit.put("", placed.withSupplies(direct)).apply(equipped), device, direct);
        }
        return accepted(Replugging.after(topology, moved.topology()), moved);
    }

    private static Design withPdus(Design design, Equipment device, ElementId place) {
        Topology topology = design.topology();
        if (topology.find(place, Rack.class).isEmpty() || hasPdus(topology, place) || device.place().equals(Optional.of(place))) {
            return design;
        }
        CablingDraft draft = new CablingDraft(design);
        for (Pdu old : device.supplies().stream().flatMap(supply -> topology.find(supply.source(), Pdu.class).stream()).distinct()
                .toList()) {
            String name = draft.fresh().next(old.name());
            Optional<Port> cable = old.port().map(port -> new Port(port.network(), port.through(), Optional.empty()));
            draft.put(new Pdu(draft.fresh().id(Pdu.class, name), name, Optional.of(place), old.feed(), Optional.empty(), cable,
                    old.outlets(), old.amperes()));
        }
        Design equipped = draft.result();
        return accepted(SiteCables.after(topology, equipped.topology()), equipped);
    }

    private static boolean hasPdus(Topology topology, ElementId place) {
        return topology.all(Pdu.class).anyMatch(pdu -> pdu.rack().equals(Optional.of(place)));
    }

    private static PowerSupply bypassingPdu(PowerSupply supply, Topology topology) {
        return SitePower.plugged(supply, topology.find(supply.source(), Pdu.class).flatMap(Pdu::feed).or(supply::source));
    }

    private static Design accepted(Optional<Offer> offer, Design design) {
        return offer.map(each -> each.edit().apply(design)).orElse(design);
    }

    /// Adds a device at its own place, with power cords and network cables like those of a model. Its ports get free addresses.
    /// One without a place shares the switches and power sources of the model.
    public static Design add(Design design, Equipment device, Equipment model) {
        Topology topology = design.topology();
        List<PowerSupply> cords = model.supplies().stream().map(supply -> new PowerSupply(supply.source(), Optional.empty())).toList();
        List<Port> ports = Ports.of(model).stream().filter(port -> !(device instanceof Switch) && !DirectCable.isIn(topology, port))
                .toList();
        Equipment beside = (Equipment) Ports.with(device.withPlace(model.place()).withSupplies(cords), FreeAddresses.like(ports, topology));
        if (beside instanceof Host host && model instanceof Host peer) {
            Optional<Port> cable = peer.bmcPort().map(port -> new Port(port.network(), port.through(), Optional.empty()));
            beside = host.withController(host.controller().map(bmc -> bmc.withPort(cable)));
        }
        return device.place().isEmpty() ? Edit.put("", beside.withPlace(Optional.empty())).apply(design)
                : move(Edit.put("", beside).apply(design), beside, device.place().get());
    }

    /// Gives a device of the design power cords like those of a model, from the PDUs of its rack or else from the feeds of its site.
    public static Design power(Design design, Equipment device, Equipment model) {
        CablingDraft draft = new CablingDraft(design);
        draft.put(device.withSupplies(new SitePower(draft).like(model, DevicePlace.of(design.topology(), device))));
        return draft.result();
    }
}
