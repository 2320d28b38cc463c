package org.quorate.compose.cabling;

import java.util.List;
import java.util.Optional;
import org.quorate.model.DirectCable;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Port;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// Gives a machine the ports that another one of its role has.
public final class PeerPorts {

    private PeerPorts() {
    }

    /// Returns the peer's ports without addresses, except those of direct cables. A port has no cable if the peer's switch serves only
    /// another rack or site.
    public static List<Port> of(Machine peer, Machine machine, Topology topology) {
        DevicePlace place = DevicePlace.of(topology, machine);
        DevicePlace ofPeer = DevicePlace.of(topology, peer);
        return peer.ports().stream().filter(port -> !DirectCable.isIn(topology, port)).map(port -> {
            Optional<ElementId> through = topology.find(port.through(), Switch.class)
                    .filter(device -> serves(DevicePlace.of(topology, device), place, ofPeer)).map(Switch::id);
            return new Port(port.network(), through, Optional.empty());
        }).toList();
    }

    /// A switch in the peer's own rack may be one of several top-of-rack switches.
    private static boolean serves(DevicePlace ofSwitch, DevicePlace place, DevicePlace ofPeer) {
        boolean isTopOfRack = ofSwitch.rack().isPresent() && ofSwitch.rack().equals(ofPeer.rack());
        return place.site().equals(ofPeer.site()) && (!isTopOfRack || place.rack().equals(ofPeer.rack()));
    }
}
