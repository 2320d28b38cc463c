package org.quorate.spreadsheet;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.compose.hosts.MachineColumn;

/// Decides which hidden columns are outdated. People also hide columns that are still valid, only to save space.
final class HiddenColumns {

    private HiddenColumns() {
    }

    /// Returns the positions of the hidden columns whose meaning a visible column has.
    static Set<Integer> replaced(Sheet sheet) {
        Set<Integer> hidden = sheet.source().hiddenColumns();
        if (hidden.isEmpty()) {
            return hidden;
        }
        Set<MachineColumn> visible = visibleColumns(sheet, hidden);
        return hidden.stream()
                .filter(at -> TableWords.BUNDLED.header(sheet.header().cell(at))
                        .map(header -> new MachineColumn(header.field(), header.index().orElse(0))).filter(visible::contains).isPresent())
                .collect(Collectors.toSet());
    }

    /// Omits a column that means something else beside a hidden one, as `Host` does beside `VM`.
    private static Set<MachineColumn> visibleColumns(Sheet sheet, Set<Integer> hidden) {
        List<Target> alone = new ColumnRecognition(sheet, hidden).mapping().targets();
        List<Target> together = new ColumnRecognition(sheet, Set.of()).mapping().targets();
        Set<MachineColumn> columns = new HashSet<>();
        for (int at = 0; at < alone.size(); at++) {
            Target beside = together.get(at);
            alone.get(at).column().filter(column -> !beside.isUsed() || beside.is(column.field())).ifPresent(columns::add);
        }
        return columns;
    }
}
