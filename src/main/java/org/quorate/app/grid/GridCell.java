package org.quorate.app.grid;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.geometry.Insets;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.control.Labels;
import org.quorate.app.kind.Kind;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.Table.Position;

/// Shows one cell of an [EditableGrid]. Its state and selection are pseudo-classes.
final class GridCell extends TableCell<Integer, Integer> {

    private static final PseudoClass CURSOR = PseudoClass.getPseudoClass("cursor");
    private static final PseudoClass CURSOR_ROW = PseudoClass.getPseudoClass("cursor-row");
    private static final PseudoClass SELECTED_ROW = PseudoClass.getPseudoClass("selected-row");
    private static final PseudoClass NEW_ROW = PseudoClass.getPseudoClass("new-row");
    private static final PseudoClass GROUP_END = PseudoClass.getPseudoClass("group-end");
    private static final PseudoClass IN_RANGE = PseudoClass.getPseudoClass("in-range");
    private static final PseudoClass FILL = PseudoClass.getPseudoClass("fill");
    private static final Map<Table.State, PseudoClass> STATES = Stream.of(Table.State.values())
            .collect(Collectors.toUnmodifiableMap(state -> state,
                    state -> PseudoClass.getPseudoClass(state.name().toLowerCase(Locale.ROOT))));
    private static final double INDENT = 16;
    private static final double HINT_WIDTH = 420;

    private record Icon(String literal, String style) {}

    private final EditableGrid<?> grid;
    private final Label value = Labels.of("", "grid-value");
    private @Nullable FontIcon icon;
    private Optional<Icon> shownIcon = Optional.empty();

    GridCell(EditableGrid<?> grid) {
        this.grid = grid;
        getStyleClass().add("grid-cell");
        setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
        setGraphic(value);
        addEventHandler(MouseEvent.MOUSE_ENTERED, _ -> offerHint());
    }

    static String text(Table.Cell cell) {
        return cell.state() == Table.State.MISSING ? "Missing" : cell.text();
    }

    Position position() {
        return new Position(getIndex(), (Integer) getTableColumn().getUserData());
    }

    /// JavaFX also keeps spare cells.
    boolean isInUse() {
        return hasValue() && getTableRow() != null && getTableRow().isVisible() && getTableRow().getParent() != null
                && getTableRow().getParent().isVisible();
    }

    private boolean hasValue() {
        return getTableColumn() != null && getIndex() >= 0 && getIndex() < grid.rows()
                && position().column() < grid.table().columns().size();
    }

    @Override
    public void updateIndex(int index) {
        super.updateIndex(index);
        paint();
    }

    void paint() {
        boolean hasValue = hasValue();
        boolean isObject = hasValue && getIndex() < grid.table().rowCount();
        value.setVisible(hasValue);
        pseudoClassStateChanged(CURSOR_ROW, hasValue && grid.range().cursor().row() == getIndex());
        pseudoClassStateChanged(SELECTED_ROW, isObject && grid.listener().isSelected(getIndex()));
        pseudoClassStateChanged(GROUP_END, isObject && grid.listener().endsGroup(getIndex()));
        pseudoClassStateChanged(NEW_ROW, hasValue && !isObject);
        if (!hasValue) {
            return;
        }
        Position at = position();
        if (at.column() == GridView.NUMBERS) {
            value.setText(isObject ? Integer.toString(at.row() + 1) : "");
            return;
        }
        Table.Cell cell = grid.cell(at);
        Optional<String> fill = grid.fillPreview(at);
        value.setText(fill.orElseGet(() -> !isObject && at.column() == 0 ? grid.listener().addText() : text(cell)));
        showIcon(at.column() == 0 ? Optional.of(rowIcon(isObject)) : stateIcon(cell.state()));
        if (at.column() == 0) {
            value.setPadding(new Insets(0, 2, 0, 8 + (isObject ? grid.table().depth(at.row()) * INDENT : 0)));
        }
        STATES.forEach((state, style) -> mark(style, fill.isEmpty() && cell.state() == state));
        mark(FILL, fill.isPresent());
        mark(CURSOR, grid.range().cursor().equals(at));
        mark(IN_RANGE, grid.range().contains(at) && !grid.range().anchor().equals(grid.range().cursor()));
    }

    private void mark(PseudoClass state, boolean on) {
        if (value.getPseudoClassStates().contains(state) != on) {
            value.pseudoClassStateChanged(state, on);
        }
    }

    private Icon rowIcon(boolean isObject) {
        if (!isObject) {
            return new Icon("mdi2p-plus", "link-icon");
        }
        Kind kind = grid.listener().kind(getIndex());
        return new Icon(kind.icon(), kind.style());
    }

    /// In a sheet, colour alone would not tell a state from a selection.
    private Optional<Icon> stateIcon(Table.State state) {
        return grid.look() == GridLook.FITTED ? Optional.empty() : switch (state) {
            case ERROR -> Optional.of(new Icon("mdi2a-alert-octagon", "error-icon"));
            case WARNING -> Optional.of(new Icon("mdi2a-alert", "warning-icon"));
            case GOOD -> Optional.of(new Icon("mdi2c-check-circle-outline", "ok-icon"));
            case PLAIN, INACTIVE, MISSING, UNKNOWN -> Optional.empty();
        };
    }

    private void showIcon(Optional<Icon> wanted) {
        if (!wanted.equals(shownIcon)) {
            shownIcon = wanted;
            FontIcon node = icon == null ? new FontIcon() : icon;
            icon = node;
            wanted.ifPresent(each -> {
                node.setIconLiteral(each.literal());
                node.getStyleClass().setAll("ikonli-font-icon", each.style());
            });
            value.setGraphic(wanted.isPresent() ? node : null);
        }
    }

    /// Explains the state, or shows a value that does not fit.
    private void offerHint() {
        Optional<String> note =
                hasValue() && position().column() >= 0 && getIndex() < grid.table().rowCount() ? grid.table().note(position())
                        : Optional.empty();
        setTooltip(note.or(() -> Optional.of(value.getText()).filter(_ -> value.isTextTruncated())).map(text -> {
            Tooltip hint = new Tooltip(text);
            hint.setWrapText(true);
            hint.setMaxWidth(HINT_WIDTH);
            return hint;
        }).orElse(null));
    }

    @Override
    protected double computePrefHeight(double width) {
        return 0;
    }

    @Override
    protected void layoutChildren() {
        if (!getChildren().contains(value)) {
            super.layoutChildren();
        }
        value.resizeRelocate(snappedLeftInset(), snappedTopInset(), getWidth() - snappedLeftInset() - snappedRightInset(),
                getHeight() - snappedTopInset() - snappedBottomInset());
    }
}
