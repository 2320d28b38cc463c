package org.quorate.compose.table;

import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.compose.table.Table.Position;
import org.quorate.compose.table.Table.Value;
import org.quorate.model.edit.Assumed;

/// The result of entering, pasting or filling values. Valid values are taken even if others are rejected.
///
/// @param changed the cells that got another value, row by row; [Table#with] leaves this to its caller
/// @param assumed the values that the edit fills in by itself
public record TableEdit<T extends Table<T>>(T table, List<Rejection> rejected, Kind kind, List<Position> changed, List<Assumed> assumed) {

    public TableEdit {
        rejected = List.copyOf(rejected);
        changed = List.copyOf(changed);
        assumed = List.copyOf(assumed);
    }

    public TableEdit(T table, List<Rejection> rejected) {
        this(table, rejected, Kind.ENTER, List.of(), List.of());
    }

    public TableEdit<T> assuming(List<Assumed> values) {
        return new TableEdit<>(table, rejected, kind, changed, values);
    }

    public enum Kind {
        ENTER,
        PASTE,
        FILL,
        CLEAR
    }

    /// @param at can be outside the table
    public record Rejection(Position at, String text, String reason) {

        public static Rejection of(Value value, String reason) {
            return new Rejection(value.at(), value.text(), reason);
        }

        public static Rejection readOnly(Value value) {
            return of(value, "The cell is read-only.");
        }
    }

    /// The smallest range around the changed cells, from the top left to the bottom right.
    public Optional<CellRange> changedRange() {
        IntSummaryStatistics columns = changed.stream().mapToInt(Position::column).summaryStatistics();
        return changed.isEmpty() ? Optional.empty() : Optional.of(new CellRange(new Position(changed.getFirst().row(), columns.getMin()),
                new Position(changed.getLast().row(), columns.getMax())));
    }

    public static <T extends Table<T>> TableEdit<T> enter(T table, Position at, String text) {
        return of(table, Kind.ENTER, Stream.of(new Value(at, text)));
    }

    /// Pastes tab-separated text at the top left of a range. A single value fills the whole range, and a header line is skipped.
    public static <T extends Table<T>> TableEdit<T> paste(T table, CellRange range, String text) {
        List<List<String>> lines = TabSeparated.read(text);
        if (lines.size() == 1 && lines.getFirst().size() == 1) {
            return of(table, Kind.PASTE, range.cells().map(at -> new Value(at, lines.getFirst().getFirst())));
        }
        List<List<String>> rows =
                lines.size() > 1 && isHeader(table, range.left(), lines.getFirst()) ? lines.subList(1, lines.size()) : lines;
        return of(table, Kind.PASTE, IntStream.range(0, rows.size()).boxed().flatMap(row -> IntStream.range(0, rows.get(row).size())
                .mapToObj(column -> new Value(new Position(range.top() + row, range.left() + column), rows.get(row).get(column)))));
    }

    /// Whether most values of a line are the titles of their columns.
    private static boolean isHeader(Table<?> table, int left, List<String> line) {
        return 2 * IntStream.range(0, Math.min(line.size(), table.columns().size() - left))
                .filter(column -> table.columns().get(left + column).line().equalsIgnoreCase(line.get(column).strip())).count()
                > line.size();
    }

    /// Fills a range from its first row. A range of one row is filled from the row above.
    ///
    /// @param series whether numbers count up
    public static <T extends Table<T>> TableEdit<T> fillDown(T table, CellRange range, boolean series) {
        int source = range.top() == range.bottom() ? Math.max(0, range.top() - 1) : range.top();
        return of(table, Kind.FILL, range.cells().filter(at -> at.row() > source)
                .filter(at -> table.cell(at.row() < table.rowCount() ? at : new Position(source, at.column())).editable()).map(at -> {
                    String first = table.cell(new Position(source, at.column())).text();
                    return new Value(at, series ? Series.after(first, at.row() - source) : first);
                }));
    }

    /// Fills a series. A single row stands for itself and the missing values below it, or else the empty cells below it.
    public static <T extends Table<T>> TableEdit<T> fillSeries(T table, CellRange range) {
        if (range.top() < range.bottom() || range.top() >= table.rowCount()) {
            return fillDown(table, range, true);
        }
        int first = table.cell(range.cursor()).text().isEmpty() ? Math.max(0, range.top() - 1) : range.top();
        int missing = lastBelow(table, range.cursor(), at -> table.cell(at).state() == Table.State.MISSING && table.continuesSeries(at));
        int empty = lastBelow(table, range.cursor(),
                at -> table.cell(at).editable() && table.cell(at).text().isEmpty() && table.continuesSeries(at));
        int last = missing > range.top() ? missing : empty;
        return first == last ? new TableEdit<>(table, List.of())
                : fillDown(table, new CellRange(new Position(first, range.left()), new Position(last, range.right())), true);
    }

    private static int lastBelow(Table<?> table, Position start, Predicate<Position> wanted) {
        return IntStream.range(start.row() + 1, table.rowCount())
                .takeWhile(row -> wanted.test(new Position(row, start.column())))
                .max().orElse(start.row());
    }

    public static <T extends Table<T>> TableEdit<T> clear(T table, CellRange range) {
        return of(table, Kind.CLEAR,
                range.cells().filter(at -> at.row() < table.rowCount() && table.cell(at).editable()).map(at -> new Value(at, "")));
    }

    /// The range as tab-separated text.
    public static String copy(Table<?> table, CellRange range) {
        return TabSeparated.write(IntStream.rangeClosed(range.top(), Math.min(range.bottom(), table.rowCount() - 1))
                .mapToObj(row -> IntStream.rangeClosed(range.left(), range.right())
                        .mapToObj(column -> table.cell(new Position(row, column)).text()).toList())
                .toList());
    }

    /// The next missing value, column by column. The search wraps around and ends at its start.
    public static Optional<Position> nextMissing(Table<?> table, Position after) {
        int rows = table.rowCount();
        int count = rows * table.columns().size();
        return IntStream.rangeClosed(1, count).map(step -> (after.column() * rows + after.row() + step) % count)
                .mapToObj(index -> new Position(index % rows, index / rows))
                .filter(at -> table.cell(at).state() == Table.State.MISSING).findFirst();
    }

    /// Returns the first missing value, column by column, that has a value above it and so can continue a series.
    public static Optional<Position> firstGap(Table<?> table) {
        for (int column = 0; column < table.columns().size(); column++) {
            for (int row = 1; row < table.rowCount(); row++) {
                Position at = new Position(row, column);
                Table.Cell above = table.cell(new Position(row - 1, column));
                if (table.cell(at).state() == Table.State.MISSING && above.state() != Table.State.MISSING
                        && above.text().matches(".*\\d.*") && table.continuesSeries(at)) {
                    return Optional.of(at);
                }
            }
        }
        return Optional.empty();
    }

    /// Implements [Table#with] for a table that takes one value at a time and no new rows.
    ///
    /// @param setter throws an IllegalArgumentException that says what is expected, if the text is no value for its cell
    public static <T extends Table<T>> TableEdit<T> oneByOne(T table, List<Value> values, BiFunction<T, Value, T> setter) {
        T edited = table;
        List<Rejection> rejected = new ArrayList<>();
        for (Value value : values) {
            Table.Cell cell = edited.cell(value.at());
            if (value.text().equals(cell.text())) {
                continue;
            }
            if (!cell.editable()) {
                rejected.add(Rejection.readOnly(value));
                continue;
            }
            try {
                edited = setter.apply(edited, value);
            } catch (IllegalArgumentException invalid) {
                rejected.add(Rejection.of(value, String.valueOf(invalid.getMessage())));
            }
        }
        return new TableEdit<>(edited, rejected);
    }

    private static <T extends Table<T>> TableEdit<T> of(T table, Kind kind, Stream<Value> values) {
        int rows = table.nextName().isPresent() ? Integer.MAX_VALUE : table.rowCount();
        int columns = table.columns().size();
        Map<Boolean, List<Value>> parts =
                values.collect(Collectors.partitioningBy(value -> value.at().row() < rows && value.at().column() < columns));
        List<Value> inside = parts.getOrDefault(true, List.of());
        TableEdit<T> edit = table.with(inside);
        Set<Position> refused = edit.rejected().stream().map(Rejection::at).collect(Collectors.toSet());
        Stream<Rejection> outside = parts.getOrDefault(false, List.of()).stream().filter(value -> !value.text().isEmpty())
                .map(value -> Rejection.of(value, "The value is outside the table."));
        return new TableEdit<>(edit.table(), Stream.concat(edit.rejected().stream(), outside).toList(), kind,
                inside.stream().filter(value -> !refused.contains(value.at())
                        && !value.text().equals(value.at().row() < table.rowCount() ? table.cell(value.at()).text() : "")).map(Value::at)
                        .toList(),
                edit.assumed());
    }
}
