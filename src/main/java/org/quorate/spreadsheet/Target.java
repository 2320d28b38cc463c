package org.quorate.spreadsheet;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.MachineKind;

/// The meaning of a column of a file.
///
/// @param id     the name on the command line
/// @param column of the host or VM table
/// @param unit   of sizes that have none; empty: the header or the values show it
public record Target(String id, String title, Optional<MachineColumn> column, Optional<String> unit) {

    public static final Target IGNORE = new Target("ignore", "Ignore", Optional.empty(), Optional.empty());
    static final Target KIND = new Target("kind", "Host or VM", Optional.empty(), Optional.empty());
    /// Multiplies the CPUs.
    static final Target SOCKETS = new Target("sockets", "Sockets (× CPUs)", Optional.empty(), Optional.empty());

    static final Target PARTNER = new Target("partner", "Failover partner", Optional.empty(), Optional.empty());
    /// A label that the two nodes of a pair share.
    static final Target PAIR = new Target("pair", "Failover pair", Optional.empty(), Optional.empty());
    /// The cluster to which a row belongs.
    static final Target CLUSTER = new Target("cluster", "Cluster name", Optional.empty(), Optional.empty());
    /// Makes its table a table of switches.
    static final Target SWITCH_NAME = new Target("switch-name", "Name of a switch", Optional.empty(), Optional.empty());
    /// Several columns can have this meaning.
    static final Target UPLINK = new Target("uplink", "Uplink of a switch", Optional.empty(), Optional.empty());

    static Target of(MachineField field) {
        return of(MachineColumn.of(field));
    }

    static Target of(MachineColumn column) {
        return new Target(column.id(), column.field() == MachineField.MEMORY ? "Memory" : column.title(), Optional.of(column),
                Optional.empty());
    }

    /// A further switch on the network of link 0.
    ///
    /// @param index among the switches of a machine, from 1
    static Target bond(int index) {
        return of(new MachineColumn(MachineField.BOND_SWITCH, index));
    }

    /// Every meaning that the user can choose.
    ///
    /// @param count of links, and of power supplies
    public static List<Target> choices(int count) {
        Set<Target> choices = new LinkedHashSet<>(
                List.of(IGNORE, of(MachineField.NAME), KIND, of(MachineField.ROLE), of(MachineField.RUNS_ON)));
        for (MachineKind kind : MachineKind.values()) {
            for (MachineColumn column : MachineColumn.all(kind, count, count)) {
                choices.add(of(column));
                if (column.field() == MachineField.SWITCH && column.index() > 0) {
                    choices.add(bond(column.index()));
                } else if (column.field() == MachineField.CPUS) {
                    choices.add(SOCKETS);
                } else if (column.field() == MachineField.MEMORY) {
                    Stream.of("MiB", "GiB", "TiB").map(Target::memory).forEach(choices::add);
                }
            }
        }
        choices.remove(of(MachineField.FENCING));
        choices.addAll(List.of(CLUSTER, PARTNER, PAIR, SWITCH_NAME, UPLINK));
        return List.copyOf(choices);
    }

    private static Target memory(String unit) {
        return new Target("memory-" + unit.toLowerCase(Locale.ROOT), "Memory, " + unit, Optional.of(MachineColumn.of(MachineField.MEMORY)),
                Optional.of(unit));
    }

    /// By its id or title.
    public static Optional<Target> named(String name) {
        return choices(MachineColumn.MOST).stream().filter(each -> each.id.equalsIgnoreCase(name) || each.title.equalsIgnoreCase(name))
                .findFirst();
    }

    boolean isUsed() {
        return !equals(IGNORE);
    }

    boolean is(MachineField field) {
        return column.isPresent() && column.get().field() == field;
    }

    /// Whether it is an address that belongs to one machine.
    boolean isOwnAddress() {
        return is(MachineField.ADDRESS) || is(MachineField.BMC_ADDRESS);
    }

    /// Of the link, power supply or switch of a bond; 0 for other columns.
    int index() {
        return column.map(MachineColumn::index).orElse(0);
    }

    /// Whether it is a switch into which a machine is plugged, also as part of a bond.
    boolean isSwitch() {
        return is(MachineField.SWITCH) || is(MachineField.BOND_SWITCH);
    }

    boolean isSameColumn(Target other) {
        if (isName() && other.isName()) {
            return true;
        }
        return column.isPresent() ? column.equals(other.column) : isUsed() && !equals(UPLINK) && equals(other);
    }

    boolean isName() {
        return is(MachineField.NAME) || equals(SWITCH_NAME);
    }
}
