package org.quorate.app;

import java.util.Optional;
import javafx.scene.Cursor;
import javafx.scene.input.MouseEvent;
import org.quorate.app.panel.palette.PaletteTarget;
import org.quorate.app.view.Views;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.AgentName;

/// Sends an item of the palette to the present view, or to Hardware if the item needs a place there.
record ViewTarget(Views views, CanvasView hardware) implements PaletteTarget {

    @Override
    public void insert(PaletteItem item) {
        if (!views.shown().add(item, Optional.empty())) {
            inHardware().insert(item);
        }
    }

    @Override
    public void insert(AgentName agent) {
        if (!views.shown().add(PaletteItem.SERVICE, Optional.of(agent))) {
            inHardware().insert(agent);
        }
    }

    @Override
    public void insertSeveral(PaletteItem item) {
        inHardware().insertSeveral(item);
    }

    @Override
    public void insertSeveral(AgentName agent) {
        inHardware().insertSeveral(agent);
    }

    @Override
    public Drag begin(PaletteItem item) {
        return isHardware() || (!item.isService() && item != PaletteItem.BUNDLE) ? inHardware().beginPaletteDrag(item)
                : dropping(() -> insert(item));
    }

    private boolean isHardware() {
        return views.shown().equals(views.all().getFirst());
    }

    private CanvasView inHardware() {
        views.show(views.all().getFirst());
        return hardware;
    }

    /// The layout is automatic, so only a release inside the view matters.
    private Drag dropping(Runnable insertion) {
        return new Drag() {
            private boolean cancelled;

            @Override
            public void drag(MouseEvent event) {
                views.setCursor(Cursor.CLOSED_HAND);
            }

            @Override
            public void finish(MouseEvent event) {
                views.setCursor(null);
                if (!cancelled && views.contains(views.sceneToLocal(event.getSceneX(), event.getSceneY()))) {
                    insertion.run();
                }
            }

            @Override
            public void cancel() {
                views.setCursor(null);
                cancelled = true;
            }
        };
    }
}
