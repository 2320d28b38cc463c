package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// A table with aligned columns. The last column wraps.
public final class TextTable {

    private static final String GAP = "  ";
    /// A longer cell gets a line of its own, and does not widen its column.
    private static final int WIDEST_COLUMN = 36;

    private record Row(Style style, List<String> cells) {
    }

    private final List<Row> rows = new ArrayList<>();
    private final Map<Integer, String> notes = new HashMap<>();
    private boolean isFirstColumnRight;
    private String indent = "";

    public TextTable(String... headings) {
        row(Style.BOLD, headings);
    }

    /// Aligns the first column to the right, for numbers.
    public TextTable firstColumnRight() {
        isFirstColumnRight = true;
        return this;
    }

    TextTable indented(String spaces) {
        indent = spaces;
        return this;
    }

    public void row(String... cells) {
        row(Style.PLAIN, cells);
    }

    /// @param cells one for each heading
    public void row(Style style, String... cells) {
        rows.add(new Row(style, List.of(cells).stream().map(Terminal::line).toList()));
    }

    /// Adds a line across all columns for the rows that are similar to the last one.
    void more(String others) {
        notes.put(rows.size() - 1, others);
    }

    /// Prints nothing if the table has no rows.
    public void print(TextOutput out) {
        if (rows.size() > 1) {
            int[] widths = IntStream.range(0, rows.getFirst().cells().size() - 1).map(this::width).toArray();
            for (int i = 0; i < rows.size(); i++) {
                print(rows.get(i), widths, out);
                Optional.ofNullable(notes.get(i)).ifPresent(others -> out.field("  and ", others));
            }
        }
    }

    private int width(int column) {
        return rows.stream().mapToInt(row -> row.cells().get(column).length()).filter(TextTable::widensColumn).max().orElse(0);
    }

    static boolean widensColumn(int size) {
        return size <= WIDEST_COLUMN;
    }

    private void print(Row row, int[] widths, TextOutput out) {
        StringBuilder prefix = new StringBuilder(indent);
        for (int column = 0; column < widths.length; column++) {
            String cell = row.cells().get(column);
            if (cell.length() > widths[column]) {
                out.hanging(out.styled(row.style(), prefix.toString()), prefix.length(), cell, row.style());
                prefix = new StringBuilder(" ".repeat(prefix.length()));
                cell = "";
            }
            String padding = " ".repeat(widths[column] - cell.length());
            prefix.append(column == 0 && isFirstColumnRight ? padding + cell : cell + padding).append(GAP);
        }
        out.hanging(out.styled(row.style(), prefix.toString()), prefix.length(), row.cells().getLast(), row.style());
    }
}
