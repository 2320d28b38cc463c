package org.quorate.compose.hosts;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A column of the table of hosts or VMs.
///
/// @param index the corosync link, the port of a bond or the power supply, from 0; 0 for other fields
public record MachineColumn(MachineField field, int index) {

    /// Of corosync links, and of power supplies.
    public static final int MOST = 8;

    public static MachineColumn of(MachineField field) {
        return new MachineColumn(field, 0);
    }

    /// The columns of one link, and those of one power supply, are adjacent.
    public static List<MachineColumn> all(MachineKind kind, int links, int supplies) {
        return kind.fields().stream().flatMap(field -> switch (field) {
            case ADDRESS -> repeated(kind, MachineField::isPerLink, links);
            case PDU -> repeated(kind, MachineField::isPerSupply, supplies);
            default -> Stream.of(of(field)).filter(_ -> !field.isPerLink() && !field.isPerSupply());
        }).toList();
    }

    private static Stream<MachineColumn> repeated(MachineKind kind, Predicate<MachineField> belongs, int count) {
        return IntStream.range(0, count).boxed()
                .flatMap(index -> kind.fields().stream().filter(belongs).map(field -> new MachineColumn(field, index)));
    }

    /// The name on the command line: `outlet-a`.
    public String id() {
        return field.id().replace("%s", suffix().toLowerCase(Locale.ROOT));
    }

    /// The header in a CSV file: `Outlet A`.
    public String title() {
        return field.title().replace("%s", suffix());
    }

    private String suffix() {
        return field.isPerSupply() || field == MachineField.BOND_SWITCH ? Character.toString('A' + index) : Integer.toString(index);
    }
}
