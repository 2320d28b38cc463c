package org.quorate.app.widget.grid;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.geometry.Insets;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.ShortNames;
import org.quorate.app.widget.finding.Mark;
import org.quorate.app.widget.kind.Kind;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.Table.Position;

/// Shows one cell of an [EditableGrid]. Its state and selection are pseudo-classes.
final class GridCell extends Region {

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
    private final TableRow<?> row;
    private final int column;
    private final Region line = line();
    private final Label value = Labels.of("", "grid-value");
    private @Nullable FontIcon icon;
    private Optional<Icon> shownIcon = Optional.empty();

    GridCell(EditableGrid<?> grid, TableRow<?> row, TableColumn<?, ?> heading) {
        this.grid = grid;
        this.row = row;
        column = (Integer) heading.getUserData();
        getStyleClass().add("grid-cell");
        getStyleClass().addAll(heading.getStyleClass());
        // Another text then lays out only its label.
        value.setManaged(false);
        ShortNames.in(value, text -> !text.contains(" "), () -> grid.names().of(column));
        getChildren().addAll(value, line);
        addEventFilter(MouseEvent.MOUSE_MOVED, _ -> offerHint());
    }

    /// Without a GPU, a thin rectangle is drawn much faster than a border or a layered background.
    static Region line() {
        Region line = new Region();
        line.getStyleClass().add("grid-line");
        return line;
    }

    static String text(Table.Cell cell) {
        return cell.state() == Table.State.MISSING ? "Missing" : cell.text();
    }

    Position position() {
        return new Position(row.getIndex(), column);
    }

    /// JavaFX also keeps spare cells.
    boolean isInUse() {
        return hasValue() && row.isVisible() && row.getParent() != null && row.getParent().isVisible();
    }

    private boolean hasValue() {
        return row.getIndex() >= 0 && row.getIndex() < grid.rows()
                && position().column() < grid.table().columns().size();
    }

    void paint() {
        boolean hasValue = hasValue();
        boolean isObject = hasValue && row.getIndex() < grid.table().rowCount();
        setVisible(hasValue);
        line.setVisible(isObject);
        mark(this, CURSOR_ROW, hasValue && grid.range().cursor().row() == row.getIndex());
        mark(this, SELECTED_ROW, isObject && column == GridView.NUMBERS && grid.listener().isSelected(row.getIndex()));
        mark(this, GROUP_END, isObject && grid.listener().endsGroup(row.getIndex()));
        mark(this, NEW_ROW, hasValue && !isObject);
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
        STATES.forEach((state, style) -> mark(value, style, fill.isEmpty() && cell.state() == state));
        mark(value, FILL, fill.isPresent());
        mark(value, CURSOR, grid.range().cursor().equals(at));
        mark(value, IN_RANGE, grid.range().contains(at) && !grid.range().anchor().equals(grid.range().cursor()));
    }

    private static void mark(Region node, PseudoClass state, boolean on) {
        if (node.getPseudoClassStates().contains(state) != on) {
            node.pseudoClassStateChanged(state, on);
        }
    }

    private Icon rowIcon(boolean isObject) {
        if (!isObject) {
            return new Icon("mdi2p-plus", "link-icon");
        }
        Kind kind = grid.listener().kind(row.getIndex());
        return new Icon(kind.icon(), kind.style());
    }

    /// In a sheet, colour alone would not tell a state from a selection. In any grid, it would not tell an open result from a warning.
    private Optional<Icon> stateIcon(Table.State state) {
        return grid.look() == GridLook.FITTED && state != Table.State.OPEN ? Optional.empty() : switch (state) {
            case ERROR -> Optional.of(new Icon("mdi2a-alert-octagon", "error-icon"));
            case WARNING -> Optional.of(new Icon("mdi2a-alert", "warning-icon"));
            case OPEN -> Optional.of(new Icon(Mark.OPEN.code(), "warning-icon"));
            case GOOD -> Optional.of(new Icon(Mark.DONE.code(), "ok-icon"));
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
                hasValue() && position().column() >= 0 && row.getIndex() < grid.table().rowCount() ? grid.table().note(position())
                        : Optional.empty();
        Optional<String> wanted = note.or(() -> Optional.of(value.getText()).filter(_ -> value.isTextTruncated()));
        if (wanted.equals(Optional.ofNullable(value.getTooltip()).map(Tooltip::getText))) {
            return;
        }
        value.setTooltip(wanted.map(text -> {
            Tooltip hint = new Tooltip(text);
            hint.setWrapText(true);
            hint.setMaxWidth(HINT_WIDTH);
            return hint;
        }).orElse(null));
    }

    @Override
    protected void layoutChildren() {
        line.resizeRelocate(getWidth() - 1, 0, 1, getHeight());
        value.resizeRelocate(snappedLeftInset(), snappedTopInset(), getWidth() - snappedLeftInset() - snappedRightInset(),
                getHeight() - snappedTopInset() - snappedBottomInset());
    }
}
