package org.quorate.compose.cabling;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Port;

/// Reads the addresses of BMCs, wherever the design specifies them.
public final class BmcAddresses {

    private final Map<ElementId, String> ofDevices = new HashMap<>();

    public BmcAddresses(Facts facts) {
        for (FenceDevice device : facts.fencing().devices()) {
            if (device.agent() == FenceAgent.CONTROLLER && device.address().isPresent()) {
                for (String target : device.targets()) {
                    facts.nodes().find(target).flatMap(Node::machine)
                            .ifPresent(host -> ofDevices.putIfAbsent(host, device.address().orElseThrow()));
                }
            }
        }
    }

    /// Returns the address of the BMC or of its port, or else the one to which the fence device of the host connects.
    public Optional<String> of(Host host) {
        return host.controller().flatMap(ManagementController::address).or(() -> host.bmcPort().flatMap(Port::address))
                .or(() -> Optional.ofNullable(ofDevices.get(host.id())));
    }

    public static Host with(Host host, String address) {
        return host.withController(host.controller().map(bmc -> bmc.withAddress(Optional.of(address))));
    }
}
