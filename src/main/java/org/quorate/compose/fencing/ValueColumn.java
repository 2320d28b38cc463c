package org.quorate.compose.fencing;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.address.PaddedAddress;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.fencing.NodeValues.Outlet;
import org.quorate.compose.table.Table;
import org.quorate.fencing.FenceEndpoint;
import org.quorate.fencing.SbdDefaults;
import org.quorate.model.Numbers;
import org.quorate.model.Pdu;
import org.quorate.text.Count;

/// A column of the fencing table that holds one value per node.
///
/// @param supply which power supply a PDU column is for, from 0
record ValueColumn(Kind kind, int supply) {

    private static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,63}";

    enum Kind {
        BMC("BMC address", "BMC address", "BMC addresses", 120),
        PDU("PDU", "PDU", "PDUs", 84),
        OUTLET("Outlet", "outlet number", "outlet numbers", 76),
        PDU_ADDRESS("PDU address", "PDU address", "PDU addresses", 110),
        HYPERVISOR("Hypervisor address", "hypervisor address", "hypervisor addresses", 150),
        VM("VM name", "VM name", "VM names", 110),
        WATCHDOG("Watchdog device", "watchdog device", "watchdog devices", 136);

        private final String title;
        private final String one;
        private final String many;
        private final int width;

        Kind(String title, String one, String many, int width) {
            this.title = title;
            this.one = one;
            this.many = many;
            this.width = width;
        }

        String counted(long count) {
            return Count.of(count, one, many);
        }

        String noun() {
            return one;
        }
    }

    /// @param pduAddresses whether to include the addresses of the PDUs
    static Stream<ValueColumn> of(PlannedLevel level, FencingSetup setup, boolean pduAddresses) {
        return switch (level.method()) {
            case IPMI -> Stream.of(new ValueColumn(Kind.BMC, 0));
            case PDU ->
                    IntStream
                            .range(0,
                                    Math.max(2,
                                            setup.nodes().stream().mapToInt(node -> setup.values(node).outlets().size()).max().orElse(0)))
                            .boxed().flatMap(supply -> Stream.of(Kind.PDU, Kind.OUTLET, Kind.PDU_ADDRESS)
                                    .filter(kind -> pduAddresses || kind != Kind.PDU_ADDRESS).map(kind -> new ValueColumn(kind, supply)));
            case HYPERVISOR -> Stream.of(Kind.HYPERVISOR, Kind.VM).filter(kind -> kind == Kind.VM || level.needsAddress())
                    .map(kind -> new ValueColumn(kind, 0));
            case SBD_DISK, WATCHDOG -> Stream.of(new ValueColumn(Kind.WATCHDOG, 0));
            case SCSI, KDUMP, OTHER -> Stream.empty();
        };
    }

    Table.Column heading() {
        return Table.Column.text(kind.name() + supply, kind == Kind.PDU ? "PDU " + (char) ('A' + supply) : kind.title, kind.width);
    }

    String text(FencingSetup setup, Node node) {
        NodeValues values = setup.values(node);
        return switch (kind) {
            case BMC -> values.bmc();
            case PDU -> values.outlet(supply).pdu();
            case OUTLET -> values.outlet(supply).number();
            case PDU_ADDRESS -> setup.pduAddress(values.outlet(supply).pdu());
            case HYPERVISOR -> values.hypervisor();
            case VM -> values.vm();
            case WATCHDOG -> values.watchdog();
        };
    }

    /// A PDU address needs a PDU, and a watchdog device is stored in the host.
    boolean isEditable(FencingSetup setup, Node node) {
        return kind == Kind.PDU_ADDRESS ? !setup.values(node).outlet(supply).pdu().isEmpty()
                : kind != Kind.WATCHDOG || setup.existing().host(node).isPresent();
    }

    /// A host need not have a second power supply.
    boolean isRequired(FencingSetup setup, Node node) {
        return supply < Math.max(1, setup.values(node).outlets().size());
    }

    /// Whether the value of a node can follow that of the node above. A guessed PDU, or an outlet of another, would power off another host.
    boolean countsUp(FencingSetup setup, Node above, Node node) {
        return switch (kind) {
            case PDU -> false;
            case OUTLET -> setup.values(above).outlet(supply).pdu().equals(setup.values(node).outlet(supply).pdu());
            case BMC, PDU_ADDRESS, HYPERVISOR, VM, WATCHDOG -> true;
        };
    }

    /// Identifies a value that no two nodes may share; empty if it may be shared.
    Optional<List<Object>> uniqueKey(FencingSetup setup, Node node) {
        NodeValues values = setup.values(node);
        Optional<List<Object>> key = switch (kind) {
            case BMC -> Optional.of(List.of(kind, values.bmc(),
                    setup.existing().bmcDevice(node).map(device -> FenceEndpoint.bmcSelector(device.primitive())).orElse(List.of())));
            case OUTLET -> Optional.of(List.of(kind, values.outlet(supply).pdu(), values.outlet(supply).number()));
            case VM -> Optional.of(List.of(kind, values.vm(), "at " + values.hypervisor()));
            case PDU, PDU_ADDRESS, HYPERVISOR, WATCHDOG -> Optional.empty();
        };
        return key.filter(parts -> !parts.contains(""));
    }

    String hint(FencingSetup setup, Node node) {
        return switch (kind) {
            case BMC, PDU_ADDRESS, HYPERVISOR -> "Address";
            case PDU, VM -> "Name";
            case OUTLET -> outletCount(setup, node).map(count -> "1–" + count).orElse("Number");
            case WATCHDOG -> "Path";
        };
    }

    private Optional<Integer> outletCount(FencingSetup setup, Node node) {
        return setup.existing().pdu(setup.values(node).outlet(supply).pdu()).flatMap(Pdu::outlets);
    }

    /// @throws IllegalArgumentException if the text is no value for this column
    FencingSetup with(FencingSetup setup, Node node, String text) {
        if (!text.isEmpty()) {
            check(setup, node, text);
        }
        NodeValues values = setup.values(node);
        Outlet outlet = values.outlet(supply);
        int supplies = setup.existing().host(node).map(host -> host.supplies().size()).orElse(0);
        return switch (kind) {
            case BMC -> setup.with(node, values.withBmc(text));
            // An outlet number is valid only for the PDU that it was entered for.
            case PDU ->
                    setup.with(node, values.withOutlet(supply, new Outlet(text, outlet.pdu().isEmpty() ? outlet.number() : ""), supplies));
            case OUTLET -> setup.with(node, values.withOutlet(supply, new Outlet(outlet.pdu(), text), supplies));
            case PDU_ADDRESS -> setup.withPduAddress(outlet.pdu(), text);
            case HYPERVISOR -> setup.with(node, values.withVm(text, values.vm()));
            case VM -> setup.with(node, values.withVm(values.hypervisor(), text));
            case WATCHDOG -> setup.with(node, values.withWatchdog(text.isEmpty() ? SbdDefaults.WATCHDOG_DEVICE : text));
        };
    }

    private void check(FencingSetup setup, Node node, String text) {
        switch (kind) {
            case BMC, PDU_ADDRESS, HYPERVISOR -> {
                PlannedLevel.require(!PaddedAddress.occursIn(text), PaddedAddress.REFUSAL);
                PlannedLevel.require(Addresses.isHost(text), "Enter an IP address or a host name.");
            }
            case PDU -> PlannedLevel.require(text.matches(NAME) || setup.existing().pdu(text).isPresent(),
                    "Enter the name of an existing or new PDU.");
            case OUTLET -> {
                PlannedLevel.require(text.matches(NAME), "Enter one outlet, such as 3 or A3.");
                outletCount(setup, node).ifPresent(count -> PlannedLevel.require(
                        Numbers.integer(text).filter(number -> number < 1 || number > count).isEmpty(),
                        "Enter an outlet from 1 to " + count + "."));
            }
            case VM -> PlannedLevel.require(text.matches("[^\\\\\\p{Cntrl}]+"), "Enter a VM name without a backslash.");
            case WATCHDOG -> PlannedLevel.require(text.matches("/\\S+|softdog"), "Enter a device path, such as /dev/watchdog.");
        }
    }
}
