package org.quorate.compose.table;

import java.util.List;
import java.util.Optional;

/// An immutable table of texts. An edit returns a new table, so that a whole paste or fill is one step.
public interface Table<T extends Table<T>> {

    /// The first column names the row.
    List<Column> columns();

    int rowCount();

    /// Runs for every painted cell, so it must be quick.
    Cell cell(Position at);

    /// Applies all values of a paste or fill at once. A value that its cell already shows changes nothing. Values that are invalid, or
    /// for read-only cells, are rejected, and the others are taken. [TableEdit#oneByOne] does this for small tables.
    ///
    /// @param values row by row, and within the columns; past the last row only if the table has a [#nextName()]
    TableEdit<T> with(List<Value> values);

    /// A free name for a new row; empty: the table takes no new rows.
    default Optional<String> nextName() {
        return Optional.empty();
    }

    /// The values that the editor of a cell offers.
    default List<String> choices(Position at) {
        return List.of();
    }

    /// Whether a missing value can follow from the one above it by counting up.
    default boolean continuesSeries(Position at) {
        return true;
    }

    /// The reason for the state of a cell.
    default Optional<String> note(Position at) {
        return Optional.empty();
    }

    /// How deep a row is nested in the rows above it.
    default int depth(int row) {
        return 0;
    }

    /// @param id       unique in its table, and the same after an edit
    /// @param width    in pixels, or relative to the other columns where the table is fitted to its space
    /// @param optional whether the column is hidden until the user chooses it
    record Column(String id, String title, int width, Content content, boolean optional) {

        public static Column text(String id, String title, int width) {
            return new Column(id, title, width, Content.TEXT, false);
        }

        public static Column number(String id, String title, int width) {
            return new Column(id, title, width, Content.NUMBER, false);
        }

        public static Column result(String id, String title, int width) {
            return new Column(id, title, width, Content.RESULT, false);
        }

        public Column asOptional() {
            return new Column(id, title, width, content, true);
        }

        /// The title on one line.
        public String line() {
            return title.replace('\n', ' ');
        }

        public boolean isResult() {
            return content == Content.RESULT;
        }
    }

    enum Content {
        TEXT,
        NUMBER,
        /// A computed result, which the user can ask about.
        RESULT
    }

    record Position(int row, int column) {}

    /// @param text without surrounding spaces; empty: the value is removed
    record Value(Position at, String text) {

        public Value {
            text = text.strip();
        }
    }

    /// @param hint the expected value, for an empty editor
    record Cell(String text, State state, boolean editable, String hint) {

        public static Cell readOnly(String text, State state) {
            return new Cell(text, state, false, "");
        }
    }

    enum State {
        PLAIN,
        /// The cell does not apply, or must not be changed.
        INACTIVE,
        MISSING,
        GOOD,
        /// A result that holds only on a condition, or for which data is missing.
        OPEN,
        WARNING,
        ERROR,
        UNKNOWN
    }
}
