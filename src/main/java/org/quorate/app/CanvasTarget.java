package org.quorate.app;

import javafx.scene.input.MouseEvent;
import org.quorate.app.canvas.CanvasView;
import org.quorate.app.canvas.PaletteDrag;
import org.quorate.app.palette.PaletteTarget;
import org.quorate.compose.PaletteItem;
import org.quorate.model.AgentName;

/// The canvas as the palette sees it.
///
/// @param inserted runs when a service was put in by its agent
record CanvasTarget(CanvasView canvas, Runnable inserted) implements PaletteTarget {

    @Override
    public void insert(PaletteItem item) {
        canvas.insert(item);
    }

    @Override
    public void insert(AgentName agent) {
        canvas.insert(agent, inserted);
    }

    @Override
    public void insertSeveral(PaletteItem item) {
        canvas.insertSeveral(item);
    }

    @Override
    public void insertSeveral(AgentName agent) {
        canvas.insertSeveral(agent);
    }

    @Override
    public Drag begin(PaletteItem item) {
        return passingOn(canvas.beginPaletteDrag(item));
    }

    @Override
    public Drag begin(AgentName agent) {
        return passingOn(canvas.beginPaletteDrag(agent));
    }

    private static Drag passingOn(PaletteDrag drag) {
        return new Drag() {
            @Override
            public void drag(MouseEvent event) {
                drag.drag(event);
            }

            @Override
            public void finish(MouseEvent event) {
                drag.finish(event);
            }

            @Override
            public void cancel() {
                drag.cancel();
            }
        };
    }
}
