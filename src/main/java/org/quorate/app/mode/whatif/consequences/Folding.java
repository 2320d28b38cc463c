package org.quorate.app.mode.whatif.consequences;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.quorate.text.Folds;

/// Hides entries behind one row, until the user opens it.
///
/// @param isOpen tests the text of such a row
record Folding(Predicate<String> isOpen) {

    /// Returns the first of some similar entries, and a fold for the others.
    <T> List<Row> similar(List<T> entries, String noun, Function<T, String> name, Function<T, Row> row) {
        List<Row> rows = new ArrayList<>(List.of(row.apply(entries.getFirst())));
        Folds.others(entries, noun, name).ifPresent(text -> rows.addAll(behind("and " + text, entries.subList(1, entries.size()), row)));
        return rows;
    }

    <T> List<Row> behind(String text, List<T> entries, Function<T, Row> row) {
        Row.Fold fold = new Row.Fold(text, entries.size(), isOpen.test(text));
        List<Row> rows = new ArrayList<>(List.of(fold));
        if (fold.open()) {
            entries.stream().map(row).forEach(rows::add);
        }
        return rows;
    }
}
