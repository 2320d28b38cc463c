package org.quorate.app.view.cluster;

import java.util.List;
import javafx.scene.control.Label;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.layout.Rect;

/// Describes the box under the pointer at the edge of the view.
final class BoxHint extends Label {

    private static final double MARGIN = 12;

    BoxHint() {
        getStyleClass().add("canvas-sentence");
        setWrapText(true);
        setManaged(false);
        setVisible(false);
        setMouseTransparent(true);
    }

    /// Appears at the foot, unless the box is there.
    void show(List<String> lines, Rect box, Viewport viewport) {
        setText(String.join("\n", lines));
        setVisible(true);
        applyCss();
        double width = Math.ceil(Math.min(prefWidth(-1), viewport.width() - 2 * MARGIN));
        double height = Math.ceil(prefHeight(width));
        Rect foot = new Rect(MARGIN, Math.floor(viewport.height() - MARGIN - height), width, height);
        resizeRelocate(MARGIN, foot.overlaps(viewport.screen(box)) ? MARGIN : foot.y(), width, height);
    }
}
