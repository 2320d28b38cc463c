package org.quorate.app.mode.present;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.mode.Caption;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.layout.Rect;

/// The strip below a presented diagram. Its height is fixed, so a long caption gets a smaller font.
final class CaptionBar extends Region {

    private static final double PADDING = 16;
    private static final double LEAST_FONT = 13;
    private static final double LARGEST_SHARE = 0.19;
    private static final double DETAIL_SHARE = 0.75;
    private static final double LINE_SPACING = 1.25;
    private static final double RESERVE = 4;

    private final Label text = Labels.wrapped("", "strong");
    private final Label moves = Labels.wrapped("", "strong");
    private final Label detail = Labels.wrapped("", "muted");
    private final VBox buttons = new VBox();
    private Caption shown = Caption.NONE;

    /// @param rows of buttons
    CaptionBar(List<List<Node>> rows) {
        setId("present-bar");
        text.setId("present-caption");
        moves.setId("present-moves");
        detail.setId("present-detail");
        buttons.setId("present-buttons");
        for (List<Node> row : rows) {
            HBox line = new HBox(row.toArray(Node[]::new));
            line.getStyleClass().add("timeline-head");
            buttons.getChildren().add(line);
        }
        getChildren().addAll(text, moves, detail, buttons);
    }

    void mark(PendingMark pending) {
        pending.apply(text, moves, detail);
    }

    Caption caption() {
        return shown;
    }

    void show(Caption caption) {
        shown = caption;
        text.setText(caption.text());
        moves.setText(caption.moves());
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
        while (size > LEAST_FONT && neededHeight(size, width) > room) {
            size--;
        }
        double detailSize = detailSize(size);
        double detailHeight = Math.min(height(detail, detailSize, width), room * 2 / 3);
        double textHeight = Math.min(height(text, size, width), room - detailHeight);
        double movesHeight = Math.min(height(moves, size, width), room - detailHeight - textHeight);
        double top = Math.rint((getHeight() - textHeight - movesHeight - detailHeight) / 2);
        place(text, size, new Rect(PADDING, top, width, textHeight));
        place(moves, size, new Rect(PADDING, top + textHeight, width, movesHeight));
        place(detail, detailSize, new Rect(PADDING, top + textHeight + movesHeight, width, detailHeight));
    }

    private double neededHeight(double size, double width) {
        return height(text, size, width) + height(moves, size, width)
                + height(detail, detailSize(size), width);
    }

    private static double detailSize(double size) {
        return Math.max(LEAST_FONT, Math.rint(size * DETAIL_SHARE));
    }

    /// Measures with a reserve, because JavaFX may break a line earlier.
    private static double height(Label label, double size, double width) {
        int lines = Sketch.wrapped(label.getText(), Font.text(size, Font.Weight.SEMI_BOLD), width - size).size();
        return label.getText().isEmpty() ? 0 : Math.ceil(lines * size * LINE_SPACING) + RESERVE;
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
