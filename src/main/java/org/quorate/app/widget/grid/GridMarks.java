package org.quorate.app.widget.grid;

import java.util.List;
import java.util.Optional;
import javafx.geometry.Rectangle2D;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import org.quorate.app.action.KeyNames;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.table.CellRange;

/// Places the outline of the selection, the fill handle and its preview above the cells.
final class GridMarks {

    private static final double HANDLE = 8;
    private static final double TIP_GAP = 12;

    private final GridView view;
    private final Region outline = mark("grid-outline");
    private final Region fill = mark("grid-fill");
    private final Region handle = mark("grid-handle");
    private final Label tip = Labels.of("", "grid-tip");

    GridMarks(GridView view) {
        this.view = view;
        tip.setManaged(false);
        tip.setVisible(false);
        List.of(outline, fill, tip).forEach(node -> node.setMouseTransparent(true));
        Hints.on(handle, "Drag to fill a series. Hold %s to copy instead.".formatted(KeyNames.of("Shortcut")));
    }

    private static Region mark(String style) {
        Region mark = new Region();
        mark.getStyleClass().add(style);
        mark.setManaged(false);
        mark.setVisible(false);
        return mark;
    }

    List<Node> nodes() {
        return List.of(outline, fill, handle, tip);
    }

    Node handle() {
        return handle;
    }

    void showSelection(CellRange range, boolean canFill) {
        place(outline, view.area(range));
        Optional<Rectangle2D> corner = view.area(CellRange.of(range.end())).filter(_ -> canFill);
        place(handle, corner.map(cell -> new Rectangle2D(cell.getMaxX() - HANDLE + 2, cell.getMaxY() - HANDLE + 2, HANDLE, HANDLE)));
    }

    /// @param rows the cells that the fill handle would change
    void showFill(Optional<CellRange> rows, String text) {
        Optional<Rectangle2D> area = rows.flatMap(view::area);
        place(fill, area);
        tip.setText(text);
        place(tip, area.map(cells -> {
            double width = tip.prefWidth(-1);
            double height = tip.prefHeight(-1);
            return new Rectangle2D(Math.min(cells.getMaxX() + TIP_GAP, view.getWidth() - width),
                    Math.min(cells.getMaxY() + TIP_GAP / 2, view.getHeight() - height), width, height);
        }));
    }

    private static void place(Region mark, Optional<Rectangle2D> area) {
        mark.setVisible(area.isPresent());
        area.ifPresent(box -> mark.resizeRelocate(box.getMinX(), box.getMinY(), box.getWidth(), box.getHeight()));
    }
}
