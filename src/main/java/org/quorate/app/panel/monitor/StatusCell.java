package org.quorate.app.panel.monitor;

import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.css.PseudoClass;
import javafx.scene.control.ListCell;
import org.jspecify.annotations.Nullable;
import org.quorate.app.widget.control.Icons;

/// A printed line.
final class StatusCell extends ListCell<StatusRow> {

    private static final PseudoClass MARKED = PseudoClass.getPseudoClass("marked");
    private static final PseudoClass HEADING = PseudoClass.getPseudoClass("heading");
    private static final PseudoClass FOLD = PseudoClass.getPseudoClass("fold");
    /// where the columns of resources begin, in letters
    private static final int[] COLUMNS = {18, 52};

    private final Predicate<StatusRow> marked;

    /// @param use selects what it is about, or unfolds it
    StatusCell(Predicate<StatusRow> marked, Consumer<StatusRow> use) {
        this.marked = marked;
        getStyleClass().add("status-line");
        setWrapText(true);
        // as wide as the list, so that it never scrolls sideways
        setPrefWidth(0);
        setOnMouseClicked(_ -> {
            if (getItem() != null) {
                use.accept(getItem());
            }
        });
    }

    @Override
    protected void updateItem(@Nullable StatusRow row, boolean none) {
        super.updateItem(row, none);
        StatusRow shown = none ? null : row;
        pseudoClassStateChanged(MARKED, shown != null && marked.test(shown));
        pseudoClassStateChanged(HEADING, shown != null && shown.isHeading());
        pseudoClassStateChanged(FOLD, shown != null && shown.isFold());
        setText(shown == null ? null : columns(shown.text()));
        setGraphic(shown != null && shown.isFold() ? Icons.fold(shown.open(), "fold-icon") : null);
    }

    /// Tabs become columns, as on a wide terminal.
    static String columns(String printed) {
        StringBuilder text = new StringBuilder();
        String[] parts = printed.split("\t");
        for (int i = 0; i < parts.length; i++) {
            text.append(i == 0 ? parts[i].stripTrailing() : parts[i].strip());
            if (i + 1 < parts.length) {
                text.repeat(' ', Math.max(1, COLUMNS[Math.min(i, COLUMNS.length - 1)] - text.length()));
            }
        }
        return text.toString();
    }
}
