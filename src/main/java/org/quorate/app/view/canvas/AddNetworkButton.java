package org.quorate.app.view.canvas;

import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.input.MouseEvent;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;

/// Follows the list of networks below the diagram. It is a control, so exported pictures do not have it.
final class AddNetworkButton extends Button {

    private static final double GAP = 8;

    private final CanvasModel model;

    AddNetworkButton(CanvasModel model, Runnable add) {
        super("+ Network");
        this.model = model;
        setId("canvas-add-network");
        setAccessibleText("Add network");
        setManaged(false);
        setVisible(false);
        setFocusTraversable(false);
        setOnAction(_ -> add.run());
        addEventHandler(MouseEvent.ANY, MouseEvent::consume);
    }

    void update() {
        Viewport viewport = model.viewport();
        Optional<Rect> last =
                model.picture().arrangement().children(BoxId.ROOT).stream().filter(placed -> placed.kind() == Box.Kind.NETWORK)
                        .reduce((_, next) -> next).flatMap(placed -> model.seen().find(placed.id()))
                        .map(placed -> viewport.screen(placed.bounds()));
        if (last.isEmpty() || model.probe().isPresent()) {
            setVisible(false);
            return;
        }
        autosize();
        Rect place =
                new Rect(Math.round(last.get().right() + GAP), Math.round(last.get().centerY() - getHeight() / 2), getWidth(), getHeight());
        // The list can be in a gap between two sites, with no room on its right.
        Rect middle = new Rect(place.x(), place.centerY(), place.width(), 1);
        if (model.drawn().children(BoxId.ROOT).stream().map(box -> viewport.screen(box.bounds())).anyMatch(middle::overlaps)) {
            place = new Rect(Math.round(last.get().right() - getWidth()), Math.round(last.get().y() - getHeight()), getWidth(),
                    getHeight());
        }
        relocate(place.x(), place.y());
        setVisible(new Rect(0, 0, viewport.width(), viewport.height()).contains(place));
    }
}
