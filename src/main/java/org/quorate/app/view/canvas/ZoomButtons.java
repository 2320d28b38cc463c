package org.quorate.app.view.canvas;

import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import org.quorate.app.action.Command;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Hints;

/// The buttons "− 100 % + Fit" below a diagram. Fit is highlighted while the diagram stays fitted.
public final class ZoomButtons extends HBox {

    private static final PseudoClass FITTED = PseudoClass.getPseudoClass("fitted");

    private final Lens lens;
    private final Button level;
    private final Button fit;

    public ZoomButtons(Lens lens) {
        this.lens = lens;
        getStyleClass().add("zoom-buttons");
        add("zoom-out", "−", Command.ZOOM_OUT, () -> lens.step(false));
        level = add("zoom-level", "", Command.ZOOM_100, () -> lens.zoomTo(1));
        add("zoom-in", "+", Command.ZOOM_IN, () -> lens.step(true));
        fit = add("zoom-fit", "Fit", Command.FIT, () -> {
            lens.fit();
            update();
        });
    }

    private Button add(String id, String text, Command command, Runnable action) {
        Button button = Buttons.of(text, action);
        button.setId(id);
        button.getStyleClass().addAll("flat", "small");
        button.setAccessibleText(command.text());
        // The keyboard has the same commands, and stays in the diagram.
        button.setFocusTraversable(false);
        Hints.on(button, command.text());
        getChildren().add(button);
        return button;
    }

    /// Shows the present zoom.
    public void update() {
        level.setText(Math.round(lens.viewport().zoom() * 100) + " %");
        fit.pseudoClassStateChanged(FITTED, lens.isFitted());
    }
}
