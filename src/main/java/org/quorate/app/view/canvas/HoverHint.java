package org.quorate.app.view.canvas;

import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Feedback;
import org.quorate.drawing.Drawing;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// Shows the full name and the details that the zoom hides of the object under the pointer, in one line at the edge of the canvas.
final class HoverHint extends Label {

    private static final double MARGIN = 8;

    private final CanvasModel model;

    HoverHint(CanvasModel model) {
        this.model = model;
        setId("canvas-hover");
        getStyleClass().add("canvas-sentence");
        setManaged(false);
        setVisible(false);
        setMouseTransparent(true);
    }

    /// @param pointed the innermost box under the pointer
    void update(Drawing drawing, Optional<Placed> pointed) {
        boolean isIdle =
                model.feedback() == Feedback.NONE && model.probe().isEmpty() && !model.isConnecting() && model.hovered().isPresent();
        List<String> texts = pointed.filter(_ -> isIdle).map(placed -> drawing.hiddenTexts(placed, model.view())).orElse(List.of());
        setVisible(!texts.isEmpty());
        if (isVisible()) {
            setText(String.join(" · ", texts));
            place(model.viewport().screen(pointed.orElseThrow().bounds()));
        }
    }

    /// At the foot, unless the object or the notice about fencing is there.
    private void place(Rect object) {
        applyCss();
        double width = Math.ceil(Math.min(prefWidth(-1), model.viewport().width() - 2 * MARGIN));
        double height = Math.ceil(prefHeight(width));
        double notice = model.picture().waitsForFencing() ? height + MARGIN : 0;
        Rect foot = new Rect(MARGIN, model.viewport().height() - model.covered() - MARGIN - height - notice, width, height);
        resizeRelocate(MARGIN, Math.floor(foot.overlaps(object) ? MARGIN + notice : foot.y()), width, height);
    }
}
