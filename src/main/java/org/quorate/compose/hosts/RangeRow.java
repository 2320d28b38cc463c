package org.quorate.compose.hosts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.model.Topology;
import org.quorate.text.NameRanges;

/// Expands the ranges of a new row: the name gives one machine each, and the ranges of other cells pair up with it.
public final class RangeRow {

    /// The limit for the rows of one sheet or paste, with its ranges.
    public static final int MOST_ROWS = 5000;

    /// The space belongs to the names: `Server 1..3`.
    private static final Pattern SPACED_NAME = Pattern.compile("[\\p{L} ]+ \\d[^\\[,;]*");
    /// A remark in parentheses, or a word without a number that only a space separates from a name.
    private static final Pattern OTHER_WORD = Pattern.compile("\\(|[^,;\\s]\\s++[\\p{L}+&/]++(?![^,;\\s])|(?<![^,;\\s])\\p{L}++\\s++[^,;]");

    private RangeRow() {
    }

    /// After a space, brackets hold a remark, as in `R1 [10-12]`.
    public static boolean hasRange(String cell) {
        return NameRanges.occurIn(cell.replace(" [", " ("));
    }

    /// Tests whether an object has a name, in any letter case.
    public static Predicate<String> namesIn(Topology topology) {
        Set<String> keys = topology.elements().stream().map(element -> CellValues.nameKey(element.name())).collect(Collectors.toSet());
        return name -> keys.contains(CellValues.nameKey(name));
    }

    /// @throws IllegalArgumentException if a range is invalid
    public static List<String> names(String cell, Predicate<String> exists) {
        if (!hasRange(cell) || exists.test(cell)) {
            return List.of(cell);
        }
        if (SPACED_NAME.matcher(cell).matches()) {
            return NameRanges.expand(cell);
        }
        CellValues.require(!OTHER_WORD.matcher(cell).find(),
                "The cell has other words beside its range. Keep only names and ranges, separated by commas.");
        return NameRanges.list(cell, exists);
    }

    /// The value of a cell for each of a row's names.
    ///
    /// @throws IllegalArgumentException if a range is invalid, or has another length
    public static List<String> values(String cell, int count, Predicate<String> exists) {
        if (exists.test(cell) || !hasRange(cell) && (count == 1 || !NameRanges.occurIn(cell))) {
            return Collections.nCopies(count, cell);
        }
        List<String> values = NameRanges.expand(cell);
        CellValues.require(values.size() == count,
                "The range has %d values; expected %d, one for each name.".formatted(values.size(), count));
        return values;
    }

    /// @param refusal learns of each cell that is omitted; without its name, the whole row is omitted
    static List<Map<MachineColumn, String>> expand(Map<MachineColumn, String> cells, Predicate<String> exists,
            BiConsumer<MachineColumn, String> refusal) {
        MachineColumn nameColumn = MachineColumn.of(MachineField.NAME);
        List<Map<MachineColumn, String>> rows = new ArrayList<>();
        try {
            names(cells.getOrDefault(nameColumn, ""), exists).forEach(name -> rows.add(new HashMap<>(Map.of(nameColumn, name))));
        } catch (IllegalArgumentException invalid) {
            refusal.accept(nameColumn, String.valueOf(invalid.getMessage()));
            return List.of();
        }
        for (Map.Entry<MachineColumn, String> cell : cells.entrySet()) {
            try {
                List<String> values = cell.getKey().equals(nameColumn) ? List.of() : values(cell.getValue(), rows.size(), exists);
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
