package org.quorate.compose.consequences;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Port;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;

/// Keeps a BMC on the port of its host that it shares. A BMC has either that port or its own cable, whichever was chosen last.
final class SharedBmcPorts {

    private SharedBmcPorts() {
    }

    static Design follow(Design before, Design after) {
        List<Host> changed = new ArrayList<>();
        for (Host now : after.topology().all(Host.class).toList()) {
            Optional<ManagementController> bmc = now.controller().filter(each -> each.sharedPort().isPresent());
            Optional<Host> old = before.topology().find(now.id(), Host.class).filter(each -> !each.equals(now));
            if (bmc.isPresent() && old.isPresent()) {
                changed.add(now.withController(Optional.of(followed(bmc.get(), old.get(), now, after.topology()))));
            }
        }
        return changed.isEmpty() ? after : Edit.put("", changed).apply(after);
    }

    private static ManagementController followed(ManagementController bmc, Host old, Host now, Topology topology) {
        if (!old.controller().flatMap(ManagementController::sharedPort).equals(bmc.sharedPort())) {
            // The BMC stays in its network only if the switch of the shared port carries it.
            Optional<Switch> device = topology.find(now.bmcPort().flatMap(Port::through), Switch.class);
            return bmc.withPort(bmc.port().filter(port -> device.map(each -> each.carries(port.network())).orElse(true))
                    .map(port -> new Port(port.network(), Optional.empty(), port.address())));
        }
        if (bmc.port().flatMap(Port::through).isPresent() && !old.controller().flatMap(ManagementController::port).equals(bmc.port())) {
            return bmc.withSharedPort(Optional.empty());
        }
        if (old.portSharedWithBmc().isEmpty()) {
            return bmc;
        }
        int index = old.portSharedWithBmc().orElseThrow() - 1;
        Port shared = old.ports().get(index);
        if (index < now.ports().size() && now.ports().get(index).equals(shared)) {
            return bmc;
        }
        if (now.ports().contains(shared)) {
            return bmc.withSharedPort(Optional.of(now.ports().indexOf(shared) + 1));
        }
        if (now.ports().size() >= old.ports().size()) {
            return bmc;
        }
        // The remaining port of a bond can have taken over its address.
        return bmc.withSharedPort(now.ports().stream().filter(port -> shared.through().isPresent() && port.through().equals(shared
                .through())
                && port.network().equals(shared.network())).findFirst().map(port -> now.ports().indexOf(port) + 1));
    }
}
