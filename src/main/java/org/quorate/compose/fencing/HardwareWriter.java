package org.quorate.compose.fencing;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.fencing.NodeValues.Outlet;
import org.quorate.fencing.FencingDraft;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Pdu;
import org.quorate.model.PowerSupply;
import org.quorate.model.Rack;

/// Stores the entered values in hosts and PDUs, also where they do not yet suffice for a fence device.
final class HardwareWriter {

    private final FencingSetup setup;
    private final ExistingFencing existing;
    private final FencingDraft draft;
    private final Map<String, Pdu> pdus = new HashMap<>();

    HardwareWriter(FencingSetup setup, FencingDraft draft) {
        this.setup = setup;
        this.draft = draft;
        existing = setup.existing();
        draft.all(Pdu.class).forEach(pdu -> pdus.putIfAbsent(pdu.name(), pdu));
    }

    Optional<ElementId> pdu(String name) {
        return Optional.ofNullable(pdus.get(name)).map(Pdu::id);
    }

    void write(Node node) {
        NodeValues values = setup.values(node);
        if (setup.level(FencingMethod.PDU).isPresent()) {
            values.pdus().forEach(pdu -> writePdu(pdu, node));
        }
        existing.host(node).ifPresent(read -> {
            Host host = read;
            for (PlannedLevel level : setup.levels()) {
                boolean entered = !values.agrees(existing.values(node), level.method());
                boolean isNew = existing.of(node).devices(level.method()).isEmpty() && setup.gives(level, node);
                host = switch (level.method()) {
                    case IPMI -> entered ? withBmc(host, known(values.bmc())) : host;
                    case PDU -> entered ? withOutlets(host, values, existing.values(node)) : host;
                    case SBD_DISK, WATCHDOG -> entered || isNew ? host.withWatchdog(known(values.watchdog())) : host;
                    case HYPERVISOR, SCSI, KDUMP, OTHER -> host;
                };
            }
            draft.put(host);
        });
    }

    private void writePdu(String name, Node node) {
        Optional<String> address = known(setup.pduAddress(name));
        Pdu pdu = pdus.get(name);
        if (pdu == null && existing.pduDevices(name).isEmpty()) {
            Optional<ElementId> rack = setup.design().topology().find(existing.host(node).flatMap(Host::place), Rack.class).map(Rack::id);
            put(new Pdu(draft.freeId(Pdu.class, name), name, rack, Optional.empty(), address, Optional.empty(), Optional.empty(),
                    Optional.empty()));
        } else if (pdu != null && !setup.pduAddress(name).equals(existing.pduAddress(name))) {
            put(new Pdu(pdu.id(), name, pdu.rack(), pdu.feed(), address, pdu.port(), pdu.outlets(), pdu.amperes()));
        }
    }

    private void put(Pdu pdu) {
        pdus.put(pdu.name(), pdu);
        draft.put(pdu);
    }

    private static Host withBmc(Host host, Optional<String> address) {
        return host.withController(Optional.of(host.controller().map(bmc -> bmc.withAddress(address))
                .orElseGet(() -> new ManagementController(address, Optional.empty(), Optional.empty(), Optional.empty()))));
    }

    private Host withOutlets(Host host, NodeValues values, NodeValues read) {
        return host.withSupplies(IntStream.range(0, values.outlets().size()).mapToObj(index -> {
            Outlet outlet = values.outlet(index);
            // A supply that is connected directly to a power feed has no PDU name.
            boolean onFeed = index < host.supplies().size() && outlet.pdu().isEmpty() && read.outlet(index).pdu().isEmpty();
            return new PowerSupply(onFeed ? host.supplies().get(index).source() : pdu(outlet.pdu()), known(outlet.number()));
        }).toList());
    }

    private static Optional<String> known(String value) {
        return Optional.of(value).filter(text -> !text.isEmpty());
    }
}
