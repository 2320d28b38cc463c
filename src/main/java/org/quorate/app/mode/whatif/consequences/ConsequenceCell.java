package org.quorate.app.mode.whatif.consequences;

import org.jspecify.annotations.Nullable;
import org.quorate.app.widget.control.WrappedCell;

/// A row of the consequences.
final class ConsequenceCell extends WrappedCell<Row> {

    /// @param toggle shows or hides what stays where it is
    ConsequenceCell(RowView view, Runnable toggle) {
        super(view::of);
        getStyleClass().add("consequence-cell");
        setOnMouseClicked(_ -> {
            if (getItem() instanceof Row.Fold) {
                toggle.run();
            }
        });
    }

    @Override
    protected void updateItem(@Nullable Row row, boolean empty) {
        super.updateItem(row, empty);
        setAccessibleText(row == null ? null : row.spoken());
    }
}
