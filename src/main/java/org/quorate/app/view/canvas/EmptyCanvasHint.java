package org.quorate.app.view.canvas;

import javafx.geometry.Pos;
import javafx.scene.layout.VBox;
import org.quorate.app.action.Command;
import org.quorate.app.action.KeyNames;
import org.quorate.app.widget.control.Labels;

/// Suggests first steps in the middle of an empty canvas.
final class EmptyCanvasHint extends VBox {

    EmptyCanvasHint() {
        setId("canvas-empty");
        setAlignment(Pos.CENTER);
        setManaged(false);
        setMouseTransparent(true);
    }

    /// It gets its text when it is first needed.
    void update(boolean empty, double width, double height) {
        setVisible(empty);
        if (empty && getChildren().isEmpty()) {
            String hint = "Drag a cluster node here from the palette, or press %s to search.".formatted(KeyNames.of(Command.QUICK_ADD));
            getChildren().add(Labels.of(hint, "canvas-empty"));
            getChildren().add(Labels.of("To rename the selected object, type its new name.", "canvas-empty"));
            applyCss();
        }
        resizeRelocate(0, 0, width, height);
    }
}
