package org.quorate.spreadsheet;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.MachineTable;
import org.quorate.model.Design;

/// Exports the machines of a design with all their columns, including the empty ones, and without results.
public final class HostTable {

    private HostTable() {
    }

    /// The hosts.
    public static String csv(Design design) {
        return CsvText.of(rows(MachineTable.hosts(design, Facts.of(design.topology()))));
    }

    /// One sheet for the hosts, and one for the VMs.
    public static byte[] workbook(Design design) throws IOException {
        Facts facts = Facts.of(design.topology());
        return XlsxWriter.of(List.of(new XlsxWriter.Page("Hosts", rows(MachineTable.hosts(design, facts))),
                new XlsxWriter.Page("VMs", rows(MachineTable.vms(design, facts)))));
    }

    private static List<List<String>> rows(MachineTable table) {
        List<MachineColumn> columns =
                Stream.concat(table.fields().stream().filter(column -> column.field() != MachineField.FENCING), bonds(table)).toList();
        return Stream.concat(Stream.of(columns.stream().map(MachineColumn::title).toList()),
                IntStream.range(0, table.rowCount()).mapToObj(row -> columns.stream().map(column -> table.text(row, column)).toList()))
                .toList();
    }

    /// The further switches of bonds come last, and only if a machine has them.
    private static Stream<MachineColumn> bonds(MachineTable table) {
        return IntStream.range(1, MachineColumn.MOST).mapToObj(port -> new MachineColumn(MachineField.BOND_SWITCH, port))
                .filter(column -> IntStream.range(0, table.rowCount()).anyMatch(row -> !table.text(row, column).isEmpty()));
    }
}
