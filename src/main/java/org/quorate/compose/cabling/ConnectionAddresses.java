package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Remote;
import org.quorate.compose.DesignOrigin;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Gives remote and guest nodes their missing connection addresses, after the hosts are cabled.
final class ConnectionAddresses {

    private static final int NAMED = 4;

    private final CablingDraft draft;
    private final Facts facts;
    private final CabledDevices devices;
    private final FreeAddresses addresses;
    private final List<String> addressed = new ArrayList<>();

    ConnectionAddresses(CablingDraft draft, Facts facts, CabledDevices devices, FreeAddresses addresses) {
        this.draft = draft;
        this.facts = facts;
        this.devices = devices;
        this.addresses = addresses;
    }

    /// An imported cluster already reaches these nodes by name, and a new address would break their connections.
    void assign(List<CableRow> rows) {
        if (DesignOrigin.isImported(draft.original())) {
            return;
        }
        ConnectionPorts ports = new ConnectionPorts(draft.result().topology());
        for (Remote remote : facts.remotes()) {
            Optional<Machine> machine = draft.original().find(remote.node().machine(), Machine.class);
            if (remote.writtenAddress().isEmpty() && machine.filter(this::isCabled).isPresent()) {
                Machine cabled = draft.get(machine.orElseThrow().id(), Machine.class);
                ports.portAddress(cabled).or(() -> addressVm(cabled, ports, rows)).ifPresent(address -> {
                    draft.put(ConnectionPorts.withAddress(draft.original(), remote.resource(), address));
                    addressed.add(remote.node().name());
                });
            }
        }
    }

    /// A VM without a fixed host can run on any cluster node.
    private boolean isCabled(Machine machine) {
        return machine instanceof VirtualMachine vm && vm.host().isEmpty()
                ? facts.nodes().clusterNodes().stream().allMatch(node -> devices.includes(node.machine()))
                : devices.includes(Optional.of(machine.id()));
    }

    /// Gives a VM a port with a free address. The port has no switch, because a VM uses the cables of its host.
    private Optional<String> addressVm(Machine machine, ConnectionPorts ports, List<CableRow> rows) {
        if (!(machine instanceof VirtualMachine) || machine.ports().stream().anyMatch(Port::isDynamic)) {
            return Optional.empty();
        }
        Optional<CableRow> row = ports.networks(Optional.of(machine)).stream().map(Network::id)
                .flatMap(network -> rows.stream().filter(each -> each.id().equals(network) && each.subnet().isPresent())).findFirst();
        Optional<String> address = row.flatMap(each -> addresses.take(each, List.of()));
        if (address.isPresent()) {
            List<Port> own = Ports.on(machine, row.orElseThrow().id());
            Port port = new Port(row.orElseThrow().id(), own.stream().findFirst().flatMap(Port::through), address);
            draft.put(own.isEmpty() ? machine.withPorts(List.of(port))
                    : PortEdits.with(machine, Part.port(machine.id(), machine.ports().indexOf(own.getFirst()) + 1), Optional.of(port)));
        }
        return address;
    }

    Optional<String> note() {
        return addressed.isEmpty() ? Optional.empty() : Optional.of("Sets the connection %s of %s."
                .formatted(Count.form(addressed.size(), "address", "addresses"), Names.listed(addressed, NAMED)));
    }
}
