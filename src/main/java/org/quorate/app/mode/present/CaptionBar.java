package org.quorate.app.mode.present;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.mode.Caption;
import org.quorate.app.widget.control.Labels;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.layout.Rect;

/// The strip below a presented diagram. Its height is fixed, so a long caption gets a smaller font.
final class CaptionBar extends Region {

    private static final double PADDING = 16;
    private static final double LEAST_FONT = 13;
    private static final double LARGEST_SHARE = 0.19;
    private static final double DETAIL_SHARE = 0.66;
    private static final double LINE_SPACING = 1.25;

    private final Label text = Labels.wrapped("", "strong");
    private final Label detail = Labels.wrapped("", "muted");
    private final VBox buttons = new VBox();

    /// @param rows of buttons
    CaptionBar(List<List<Node>> rows) {
        setId("present-bar");
        text.setId("present-caption");
        detail.setId("present-detail");
        buttons.setId("present-buttons");
        for (List<Node> row : rows) {
            HBox line = new HBox(row.toArray(Node[]::new));
            line.getStyleClass().add("timeline-head");
            buttons.getChildren().add(line);
        }
        getChildren().addAll(text, detail, buttons);
    }

    Caption caption() {
        return new Caption(text.getText(), detail.getText());
    }

    void show(Caption caption) {
        text.setText(caption.text());
        detail.setText(caption.detail());
        requestLayout();
    }

    @Override
    protected void layoutChildren() {
        double buttonsWidth = buttons.prefWidth(-1);
        buttons.resizeRelocate(getWidth() - buttonsWidth - PADDING, 0, buttonsWidth, getHeight());
        double width = Math.max(1, getWidth() - buttonsWidth - 3 * PADDING);
        double room = getHeight() - PADDING / 2;
        double size = Math.floor(getHeight() * LARGEST_SHARE);
        while (size > LEAST_FONT && height(text, size, width) + height(detail, detailSize(size), width) > room) {
            size--;
        }
        double detailHeight = Math.min(height(detail, detailSize(size), width), room * 2 / 3);
        double textHeight = Math.min(height(text, size, width), room - detailHeight);
        double top = Math.rint((getHeight() - textHeight - detailHeight) / 2);
        place(text, size, new Rect(PADDING, top, width, textHeight));
        place(detail, detailSize(size), new Rect(PADDING, top + textHeight, width, detailHeight));
    }

    private static double detailSize(double size) {
        return Math.max(LEAST_FONT, Math.rint(size * DETAIL_SHARE));
    }

    /// Measures with a reserve, because JavaFX may break a line earlier.
    private static double height(Label label, double size, double width) {
        int lines = Sketch.wrapped(label.getText(), Font.text(size, Font.Weight.SEMI_BOLD), width - size).size();
        return label.getText().isEmpty() ? 0 : Math.ceil(lines * size * LINE_SPACING) + 4;
    }

    private static void place(Label label, double size, Rect bounds) {
        String style = "-fx-font-size: " + (int) size + "px";
        if (!style.equals(label.getStyle())) {
            label.setStyle(style);
            label.applyCss();
        }
        label.resizeRelocate(bounds.x(), bounds.y(), bounds.width(), bounds.height());
    }
}
