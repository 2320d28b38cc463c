package org.quorate.compose.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.compose.fencing.PlannedLevel.Setting;
import org.quorate.compose.table.CellRange;
import org.quorate.compose.table.Table.Position;
import org.quorate.compose.table.TableEdit;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;

/// Creates designs and setups for tests of fencing.
public final class Setups {

    private Setups() {
    }

    /// Hosts that alternate between two racks with two PDUs each. No address or outlet is known, and nothing is fenced.
    public static Designs rooms(int nodes) {
        Designs designs = Designs.cluster().named("rooms").hosts(nodes).feed("a").feed("b")
                .network("management", Network.Purpose.MANAGEMENT).switches("sw", "management");
        Optional<Port> port = Optional.of(new Port(Designs.id("management"), Optional.of(Designs.id("sw")), Optional.empty()));
        for (String rack : List.of("a", "b")) {
            designs.rack("rack-" + rack);
            for (int number : List.of(1, 2)) {
                designs.pdu("pdu-" + rack + number, number == 1 ? "a" : "b").change(Pdu.class, "pdu-" + rack + number,
                        pdu -> new Pdu(pdu.id(), pdu.name(), Optional.of(Designs.id("rack-" + rack)), pdu.feed(), Optional.empty(), port,
                                Optional.of(24), Optional.empty()));
            }
        }
        for (int number = 1; number <= nodes; number++) {
            String rack = number % 2 == 1 ? "a" : "b";
            List<PowerSupply> supplies =
                    Stream.of(1, 2).map(each -> new PowerSupply(Optional.of(Designs.id("pdu-" + rack + each)), Optional.empty())).toList();
            designs.place("host" + number, "rack-" + rack).change(Host.class, "host" + number,
                    host -> host.withSupplies(supplies)
                            .withController(Optional.of(new ManagementController(Optional.empty(), port, Optional.empty(),
                                    Optional.empty()))));
        }
        return designs;
    }

    /// Three nodes in two racks, fenced by IPMI and then by PDUs.
    public static Design fenced() {
        FencingSetup ipmi = paste(of(rooms(3).design()), 0, 1, "10.0.9.1\n10.0.9.2\n10.0.9.3");
        return paste(ipmi.adding(FencingMethod.PDU), 0, 3, """
                1\t10.0.9.101\tpdu-a2\t1\t10.0.9.102
                1\t10.0.9.103\tpdu-b2\t1\t10.0.9.104
                2\t10.0.9.101\tpdu-a2\t2""").result().design();
    }

    /// Two hosts and a VM, with every method that can be combined with a watchdog.
    public static Design everyMethod() {
        FencingSetup setup = of(rooms(2).node("node3").vm("vm3", "host1").on("node3", "vm3").design()).adding(FencingMethod.PDU)
                .adding(FencingMethod.HYPERVISOR).adding(FencingMethod.SCSI).adding(FencingMethod.WATCHDOG)
                .with(3, Setting.DISKS, "/dev/sdb");
        return paste(setup, 0, 1, """
                10.0.9.1\tpdu-a1\t1\t10.0.9.101\tpdu-a2\t1\t10.0.9.102
                10.0.9.2\tpdu-a1\t2\t10.0.9.101\tpdu-a2\t2\t10.0.9.102
                \t\t\t\t\t\t\t10.0.0.1""").result().design();
    }

    static FencingSetup of(Design design) {
        return FencingSetup.of(design, Facts.of(design.topology()));
    }

    static FencingSetup paste(FencingSetup setup, int row, int column, String text) {
        TableEdit<FencingTable> edit = text.isEmpty() ? TableEdit.enter(FencingTable.of(setup), new Position(row, column), "")
                : TableEdit.paste(FencingTable.of(setup), CellRange.of(new Position(row, column)), text);
        assertThat(edit.rejected()).isEmpty();
        return edit.table().setup();
    }

    /// Each level of a node as its index and devices.
    public static List<String> levels(Design design, String node) {
        return Facts.of(design.topology()).fencing().levels(node).stream()
                .map(level -> level.index() + " " + String.join(",", level.devices())).toList();
    }

    public static Primitive device(Design design, String name) {
        return design.topology().named(Primitive.class, name).orElseThrow();
    }
}
