package org.quorate.compose.cabling;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.compose.DesignOrigin;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;

/// Connects new shared storage as the cabling dialog would, if the networks and switches of the design suffice.
public final class StorageCables {

    private StorageCables() {
    }

    /// Returns the storage with its ports, or unchanged. The cables of an imported cluster are never guessed.
    ///
    /// @param design without the storage
    public static SharedStorage addedTo(SharedStorage storage, Design design) {
        Topology topology = design.topology();
        if (DesignOrigin.isImported(topology) || topology.all(Switch.class).findAny().isEmpty()) {
            return storage;
        }
        Design withStorage = Edit.put("", storage).apply(design);
        Facts facts = Facts.of(withStorage.topology());
        CabledDevices devices = new CabledDevices(withStorage.topology(), facts, List.of(storage.id()));
        List<CableRow> rows =
                RowProposal.of(withStorage, facts, devices).stream().filter(row -> topology.find(row.id()).isPresent()).toList();
        Topology cabled = new CableLayer(withStorage, facts, devices, rows, true).lay().design().topology();
        return cabled.find(storage.id(), SharedStorage.class)
                .filter(each -> each.ports().stream().allMatch(port -> fits(port, topology))).orElse(storage);
    }

    /// A port fits if its switch already carries the network, hosts use that network, and it is not for Fibre Channel.
    private static boolean fits(Port port, Topology topology) {
        Optional<Switch> carrier = topology.find(port.through(), Switch.class).filter(each -> each.carries(port.network()));
        return carrier.isPresent() && topology.all(Host.class).anyMatch(host -> !Ports.on(host, port.network()).isEmpty())
                && topology.all(SharedStorage.class).filter(other -> !Ports.on(other, port.network()).isEmpty())
                        .noneMatch(other -> other.protocol().filter("FC"::equalsIgnoreCase).isPresent());
    }
}
