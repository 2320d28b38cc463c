package org.quorate.app.grid;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.geometry.Orientation;
import javafx.geometry.Rectangle2D;
import javafx.scene.control.IndexedCell;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.Skin;
import javafx.scene.control.TableColumn;
import javafx.scene.control.skin.TableColumnHeader;
import javafx.scene.control.skin.VirtualFlow;
import org.controlsfx.control.tableview2.TableView2;
import org.jspecify.annotations.Nullable;
import org.quorate.compose.table.CellRange;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.Table.Position;

/// The ControlsFX table inside an [EditableGrid]. It creates only the visible cells, and has no selection of its own.
final class GridView extends TableView2<Integer> {

    /// The column of the row numbers.
    static final int NUMBERS = -1;

    private static final PseudoClass IN_RANGE = PseudoClass.getPseudoClass("in-range");
    private static final double NUMBERS_WIDTH = 40;
    private static final double RESULT_WIDTH = 78;

    /// Separates the results from the values. The style sheet has the same value.
    private static final double RESULT_GAP = 36;

    /// Leaves room for the scroll bar.
    private static final double END = 16;

    private final GridLook look;
    private final Supplier<GridCell> cells;
    private final Runnable laidOut;

    /// By column id, so that a width that the user has set outlasts a change of the columns.
    private final Map<String, Double> widths = new HashMap<>();

    private List<Table.Column> shown = List.of();
    private List<TableColumn<Integer, Integer>> values = List.of();
    private @Nullable VirtualFlow<?> flow;
    private @Nullable ScrollBar across;

    /// @param laidOut runs when cells have moved
    GridView(GridLook look, Supplier<GridCell> cells, Runnable laidOut) {
        this.look = look;
        this.cells = cells;
        this.laidOut = laidOut;
        setFixedCellSize(look.rowHeight());
        setFocusTraversable(false);
        setPlaceholder(new Label());
        // Scrolling then lays out nothing around the table.
        setManaged(false);
        skinProperty().subscribe((_, skin) -> findParts(skin));
    }

    /// The style sheet of ControlsFX needs the colours of another theme.
    @Override
    public @Nullable String getUserAgentStylesheet() {
        return null;
    }

    private void findParts(@Nullable Skin<?> skin) {
        if (skin != null && lookup(".virtual-flow") instanceof VirtualFlow<?> rows) {
            flow = rows;
            rows.positionProperty().subscribe(this::requestLayout);
            rows.getChildrenUnmodifiable().stream().filter(ScrollBar.class::isInstance).map(ScrollBar.class::cast)
                    .filter(bar -> bar.getOrientation() == Orientation.HORIZONTAL).findFirst().ifPresent(bar -> {
                        across = bar;
                        bar.valueProperty().subscribe(this::requestLayout);
                    });
        }
    }

    void show(List<Table.Column> columns, int rows) {
        if (!columns.equals(shown)) {
            shown = columns;
            values = IntStream.range(0, shown.size()).mapToObj(this::valueColumn).toList();
            getFixedColumns().clear();
            if (look == GridLook.SHEET) {
                TableColumn<Integer, Integer> numbers = column(NUMBERS, "", NUMBERS_WIDTH, "row-number");
                getColumns().setAll(Stream.concat(Stream.of(numbers), values.stream()).toList());
                getFixedColumns().setAll(List.of(numbers, values.getFirst()));
            } else {
                getColumns().setAll(values);
            }
        }
        if (getItems().size() > rows) {
            getItems().remove(rows, getItems().size());
        } else if (getItems().size() < rows) {
            getItems().addAll(IntStream.range(getItems().size(), rows).boxed().toList());
        }
    }

    private TableColumn<Integer, Integer> valueColumn(int index) {
        Table.Column heading = shown.get(index);
        boolean sheet = look == GridLook.SHEET;
        TableColumn<Integer, Integer> column = column(index, sheet ? heading.line() : heading.title(),
                widths.getOrDefault(heading.id(), (double) heading.width()), index == 0 ? "name" : heading.isResult() ? "result" : "value");
        column.setResizable(sheet);
        column.widthProperty().subscribe((_, width) -> widths.put(heading.id(), width.doubleValue()));
        if (heading.content() == Table.Content.NUMBER) {
            column.getStyleClass().add("number");
        }
        if (isFirstResult(index)) {
            column.getStyleClass().add("first-result");
        }
        return column;
    }

    private TableColumn<Integer, Integer> column(int index, String title, double width, String style) {
        TableColumn<Integer, Integer> column = new TableColumn<>(title);
        column.setUserData(index);
        column.setSortable(false);
        column.setReorderable(false);
        column.setResizable(false);
        column.setMinWidth(NUMBERS_WIDTH);
        // With exactly the default width, JavaFX would measure the cells.
        column.setPrefWidth(width == column.getPrefWidth() ? width + 1 : width);
        column.setCellFactory(_ -> cells.get());
        column.getStyleClass().add(style);
        return column;
    }

    private boolean isFirstResult(int index) {
        return index > 0 && shown.get(index).isResult() && !shown.get(index - 1).isResult();
    }

    /// Result columns have a fixed width, and the others share the rest.
    void fitColumns(double width) {
        long results = shown.stream().filter(Table.Column::isResult).count();
        double free = width - END - results * RESULT_WIDTH - (results > 0 ? RESULT_GAP : 0);
        double scale = free / shown.stream().filter(column -> !column.isResult()).mapToInt(Table.Column::width).sum();
        double start = 0;
        for (int index = 0; index < shown.size(); index++) {
            Table.Column column = shown.get(index);
            double end = start + (column.isResult() ? RESULT_WIDTH + (isFirstResult(index) ? RESULT_GAP : 0) : column.width() * scale);
            values.get(index).setPrefWidth((double) (Math.round(end) - Math.round(start)));
            start = end;
        }
    }

    double fullHeight() {
        return look.headerHeight() + getItems().size() * look.rowHeight() + 2;
    }

    /// Scrolls as little as is needed to show a cell.
    void reveal(Position at) {
        VirtualFlow<?> rows = flow;
        if (rows == null || getScene() == null) {
            return;
        }
        layout();
        if (rows.getFirstVisibleCell() != null && at.row() < getItems().size()) {
            rows.scrollTo(at.row());
        }
        if (across != null && at.column() > 0 && look == GridLook.SHEET) {
            double hiddenLeft = Math.min(0, left(at.column()) - fixedWidth());
            double hiddenRight = Math.max(0, left(at.column()) + values.get(at.column()).getWidth() - (getWidth() - END));
            across.setValue(Math.clamp(across.getValue() + (hiddenLeft < 0 ? hiddenLeft : hiddenRight), 0, Math.max(0, across.getMax())));
        }
    }

    /// The visible part of a range, in the coordinates of this node.
    Optional<Rectangle2D> area(CellRange range) {
        double start = left(range.left());
        double end = left(range.right()) + values.get(range.right()).getWidth();
        double left = range.left() == 0 ? start : Math.max(start, fixedWidth());
        double right = Math.min(getWidth(), Math.max(end, fixedWidth()));
        double top = Math.max(look.headerHeight(), top(range.top()));
        double bottom = Math.min(getHeight(), top(range.bottom() + 1));
        return left < right && top < bottom ? Optional.of(new Rectangle2D(left, top, right - left, bottom - top)) : Optional.empty();
    }

    /// The cell at a point, or the one that would be there outside the table. The column is never [#NUMBERS].
    Position at(double x, double y) {
        int column = x < fixedWidth() ? 0 : IntStream.range(0, values.size()).filter(index -> left(index) <= x).max().orElse(0);
        return new Position((int) Math.floor((y - top(0)) / look.rowHeight()), column);
    }

    private double fixedWidth() {
        return look == GridLook.SHEET ? NUMBERS_WIDTH + values.getFirst().getWidth() : 0;
    }

    private double left(int column) {
        double scrolled = across == null || column == 0 || !across.isVisible() ? 0 : across.getValue();
        return (look == GridLook.SHEET ? NUMBERS_WIDTH : 0) - scrolled
                + values.stream().limit(column).mapToDouble(each -> snapSizeX(each.getWidth())).sum();
    }

    private double top(int row) {
        IndexedCell<?> first = flow == null ? null : flow.getFirstVisibleCell();
        return first == null ? look.headerHeight() + row * look.rowHeight()
                : sceneToLocal(first.localToScene(0, 0)).getY() + (row - first.getIndex()) * look.rowHeight();
    }

    /// Shows new values or another selection.
    void repaint(CellRange range) {
        lookupAll(".grid-cell").forEach(cell -> ((GridCell) cell).paint());
        for (javafx.scene.Node node : lookupAll(".column-header")) {
            if (node instanceof TableColumnHeader header && header.getTableColumn() != null
                    && header.getTableColumn().getUserData() instanceof Integer index) {
                header.pseudoClassStateChanged(IN_RANGE, index >= range.left() && index <= range.right());
            }
        }
        requestLayout();
    }

    Optional<GridCell> cell(Position at) {
        return lookupAll(".grid-cell").stream().map(GridCell.class::cast).filter(cell -> cell.isInUse() && cell.position().equals(at))
                .findFirst();
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        if (flow != null) {
            flow.layout();
            laidOut.run();
        }
    }
}
