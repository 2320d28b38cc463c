package org.quorate.app.canvas;

import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.VBox;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.KeyNames;
import org.quorate.app.control.Buttons;
import org.quorate.app.control.Labels;

/// Suggests first steps in the middle of an empty canvas.
final class EmptyCanvasHint extends VBox {

    private Runnable plan = () -> {};

    EmptyCanvasHint() {
        super(12);
        setId("canvas-empty");
        setAlignment(Pos.CENTER);
        setManaged(false);
        setPickOnBounds(false);
    }

    void bind(Actions actions) {
        plan = () -> actions.run(Command.PLAN);
    }

    /// It gets its parts when it is first needed.
    void update(boolean empty, double width, double height) {
        setVisible(empty);
        if (empty && getChildren().isEmpty()) {
            Button button = Buttons.of(Command.PLAN.text(), Command.PLAN.icon().orElseThrow(), () -> plan.run());
            button.getStyleClass().add("accent");
            button.setFocusTraversable(false);
            button.addEventHandler(MouseEvent.ANY, MouseEvent::consume);
            getChildren().addAll(button,
                    Labels.of(
                            "Or drag a cluster node here from the palette, or press %s to search."
                                    .formatted(KeyNames.of(Command.QUICK_ADD)),
                            "canvas-empty"));
            getChildren().getLast().setMouseTransparent(true);
            applyCss();
        }
        resizeRelocate(0, 0, width, height);
    }
}
