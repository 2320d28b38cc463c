package org.quorate.app.widget.grid;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.Table.Position;
import org.quorate.text.Abbreviations;

/// Shortens the values of a table so that those in one column stay different.
final class ColumnNames {

    private final Table<?> table;
    private final Map<Integer, Abbreviations> columns = new HashMap<>();

    ColumnNames(Table<?> table) {
        this.table = table;
    }

    Abbreviations of(int column) {
        boolean exists = column >= 0 && column < table.columns().size();
        return columns.computeIfAbsent(column, _ -> new Abbreviations(
                IntStream.range(0, exists ? table.rowCount() : 0).mapToObj(row -> table.cell(new Position(row, column)).text()).toList()));
    }
}
