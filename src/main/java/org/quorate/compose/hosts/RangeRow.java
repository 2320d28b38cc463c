package org.quorate.compose.hosts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.quorate.text.NameRanges;

/// Expands the ranges of a new row: the name gives one machine each, and the ranges of other cells pair up with it.
public final class RangeRow {

    private RangeRow() {
    }

    /// After a space, brackets hold a remark, as in `R1 [10-12]`.
    public static boolean hasRange(String cell) {
        return NameRanges.occurIn(cell.replace(" [", " ("));
    }

    /// @throws IllegalArgumentException if a range is invalid
    public static List<String> names(String cell) {
        return hasRange(cell) ? NameRanges.list(cell) : List.of(cell);
    }

    /// The value of a cell for each of a row's names.
    ///
    /// @throws IllegalArgumentException if a range is invalid, or has another length
    public static List<String> values(String cell, int count) {
        if (!hasRange(cell) && (count == 1 || !NameRanges.occurIn(cell))) {
            return Collections.nCopies(count, cell);
        }
        List<String> values = NameRanges.expand(cell);
        CellValues.require(values.size() == count,
                "The range has %d values; expected %d, one for each name.".formatted(values.size(), count));
        return values;
    }

    /// @param refusal learns of each cell that is omitted; without its name, the whole row is omitted
    static List<Map<MachineColumn, String>> expand(Map<MachineColumn, String> cells, BiConsumer<MachineColumn, String> refusal) {
        MachineColumn nameColumn = MachineColumn.of(MachineField.NAME);
        List<Map<MachineColumn, String>> rows = new ArrayList<>();
        try {
            names(cells.getOrDefault(nameColumn, "")).forEach(name -> rows.add(new HashMap<>(Map.of(nameColumn, name))));
        } catch (IllegalArgumentException invalid) {
            refusal.accept(nameColumn, String.valueOf(invalid.getMessage()));
            return List.of();
        }
        for (Map.Entry<MachineColumn, String> cell : cells.entrySet()) {
            try {
                List<String> values = cell.getKey().equals(nameColumn) ? List.of() : values(cell.getValue(), rows.size());
                for (int row = 0; row < values.size(); row++) {
                    rows.get(row).put(cell.getKey(), values.get(row));
                }
            } catch (IllegalArgumentException invalid) {
                refusal.accept(cell.getKey(), String.valueOf(invalid.getMessage()));
            }
        }
        return rows;
    }
}
