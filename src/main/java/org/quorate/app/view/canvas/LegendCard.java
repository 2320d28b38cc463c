package org.quorate.app.view.canvas;

import javafx.geometry.Pos;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import org.quorate.app.view.canvas.paint.Colours;
import org.quorate.app.view.canvas.paint.ShapePainter;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.app.widget.control.Buttons;
import org.quorate.drawing.Legend;
import org.quorate.drawing.scene.Overlay;

/// Explains the signs of the present overlay, in the bar below the drawing.
final class LegendCard extends FlowPane {

    private static final double GAP = 14;

    private final CanvasModel model;
    private final Button close;
    private @Nullable Overlay shown;
    private @Nullable Colours painted;

    LegendCard(CanvasModel model) {
        super(GAP, 0);
        this.model = model;
        setId("canvas-legend");
        setVisible(false);
        managedProperty().bind(visibleProperty());
        setAlignment(Pos.CENTER_LEFT);
        close = Buttons.icon("canvas-legend-close", "mdi2c-close", "Close the legend", () -> model.legend(false));
        close.getStyleClass().add("small");
        close.setFocusTraversable(false);
    }

    void update(Colours colours, double scale) {
        setVisible(model.hasLegend());
        if (isVisible() && (shown != model.overlay() || painted != colours)) {
            shown = model.overlay();
            painted = colours;
            Legend legend = Legend.of(shown);
            setAccessibleText(legend.remark().isEmpty() ? legend.title() : legend.title() + ": " + legend.remark());
            getChildren().setAll(legend.entries().stream().map(entry -> row(entry, colours, scale)).toList());
            getChildren().add(close);
        }
    }

    private static HBox row(Legend.Entry entry, Colours colours, double scale) {
        Canvas sample = new Canvas(Legend.WIDTH, Legend.HEIGHT);
        ShapePainter painter = new ShapePainter(sample.getGraphicsContext2D(), colours);
        painter.begin(Viewport.of(Legend.WIDTH, Legend.HEIGHT), colours, scale);
        painter.paint(entry.sample());
        Label text = new Label(entry.text());
        text.setMinWidth(USE_PREF_SIZE);
        HBox row = new HBox(8, sample, text);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }
}
