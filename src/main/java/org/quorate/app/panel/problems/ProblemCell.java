package org.quorate.app.panel.problems;

import javafx.css.PseudoClass;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.app.widget.control.WrappedCell;

/// A row of the list of problems.
final class ProblemCell extends WrappedCell<Row> {

    private static final PseudoClass ACCEPTED = PseudoClass.getPseudoClass("accepted");
    private static final PseudoClass GROUP = PseudoClass.getPseudoClass("group");

    private final ProblemView.Acts acts;

    ProblemCell(ProblemView.Acts acts) {
        super(new ProblemView(acts)::of);
        this.acts = acts;
        getStyleClass().add("problem-cell");
        setOnMouseClicked(event -> {
            if (event.getClickCount() == 2 && getItem() != null) {
                acts.turn().accept(getItem());
            }
        });
    }

    @Override
    protected void updateItem(@Nullable Row row, boolean none) {
        super.updateItem(row, none);
        pseudoClassStateChanged(ACCEPTED, row instanceof Row.Accepted);
        pseudoClassStateChanged(GROUP, row instanceof Row.Group);
        setAccessibleText(none || row == null ? null : row.spoken());
    }

    /// A cell that was out of sight may have lost the opened finding to another one.
    @Override
    public void updateIndex(int index) {
        super.updateIndex(index);
        if (getGraphic() instanceof VBox content) {
            acts.opened().apply(getItem()).filter(opened -> opened.getParent() != content).ifPresent(content.getChildren()::add);
        }
    }
}
