package org.quorate.compose.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.compose.table.Table.Position;

class TableEditTest {

    /// A read-only column of names, and two columns that reject the value "bad".
    private record Sheet(Map<Position, String> texts) implements Table<Sheet> {

        @Override
        public List<Column> columns() {
            return Collections.nCopies(3, Column.text("", "", 1));
        }

        @Override
        public int rowCount() {
            return 3;
        }

        @Override
        public Cell cell(Position at) {
            String text = texts.getOrDefault(at, "");
            return at.column() == 0 ? Cell.readOnly("n" + at.row(), State.PLAIN)
                    : new Cell(text, text.isEmpty() ? State.MISSING : State.PLAIN, true, "");
        }

        @Override
        public TableEdit<Sheet> with(List<Value> values) {
            return TableEdit.oneByOne(this, values, (sheet, value) -> sheet.with(value.at(), value.text()));
        }

        private Sheet with(Position at, String text) {
            if (text.equals("bad")) {
                throw new IllegalArgumentException("Enter another value.");
            }
            Map<Position, String> changed = new HashMap<>(texts);
            changed.put(at, text);
            return new Sheet(changed);
        }
    }

    private static final CellRange ALL = range(0, 0, 2, 2);

    private final Sheet sheet = new Sheet(Map.of(new Position(0, 1), "10.0.9.9", new Position(0, 2), "node09.example"));

    private static CellRange range(int top, int left, int bottom, int right) {
        return new CellRange(new Position(top, left), new Position(bottom, right));
    }

    private static String values(TableEdit<Sheet> edit) {
        return TableEdit.copy(edit.table(), range(0, 1, 2, 2));
    }

    @Test
    void pasteTakesValidValuesAndListsTheOthers() {
        TableEdit<Sheet> edit = TableEdit.paste(sheet, range(1, 0, 1, 0), "n1\t a \tbad\r\nother\tb\tc\r\nlate\r\n");
        assertThat(values(edit)).isEqualTo("10.0.9.9\tnode09.example\na\t\nb\tc");
        assertThat(edit.rejected()).extracting(TableEdit.Rejection::text).containsExactly("bad", "other", "late");
    }

    @Test
    void pastingACopyChangesNothingAndOneValueFillsTheRange() {
        assertThat(TableEdit.paste(sheet, ALL, TableEdit.copy(sheet, ALL)))
                .isEqualTo(new TableEdit<>(sheet, List.of(), TableEdit.Kind.PASTE, List.of(), List.of()));
        assertThat(values(TableEdit.paste(sheet, range(2, 2, 1, 1), "x\n"))).endsWith("\nx\tx\nx\tx");
    }

    @Test
    void fillCopiesOrCounts() {
        assertThat(values(TableEdit.fillDown(sheet, ALL, false))).endsWith("\n10.0.9.9\tnode09.example");
        assertThat(values(TableEdit.fillDown(sheet, range(1, 1, 1, 1), false))).endsWith("\n10.0.9.9\t\n\t");
        assertThat(values(TableEdit.fillSeries(sheet, ALL))).endsWith("\n10.0.9.11\tnode11.example");
        assertThat(values(TableEdit.fillSeries(sheet, range(1, 1, 1, 1)))).endsWith("\n10.0.9.10\t\n10.0.9.11\t");
        assertThat(Series.after("n007", 1)).isEqualTo("n008");
        assertThat(Series.after("fence", 1)).isEqualTo("fence");
    }

    @Test
    void theNextMissingValueIsFoundColumnByColumn() {
        assertThat(TableEdit.nextMissing(sheet, new Position(2, 1))).contains(new Position(1, 2));
        assertThat(TableEdit.nextMissing(sheet, new Position(2, 2))).contains(new Position(1, 1));
        assertThat(TableEdit.nextMissing(TableEdit.fillDown(sheet, ALL, false).table(), new Position(0, 0))).isEmpty();
        assertThat(values(TableEdit.clear(sheet, ALL))).isBlank();
    }
}
