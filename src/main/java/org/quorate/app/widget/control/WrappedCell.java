package org.quorate.app.widget.control;

import java.util.function.Function;
import javafx.scene.control.ListCell;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// A row of a list, as wide as the list and as high as its words need.
public class WrappedCell<T> extends ListCell<T> {

    private final Function<T, Region> view;
    private @Nullable Region shown;
    private @Nullable T due;

    /// @param view makes what is shown of an item
    public WrappedCell(Function<T, Region> view) {
        this.view = view;
    }

    @Override
    protected void updateItem(@Nullable T item, boolean empty) {
        super.updateItem(item, empty);
        due = empty ? null : item;
        if (due == null) {
            shown = null;
            setGraphic(null);
        }
        requestLayout();
    }

    /// A list updates its rows several times for one change, so the content is created only when it is measured or laid out.
    private @Nullable Region content() {
        T item = due;
        if (item != null) {
            due = null;
            Region content = view.apply(item);
            shown = content;
            Rows.show(this, content);
        }
        return shown;
    }

    /// As wide as the list, so that it never scrolls sideways.
    @Override
    protected double computePrefWidth(double height) {
        return 0;
    }

    /// What a label shows beside its text is measured at its own width; here words have to wrap.
    @Override
    protected double computePrefHeight(double width) {
        Region row = content();
        if (row == null) {
            return super.computePrefHeight(width);
        }
        double own = width > 0 ? width : getWidth();
        return snappedTopInset() + row.prefHeight(own - snappedLeftInset() - snappedRightInset()) + snappedBottomInset();
    }

    @Override
    protected void layoutChildren() {
        Region row = content();
        super.layoutChildren();
        if (row != null) {
            row.resizeRelocate(snappedLeftInset(), snappedTopInset(), getWidth() - snappedLeftInset() - snappedRightInset(),
                    getHeight() - snappedTopInset() - snappedBottomInset());
        }
    }
}
