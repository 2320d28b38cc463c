package org.quorate.spreadsheet;

import java.util.List;
import java.util.Map;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineField;
import org.quorate.finding.Severity;

/// Decides whether the values of a list can go to one power supply each.
final class SupplyLists {

    private SupplyLists() {
    }

    /// Reports how the list is read, or why it is skipped.
    ///
    /// @param row the values of the row's PDU columns, at least
    static boolean fits(ColumnMapping mapping, SourcedValue cell, MachineField field, List<String> list,
            Map<MachineColumn, SourcedValue> row) {
        boolean hasOneColumn = field.isPerSupply() && mapping.positions(field).size() == 1;
        if (!hasOneColumn || list.size() > MachineColumn.MOST || CellLists.listsAlternatives(cell.text())) {
            cell.refuse(Severity.WARNING, "The cell lists several values. In the table, " + CellLists.advice(field));
            return false;
        }
        long pdus = row.keySet().stream().filter(column -> column.field() == MachineField.PDU).count();
        boolean needsNoPdu = field == MachineField.PDU || field == MachineField.FEED && pdus == 0;
        if (!needsNoPdu && pdus != list.size()) {
            cell.refuse(field == MachineField.FEED ? Severity.WARNING : Severity.ERROR,
                    "The cell lists several values, but not one for each PDU of the row. Enter one value per PDU.");
            return false;
        }
        cell.problems().note(Severity.INFO, cell.line(), cell.at(), "is read as a list, with one value for each power supply.");
        return true;
    }
}
