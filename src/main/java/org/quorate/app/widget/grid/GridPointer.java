package org.quorate.app.widget.grid;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.skin.TableColumnHeader;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import org.jspecify.annotations.Nullable;
import org.quorate.compose.table.CellRange;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.Table.Position;
import org.quorate.compose.table.TableEdit;

/// Handles the mouse in an [EditableGrid]: selecting cells, rows and columns, and dragging the fill handle.
final class GridPointer<T extends Table<T>> {

    private final EditableGrid<T> grid;
    private final GridView view;

    /// The cell at which the present drag began.
    private @Nullable Position pressed;

    /// The range that the fill handle would fill; null while the handle is not dragged.
    private @Nullable CellRange filling;

    private boolean series;

    GridPointer(EditableGrid<T> grid, GridView view) {
        this.grid = grid;
        this.view = view;
    }

    void install(Node handle) {
        handle.setOnMousePressed(_ -> filling = fillRange(grid.range().bottom()));
        grid.addEventFilter(MouseEvent.MOUSE_DRAGGED, this::dragged);
        grid.addEventFilter(MouseEvent.MOUSE_RELEASED, this::released);
        view.addEventFilter(MouseEvent.MOUSE_PRESSED, this::pressed);
        view.addEventFilter(MouseEvent.MOUSE_CLICKED, this::clicked);
        view.addEventFilter(ScrollEvent.SCROLL, _ -> grid.endEdit());
    }

    Optional<CellRange> filling() {
        return Optional.ofNullable(filling);
    }

    /// Whether the fill handle counts up instead of copying.
    boolean isSeries() {
        return series;
    }

    /// @return whether the fill handle was being dragged
    boolean cancel() {
        boolean dragging = filling != null;
        filling = null;
        return dragging;
    }

    private static <N extends Node> Optional<N> under(MouseEvent event, Class<N> type) {
        return Stream.iterate(event.getPickResult().getIntersectedNode(), Objects::nonNull, Node::getParent).filter(type::isInstance)
                .map(type::cast).findFirst();
    }

    private static Optional<Position> cellAt(MouseEvent event) {
        return under(event, GridCell.class).filter(GridCell::isInUse).map(GridCell::position);
    }

    private void pressed(MouseEvent event) {
        Optional<Position> cell = cellAt(event);
        grid.endEdit();
        cell.ifPresent(at -> {
            grid.requestFocus();
            if (event.getButton() == MouseButton.PRIMARY || !grid.range().contains(new Position(at.row(), Math.max(0, at.column())))) {
                pressed = at;
                select(at, event.isShiftDown());
            }
            event.consume();
        });
    }

    /// A row number selects the whole row.
    private void select(Position at, boolean extend) {
        if (at.column() == GridView.NUMBERS) {
            grid.select(new CellRange(new Position(extend ? grid.range().anchor().row() : at.row(), Integer.MAX_VALUE),
                    new Position(at.row(), 0)));
        } else {
            grid.select(at, extend);
        }
    }

    private void clicked(MouseEvent event) {
        if (event.getButton() != MouseButton.PRIMARY || !event.isStillSincePress() || event.isShiftDown()) {
            return;
        }
        cellAt(event).filter(at -> at.column() >= 0 && (event.getClickCount() == 2 || grid.opensAtClick(at)))
                .ifPresent(_ -> grid.activate());
        under(event, TableColumnHeader.class).map(TableColumnHeader::getTableColumn).map(column -> (Integer) column.getUserData())
                .filter(column -> column >= 0).ifPresent(column -> {
                    grid.requestFocus();
                    grid.select(new CellRange(new Position(grid.table().rowCount() - 1, column), new Position(0, column)));
                });
    }

    private void dragged(MouseEvent event) {
        Point2D point = view.sceneToLocal(event.getSceneX(), event.getSceneY());
        Position at = view.at(point.getX(), point.getY());
        if (filling != null) {
            filling = fillRange(at.row());
            series = !event.isShortcutDown();
            view.reveal(new Position(Math.min(filling.bottom(), grid.rows() - 1), 0));
            grid.repaint();
            event.consume();
        } else if (pressed != null) {
            int last = Math.max(pressed.row(), grid.table().rowCount() - 1);
            select(new Position(Math.min(at.row(), last), pressed.column() == GridView.NUMBERS ? GridView.NUMBERS : at.column()), true);
            event.consume();
        }
    }

    /// From the last row of the selection down to a row. A series of names can add rows.
    private CellRange fillRange(int row) {
        CellRange range = grid.range();
        int last = range.left() == 0 && grid.rows() > grid.table().rowCount() ? row : Math.min(row, grid.table().rowCount() - 1);
        return new CellRange(new Position(range.bottom(), range.left()), new Position(Math.max(range.bottom(), last), range.right()));
    }

    private void released(MouseEvent event) {
        CellRange target = filling;
        pressed = null;
        if (cancel() && target != null) {
            Position start = new Position(grid.range().top(), grid.range().left());
            if (target.top() < target.bottom()) {
                grid.apply(TableEdit.fillDown(grid.table(), target, !event.isShortcutDown()));
            }
            grid.select(new CellRange(start, target.cursor()));
        }
    }
}
