package org.quorate.compose.table;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The rows and columns of a table that the user wants to see.
///
/// @param filter  words that a row must all contain, in any of its visible cells
/// @param groupBy the id of the column whose equal values stay together
/// @param chosen  by column id, whether the user has shown or hidden the column
public record TableOptions(String filter, Optional<String> groupBy, Map<String, Boolean> chosen) {

    public static final TableOptions DEFAULT = new TableOptions("", Optional.empty(), Map.of());

    public TableOptions {
        chosen = Map.copyOf(chosen);
    }

    public boolean shows(Table.Column column) {
        return chosen.getOrDefault(column.id(), !column.optional());
    }

    public TableOptions withFilter(String text) {
        return new TableOptions(text.strip(), groupBy, chosen);
    }

    public TableOptions withGroupBy(Optional<String> column) {
        return new TableOptions(filter, column, chosen);
    }

    public TableOptions withColumn(String id, boolean shown) {
        Map<String, Boolean> changed = new HashMap<>(chosen);
        changed.put(id, shown);
        return new TableOptions(filter, groupBy, changed);
    }
}
