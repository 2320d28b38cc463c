package org.quorate.app.widget.grid;

import java.util.List;
import java.util.stream.Stream;
import javafx.scene.control.SkinBase;
import javafx.scene.control.TableRow;
import javafx.scene.layout.Region;

/// Lays out the cells of a row and keeps the first columns in view. A row keeps its cells while it scrolls, because JavaFX matches
/// all styles again for a node that is added or reordered.
final class GridRowSkin extends SkinBase<TableRow<Integer>> {

    private final EditableGrid<?> grid;
    private final GridView view;
    private final Region line = GridCell.line();
    private List<GridCell> cells = List.of();

    GridRowSkin(TableRow<Integer> row, EditableGrid<?> grid, GridView view) {
        super(row);
        this.grid = grid;
        this.view = view;
        registerChangeListener(row.indexProperty(), _ -> paint());
        registerListChangeListener(view.getColumns(), _ -> {
            cells = List.of();
            getChildren().clear();
            paint();
        });
        registerChangeListener(view.columnsWidth(), _ -> row.requestLayout());
        registerChangeListener(view.scrolled(), _ -> pin());
        paint();
    }

    void paint() {
        TableRow<Integer> row = getSkinnable();
        // JavaFX also keeps spare rows, and a hidden one for measuring.
        if (row.getIndex() < 0 || (row.getParent() != null && !row.getParent().isVisible())) {
            return;
        }
        boolean filled = row.getIndex() < grid.rows();
        if (filled && cells.isEmpty()) {
            cells = view.getColumns().stream().map(column -> new GridCell(grid, row, column)).toList();
            getChildren().setAll(Stream.concat(cells.stream(), Stream.of(line)).toList());
            pin();
        }
        line.setVisible(filled);
        cells.forEach(GridCell::paint);
    }

    private void pin() {
        view.pin(cells);
    }

    @Override
    protected double computePrefWidth(double height, double top, double right, double bottom, double left) {
        return view.columnsWidth().get();
    }

    @Override
    protected double computePrefHeight(double width, double top, double right, double bottom, double left) {
        return view.getFixedCellSize();
    }

    @Override
    protected void layoutChildren(double x, double y, double width, double height) {
        double left = x;
        for (int i = 0; i < cells.size(); i++) {
            double column = snapSizeX(view.getColumns().get(i).getWidth());
            cells.get(i).resizeRelocate(left, y, column, height);
            left += column;
        }
        line.resizeRelocate(x, y + height - 1, left - x, 1);
    }
}
