package org.quorate.app.mode.whatif.consequences;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.app.widget.control.WrappedCell;

/// A row of the consequences.
final class ConsequenceCell extends WrappedCell<Row> {

    /// @param toggle opens or closes a fold
    ConsequenceCell(RowView view, Consumer<Row.Fold> toggle) {
        super(view::of);
        getStyleClass().add("consequence-cell");
        setOnMouseClicked(_ -> {
            if (getItem() instanceof Row.Fold fold) {
                toggle.accept(fold);
            }
        });
    }

    @Override
    protected void updateItem(@Nullable Row row, boolean empty) {
        super.updateItem(row, empty);
        setAccessibleText(row == null ? null : row.spoken());
    }
}
