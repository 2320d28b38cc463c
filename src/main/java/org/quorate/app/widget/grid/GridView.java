package org.quorate.app.widget.grid;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.css.PseudoClass;
import javafx.geometry.Orientation;
import javafx.geometry.Rectangle2D;
import javafx.scene.Node;
import javafx.scene.control.IndexedCell;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.Skin;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.skin.TableColumnHeader;
import javafx.scene.control.skin.TableHeaderRow;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.ScrollEvent;
import org.jspecify.annotations.Nullable;
import org.quorate.compose.table.CellRange;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.Table.Position;

/// The table inside an [EditableGrid]. It creates only the visible cells, and has no selection of its own.
final class GridView extends TableView<Integer> {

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
    private final EditableGrid<?> grid;
    private final DoubleProperty scrolled = new SimpleDoubleProperty();
    private final DoubleProperty columnsWidth = new SimpleDoubleProperty();
    private final Runnable laidOut;

    /// By column id, so that a width that the user has set outlasts a change of the columns.
    private final Map<String, Double> widths = new HashMap<>();

    private List<Table.Column> shown = List.of();
    private List<TableColumn<Integer, String>> values = List.of();
    private @Nullable VirtualFlow<?> flow;
    private @Nullable TableHeaderRow header;
    private @Nullable ScrollBar across;
    /// The pixels of a scroll gesture that have not yet made a whole row.
    private double unscrolled;

    /// @param laidOut runs when cells have moved
    GridView(GridLook look, EditableGrid<?> grid, Runnable laidOut) {
        this.look = look;
        this.grid = grid;
        this.laidOut = laidOut;
        setFixedCellSize(look.rowHeight());
        setRowFactory(_ -> new TableRow<>() {
            @Override
            protected Skin<?> createDefaultSkin() {
                return new GridRowSkin(this, grid, GridView.this);
            }
        });
        addEventFilter(ScrollEvent.SCROLL, this::scrollRows);
        setFocusTraversable(false);
        setPlaceholder(new Label());
        // Scrolling then lays out nothing around the table.
        setManaged(false);
        skinProperty().subscribe((_, skin) -> findParts(skin));
    }

    ReadOnlyDoubleProperty scrolled() {
        return scrolled;
    }

    ReadOnlyDoubleProperty columnsWidth() {
        return columnsWidth;
    }

    /// Keeps the number and the name of a row or of the header above the columns that scroll.
    void pin(List<? extends Node> cells) {
        cells.stream().limit(look == GridLook.SHEET ? 2 : 0).forEach(cell -> {
            cell.setTranslateX(snapPositionX(scrolled.get()));
            cell.setViewOrder(-1);
        });
    }

    private List<TableColumnHeader> headers() {
        return header == null ? List.of() : header.getRootHeader().getColumnHeaders();
    }

    private void measureColumns() {
        columnsWidth.set(getColumns().stream().mapToDouble(column -> snapSizeX(column.getWidth())).sum());
    }

    /// Scrolls a sheet by whole rows. The number of visible rows then stays the same, and JavaFX reuses them without styling them again.
    private void scrollRows(ScrollEvent event) {
        VirtualFlow<?> rows = flow;
        if (rows == null || look != GridLook.SHEET || Math.abs(event.getDeltaY()) <= Math.abs(event.getDeltaX())) {
            return;
        }
        event.consume();
        unscrolled -= event.getTextDeltaYUnits() == ScrollEvent.VerticalTextScrollUnits.LINES ? event.getTextDeltaY() * look.rowHeight()
                : event.getDeltaY();
        int steps = (int) (unscrolled / look.rowHeight());
        unscrolled -= steps * look.rowHeight();
        if (steps != 0 && !getItems().isEmpty()) {
            layout();
            rows.scrollToTop(Math.clamp(Math.round((look.headerHeight() - top(0)) / look.rowHeight()) + steps, 0, getItems().size() - 1));
        }
    }

    private void findParts(@Nullable Skin<?> skin) {
        if (skin != null && lookup(".virtual-flow") instanceof VirtualFlow<?> rows) {
            flow = rows;
            header = (TableHeaderRow) lookup(".column-header-background");
            rows.positionProperty().subscribe(this::requestLayout);
            rows.getChildrenUnmodifiable().stream().filter(ScrollBar.class::isInstance).map(ScrollBar.class::cast)
                    .filter(bar -> bar.getOrientation() == Orientation.HORIZONTAL).findFirst().ifPresent(bar -> {
                        across = bar;
                        scrolled.bind(bar.valueProperty());
                        bar.valueProperty().subscribe(this::requestLayout);
                    });
        }
    }

    void show(List<Table.Column> columns, int rows) {
        if (!columns.equals(shown)) {
            shown = columns;
            values = IntStream.range(0, shown.size()).mapToObj(this::valueColumn).toList();
            if (look == GridLook.SHEET) {
                TableColumn<Integer, String> numbers = column(NUMBERS, "", NUMBERS_WIDTH, "row-number");
                getColumns().setAll(Stream.concat(Stream.of(numbers), values.stream()).toList());
            } else {
                getColumns().setAll(values);
            }
            measureColumns();
        }
        if (getItems().size() > rows) {
            getItems().remove(rows, getItems().size());
        } else if (getItems().size() < rows) {
            getItems().addAll(IntStream.range(getItems().size(), rows).boxed().toList());
        }
    }

    private TableColumn<Integer, String> valueColumn(int index) {
        Table.Column heading = shown.get(index);
        boolean sheet = look == GridLook.SHEET;
        TableColumn<Integer, String> column = column(index, sheet ? heading.line() : heading.title(),
                widths.getOrDefault(heading.id(), (double) heading.width()), index == 0 ? "name" : heading.isResult() ? "result" : "value");
        column.setResizable(sheet);
        // A double click on the edge of the header measures these texts.
        column.setCellValueFactory(row -> new SimpleStringProperty(grid.cell(new Position(row.getValue(), index)).text()));
        column.widthProperty().subscribe((_, _) -> measureColumns());
        column.widthProperty().subscribe((_, width) -> widths.put(heading.id(), width.doubleValue()));
        if (heading.content() == Table.Content.NUMBER) {
            column.getStyleClass().add("number");
        }
        if (isFirstResult(index)) {
            column.getStyleClass().add("first-result");
        }
        return column;
    }

    private TableColumn<Integer, String> column(int index, String title, double width, String style) {
        TableColumn<Integer, String> column = new TableColumn<>(title);
        column.setUserData(index);
        column.setSortable(false);
        column.setReorderable(false);
        column.setResizable(false);
        column.setMinWidth(NUMBERS_WIDTH);
        // With exactly the default width, JavaFX would measure the cells.
        column.setPrefWidth(width == column.getPrefWidth() ? width + 1 : width);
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
        for (Node node : lookupAll(".table-row-cell")) {
            if (node instanceof TableRow<?> row && row.getSkin() instanceof GridRowSkin skin) {
                skin.paint();
            }
        }
        for (TableColumnHeader title : headers()) {
            if (title.getTableColumn().getUserData() instanceof Integer index) {
                title.pseudoClassStateChanged(IN_RANGE, index >= range.left() && index <= range.right());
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
        if (flow != null && header != null) {
            header.layout();
            pin(headers());
            flow.layout();
            laidOut.run();
        }
    }
}
