package org.quorate.app.dialog.blueprint;

import java.util.List;
import java.util.Optional;
import javafx.scene.layout.Region;
import org.quorate.app.view.canvas.paint.Colours;
import org.quorate.app.view.canvas.paint.ListCanvas;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.app.widget.theme.Theme;
import org.quorate.drawing.shape.DisplayList;

/// Shows a whole display list in the available room.
final class FittedDrawing extends Region {

    private final ListCanvas canvas = new ListCanvas();
    private final Colours colours;
    private Optional<DisplayList> shown = Optional.empty();

    FittedDrawing(Theme theme) {
        colours = new Colours(theme.palette());
        getChildren().add(canvas);
        setMinSize(0, 60);
        setPrefSize(0, 190);
    }

    void show(DisplayList list) {
        shown = Optional.of(list);
        requestLayout();
    }

    @Override
    protected void layoutChildren() {
        shown.filter(_ -> getWidth() > 0).ifPresent(list -> canvas.paint(list.groups(), List.of(),
                Viewport.of(getWidth(), getHeight()).fitting(list.bounds(), 1, 2), colours));
    }
}
