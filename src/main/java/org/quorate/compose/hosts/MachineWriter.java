package org.quorate.compose.hosts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.quorate.analysis.Facts;
import org.quorate.compose.hosts.MachineEdit.Refused;
import org.quorate.compose.hosts.MachineEdit.Row;
import org.quorate.compose.hosts.MachineEdit.Source;
import org.quorate.compose.hosts.MachineEdit.Warning;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Site;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.DirectCabling;
import org.quorate.simulate.fencing.OutletFencing;

/// Writes many rows to a design in one pass: first names, then roles, then the other values.
final class MachineWriter {

    private static final MachineColumn NAME = MachineColumn.of(MachineField.NAME);
    private static final MachineColumn ROLE = MachineColumn.of(MachineField.ROLE);
    private static final Comparator<MachineColumn> ORDER =
            Comparator.comparing(MachineColumn::field).thenComparingInt(MachineColumn::index);

    private final MachineKind kind;
    private final List<Row> rows;
    private final Source source;
    private final Inventory before;
    private final RowNames names;
    private final RowRoles conversions;
    private final Inventory inventory;
    private final NetworkWriter network;
    private final PlaceWriter places;
    private final RoleWriter roles;
    private final SharedValues shared = new SharedValues();
    /// The rows whose names were accepted, by index.
    private final Map<Integer, MachineRow> accepted = new TreeMap<>();
    private final List<Refused> refused = new ArrayList<>();
    private final List<Warning> warnings = new ArrayList<>();

    MachineWriter(Design design, Facts facts, MachineKind kind, List<Row> rows, Source source) {
        this.kind = kind;
        this.rows = rows;
        this.source = source;
        before = new Inventory(design, facts);
        names = new RowNames(before, design, kind, rows);
        Facts ofNamed = names.design().equals(design) ? facts : Facts.of(names.design().topology());
        conversions = new RowRoles(names.design(), ofNamed, kind, source == Source.TABLE ? withAcceptedNames() : List.of());
        inventory = new Inventory(conversions.design(), conversions.facts());
        network = new NetworkWriter(inventory);
        places = new PlaceWriter(inventory);
        roles = new RoleWriter(inventory, network);
    }

    /// A row whose name is rejected has no values here.
    private List<Row> withAcceptedNames() {
        return IntStream.range(0, rows.size())
                .mapToObj(index -> names.refusal(index).isEmpty() ? rows.get(index) : new Row(Optional.empty(), Map.of())).toList();
    }

    MachineEdit write() {
        IntStream.range(0, rows.size()).forEach(index -> attempt(index, NAME, () -> accepted.put(index, identify(index))));
        // The quorum device comes last: another row may give it up, and its algorithm depends on the number of cluster nodes.
        List.copyOf(accepted.keySet()).stream().filter(index -> rows.get(index).values().containsKey(ROLE))
                .sorted(Comparator.comparing(this::isQuorumDevice)).forEach(index -> attempt(index, ROLE, () -> writeRole(index)));
        // The addresses of nodes decide which other VMs are on their links.
        accepted.entrySet().stream().sorted(Comparator.comparing(row -> row.getValue().isVmWithoutNode()))
                .forEach(row -> writeValues(row.getKey(), row.getValue()));
        if (source == Source.FILE) {
            warnOfSharedAddresses();
        }
        accepted.forEach((index, row) -> omitEmptyQuorumHost(rows.get(index), row));
        places.finish();
        followOutlets();
        Map<Integer, ElementId> networks = network.finish();
        Design design = DirectCabling.withoutLooseEnds(named(inventory.design()));
        for (Map.Entry<Integer, ElementId> link : networks.entrySet()) {
            design = LinkNetworks.assign(design, link.getKey(), link.getValue());
        }
        return new MachineEdit(design, refused.stream().sorted(Comparator.comparingInt(Refused::row)).toList(), warnings,
                conversions.assumed());
    }

    private void followOutlets() {
        OutletFencing fencing = new OutletFencing(inventory.facts(), id -> inventory.find(Optional.of(id), Primitive.class).orElseThrow(),
                inventory::put);
        for (MachineRow row : accepted.values()) {
            Optional<Host> before = row.host().flatMap(host -> inventory.original().find(host.id(), Host.class));
            if (before.isPresent() && row.fencedNode().isPresent()) {
                fencing.follow(row.fencedNode().get(), before.get(), row.host().orElseThrow());
            }
        }
    }

    private void writeValues(int index, MachineRow row) {
        rows.get(index).values().keySet().stream().filter(column -> !column.equals(NAME) && !column.equals(ROLE)).sorted(ORDER)
                .forEach(column -> attempt(index, column, () -> write(index, row, column)));
    }

    /// The Table view marks such cells itself.
    private void warnOfSharedAddresses() {
        List<MachineColumn> columns = rows.stream().flatMap(row -> row.values().keySet().stream())
                .filter(column -> column.field() == MachineField.ADDRESS || column.field() == MachineField.BMC_ADDRESS)
                .distinct().sorted(ORDER).toList();
        Conflicts conflicts = new Conflicts(List.copyOf(accepted.values()), columns);
        accepted.forEach((index, row) -> {
            for (MachineColumn column : columns) {
                conflicts.of(row, column).ifPresent(conflict -> warnings.add(new Warning(index, conflict)));
            }
        });
    }

    private void attempt(int index, MachineColumn column, Runnable writing) {
        try {
            writing.run();
        } catch (IllegalArgumentException invalid) {
            refused.add(new Refused(index, column, String.valueOf(invalid.getMessage()), true));
        }
    }

    /// A row whose name is rejected is skipped, because its values are for another machine.
    private MachineRow identify(int index) {
        Row row = rows.get(index);
        names.refusal(index).ifPresent(reason -> CellValues.require(false, reason));
        if (row.target().isPresent()) {
            return new MachineRow(inventory, kind, conversions.machine(index).orElse(row.target().get()));
        }
        String name = CellValues.text(row.text(MachineField.NAME))
                .orElseThrow(() -> new IllegalArgumentException("A new " + kind.noun() + " needs a name."));
        CellValues.require(inventory.named(Host.class, name).isEmpty() && inventory.named(VirtualMachine.class, name).isEmpty(),
                "A host or VM is already named " + name + ".");
        Machine machine = kind == MachineKind.HOST ? Host.named(inventory.fresh().id(Host.class, name), name)
                : VirtualMachine.named(inventory.fresh().id(VirtualMachine.class, name), name);
        inventory.put(machine);
        return new MachineRow(inventory, kind, machine.id());
    }

    private boolean isQuorumDevice(int index) {
        return Role.QUORUM_DEVICE.matches(rows.get(index).text(MachineField.ROLE));
    }

    private void writeRole(int index) {
        MachineRow row = Objects.requireNonNull(accepted.get(index));
        conversions.refusal(index).ifPresent(reason -> CellValues.require(false, reason));
        Role role = Role.parse(rows.get(index).text(MachineField.ROLE), kind);
        if (source == Source.FILE && row.role() != role && row.role() != Role.NONE) {
            refused.add(
                    new Refused(index, ROLE, "An import deletes nothing, so existing roles stay. Change them in the Table view.", false));
        } else {
            accepted.put(index, roles.write(row, role));
        }
    }

    private void write(int index, MachineRow row, MachineColumn column) {
        String text = rows.get(index).values().getOrDefault(column, "");
        if (column.field() == MachineField.BOND_SWITCH) {
            CellValues.text(text).ifPresent(name -> network.bondSwitch(row, column.index(), name));
            return;
        }
        Optional<MachineRow> old = rows.get(index).target().map(id -> new MachineRow(before, kind, id));
        Optional<String> lock = row.lock(column);
        if (text.equals(old.map(each -> each.text(column)).orElse("")) && (text.isEmpty() || lock.isPresent())) {
            return;
        }
        if (source == Source.FILE && column.field() == MachineField.RUNS_ON && row.role().isManaged()) {
            PreferredNode.write(row, text).ifPresent(reason -> refused.add(new Refused(index, column, reason, false)));
            return;
        }
        shared.claim(row, old, column, text);
        if (text.equals(row.text(column))) {
            return;
        }
        lock.ifPresentOrElse(reason -> refused.add(new Refused(index, column, reason, false)), () -> set(row, column, text));
        if (source == Source.FILE && column.field() == MachineField.BMC_ADDRESS && lock.isEmpty()) {
            otherDeviceAddress(row).ifPresent(warning -> warnings.add(new Warning(index, warning)));
        }
    }

    /// A file does not overrule a fence device that differs from its BMC, because that would hide a fault of the real cluster.
    private static Optional<String> otherDeviceAddress(MachineRow row) {
        Optional<String> bmc = row.bmc().flatMap(ManagementController::address);
        return row.deviceAddress().filter(address -> bmc.isPresent() && !bmc.get().equals(address))
                .map(address -> "Fence device %s still uses %s, but the BMC now has %s. Correct one of the addresses."
                        .formatted(row.bmcDevice().orElseThrow().name(), address, bmc.orElseThrow()));
    }

    private void set(MachineRow row, MachineColumn column, String text) {
        int index = column.index();
        switch (column.field()) {
            case RUNS_ON -> setComponent(row, "host", CellValues.text(text).map(name -> inventory.named(Host.class, name)
                    .orElseThrow(() -> new IllegalArgumentException("The host " + name + " does not exist. Add it under Hosts.")).id()));
            case RACK -> places.rack(row, CellValues.text(text));
            case ZONE -> setComponent(row, "zone",
                    CellValues.text(text).map(name -> inventory.provide(Site.class, name, id -> new Site(id, name, Optional.empty()))
                            .id()));
            case SITE -> places.site(row, CellValues.text(text));
            case CPUS -> setComponent(row, "cores", CellValues.cpus(text));
            case MEMORY -> setComponent(row, "memory", CellValues.memory(text));
            case ADDRESS -> network.address(row, index, CellValues.address(text));
            case SWITCH -> network.linkSwitch(row, index, CellValues.text(text));
            case BMC_ADDRESS -> network.bmcAddress(row, CellValues.address(text), source == Source.TABLE);
            case BMC_USER -> network.bmcUser(row, CellValues.text(text));
            case BMC_SWITCH -> network.bmcSwitch(row, CellValues.text(text));
            case WATCHDOG -> setComponent(row, "watchdog", CellValues.watchdog(text));
            case PDU -> places.pdu(row, index, CellValues.text(text));
            case OUTLET -> places.outlet(row, index, CellValues.outlet(text));
            case FEED -> places.feed(row, index, CellValues.text(text));
            case PDU_ADDRESS -> places.pduAddress(row, index, CellValues.address(text));
            case NAME, ROLE, BOND_SWITCH, FENCING -> throw new IllegalStateException(column.id() + " is not written by cell");
        }
    }

    private void setComponent(MachineRow row, String component, Optional<?> value) {
        inventory.put((Element) Components.with((Record) row.provideMachine(), component, value));
    }

    /// A new quorum device of which a file gives only the place needs no host.
    private void omitEmptyQuorumHost(Row given, MachineRow row) {
        if (source == Source.FILE && given.target().isEmpty() && row.member().orElse(null) instanceof QuorumDevice device
                && row.subject() instanceof Host host && host.equals(Host.named(host.id(), host.name()).withPlace(host.place()))) {
            inventory.put(device.withPlace(host.place()));
            inventory.remove(host);
        }
    }

    /// A cluster without a name cannot be set up, so its first node gives it one.
    private Design named(Design design) {
        boolean first = before.all(ClusterNode.class).findAny().isEmpty() && design.topology().all(ClusterNode.class).findAny().isPresent();
        return first && design.topology().cluster().name().isBlank() ? Changes.cluster(design, cluster -> cluster.withName("cluster"))
                : design;
    }
}
