package org.quorate.compose.table;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.compose.table.Table.Position;
import org.quorate.model.ElementId;

/// Filters and groups the rows of a table.
final class RowChoice {

    private RowChoice() {
    }

    static List<Integer> of(DesignTable table, TableOptions options) {
        List<String> words = Stream.of(options.filter().toLowerCase(Locale.ROOT).split("\\s+")).filter(word -> !word.isEmpty()).toList();
        List<Integer> columns = IntStream.range(0, table.columns().size()).filter(index -> options.shows(table.columns().get(index)))
                .boxed().toList();
        List<Integer> matching = IntStream.range(0, table.rowCount())
                .filter(row -> words.isEmpty() || words.stream().allMatch(text(table, row, columns)::contains)).boxed().toList();
        return groupColumn(table, options).map(column -> matching.stream()
                .collect(
                        Collectors.groupingBy(row -> table.cell(new Position(row, column)).text(), LinkedHashMap::new, Collectors.toList()))
                .values().stream().flatMap(List::stream).toList()).orElse(matching);
    }

    /// The same objects after an edit, followed by new ones. A row therefore neither moves nor vanishes while it is edited.
    static List<Integer> kept(DesignTable before, List<Integer> rows, DesignTable after) {
        Map<ElementId, Integer> old = index(before);
        Map<ElementId, Integer> now = index(after);
        return Stream.concat(rows.stream().map(row -> now.get(before.objects(row).getFirst())).filter(Objects::nonNull),
                IntStream.range(0, after.rowCount()).filter(row -> !old.containsKey(after.objects(row).getFirst())).boxed()).toList();
    }

    static Optional<Integer> groupColumn(Table<?> table, TableOptions options) {
        return options.groupBy().map(id -> table.columns().stream().map(Table.Column::id).toList().indexOf(id)).filter(index -> index >= 0);
    }

    private static Map<ElementId, Integer> index(DesignTable table) {
        Map<ElementId, Integer> rows = new HashMap<>();
        IntStream.range(0, table.rowCount()).forEach(row -> rows.put(table.objects(row).getFirst(), row));
        return rows;
    }

    private static String text(Table<?> table, int row, List<Integer> columns) {
        return columns.stream().map(column -> table.cell(new Position(row, column)).text()).collect(Collectors.joining("\n"))
                .toLowerCase(Locale.ROOT);
    }
}
