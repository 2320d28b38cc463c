package org.quorate.compose.table;

import java.util.List;
import java.util.Optional;
import org.quorate.compose.table.Table.Position;
import org.quorate.compose.table.TableEdit.Rejection;
import org.quorate.text.Count;

/// Describes an edit of a table for the undo menu and the message line.
///
/// @param label    names the undo step
/// @param summary  empty if one value was typed, or nothing changed
/// @param rejected one sentence per rejected value
public record EditReport(String label, Optional<String> summary, List<String> rejected) {

    public static EditReport of(VisibleTable before, TableEdit<DesignTable> edit) {
        int added = edit.table().rowCount() - before.whole().rowCount();
        List<Position> old = edit.changed().stream().filter(at -> at.row() < before.rowCount()).toList();
        String rows = Count.of(old.stream().map(Position::row).distinct().count(), before.noun());
        String cells = Count.of(old.size(), "cell");
        String news = Count.of(added, before.noun());
        List<String> rejected = edit.rejected().stream().map(each -> sentence(before, each)).toList();
        if (old.isEmpty()) {
            return new EditReport("Add " + news, Optional.of("Added " + news + ".").filter(_ -> added > 0), rejected);
        }
        String more = added > 0 ? " and added " + news + "." : ".";
        return switch (edit.kind()) {
            case ENTER -> new EditReport("Edit " + place(before, old.getFirst()), Optional.empty(), rejected);
            case PASTE -> new EditReport("Paste " + cells, Optional.of("Pasted " + cells + " into " + rows + more), rejected);
            case FILL -> new EditReport("Fill " + cells, Optional.of("Filled " + cells + " of " + rows + more), rejected);
            case CLEAR -> new EditReport("Clear " + cells, Optional.of("Cleared " + cells + " of " + rows + more), rejected);
        };
    }

    private static String sentence(Table<?> table, Rejection rejection) {
        return "%s for %s: %s".formatted(rejection.text().isEmpty() ? "An empty value" : "“" + rejection.text() + "”",
                place(table, rejection.at()), rejection.reason());
    }

    /// `Rack of node01`
    private static String place(Table<?> table, Position at) {
        String row = at.row() >= 0 && at.row() < table.rowCount() ? table.cell(new Position(at.row(), 0)).text() : "row " + (at.row() + 1);
        return at.column() >= 0 && at.column() < table.columns().size() ? table.columns().get(at.column()).line() + " of " + row : row;
    }
}
