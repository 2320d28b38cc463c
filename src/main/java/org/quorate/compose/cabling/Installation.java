package org.quorate.compose.cabling;

import java.util.List;
import java.util.Optional;
import org.quorate.model.Design;
import org.quorate.model.DirectCable;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.PowerSupply;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;

/// Places, powers and cables a device, as if the user had moved it and accepted the offer to reconnect it. The site gets the switches,
/// feeds and site link that the device needs.
public final class Installation {

    private Installation() {
    }

    /// Moves a device of the design to a rack or site.
    public static Design move(Design design, Equipment device, ElementId place) {
        Design moved = Edit.put("", device.withPlace(Optional.of(place))).apply(design);
        return Replugging.after(design.topology(), moved.topology()).map(offer -> offer.edit().apply(moved)).orElse(moved);
    }

    /// Adds a device to a rack or site, with power cords and network cables like those of a model. Its ports get free addresses.
    public static Design add(Design design, Equipment device, Equipment model, ElementId place) {
        Topology topology = design.topology();
        List<PowerSupply> cords = model.supplies().stream().map(supply -> new PowerSupply(supply.source(), Optional.empty())).toList();
        List<Port> ports = Ports.of(model).stream().filter(port -> !(device instanceof Switch) && !DirectCable.isIn(topology, port))
                .toList();
        Equipment beside = (Equipment) Ports.with(device.withPlace(model.place()).withSupplies(cords), FreeAddresses.like(ports, topology));
        if (beside instanceof Host host && model instanceof Host peer) {
            Optional<Port> cable = peer.bmcPort().map(port -> new Port(port.network(), port.through(), Optional.empty()));
            beside = host.withController(host.controller().map(bmc -> bmc.withPort(cable)));
        }
        return move(Edit.put("", beside).apply(design), beside, place);
    }
}
