package org.quorate.app.view.canvas;

import java.util.Optional;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.shell.ViewFoot;
import org.quorate.app.view.canvas.paint.Colours;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.drawing.Drawing;

/// Fills the bar below the Hardware view. Its minimap opens at full size over the drawing only while the pointer is on it.
final class CanvasFoot {

    private static final double SMALL_WIDTH = 48;
    private static final double SMALL_HEIGHT = 30;
    private static final double LARGE_WIDTH = 200;
    private static final double LARGE_HEIGHT = 120;

    private final CanvasModel model;
    private final Region canvas;
    private final Label unfenced =
            Labels.wrapped("No resource can start until you add a fence device. The diagram shows where resources will run then.");
    private final StateLegend state = new StateLegend();
    private final LegendCard legend;
    private final Minimap smallMap;
    private final Minimap largeMap;
    private final ZoomButtons zoom;
    private final ViewFoot bar;

    CanvasFoot(CanvasModel model, Region canvas, Lens lens) {
        this.model = model;
        this.canvas = canvas;
        legend = new LegendCard(model);
        smallMap = new Minimap(model, "canvas-minimap", SMALL_WIDTH, SMALL_HEIGHT);
        largeMap = new Minimap(model, "canvas-minimap-large", LARGE_WIDTH, LARGE_HEIGHT);
        zoom = new ZoomButtons(lens);
        unfenced.setId("canvas-unfenced");
        unfenced.setGraphic(Icons.of("mdi2a-alert"));
        unfenced.managedProperty().bind(unfenced.visibleProperty());
        VBox texts = new VBox(state, unfenced, legend);
        texts.getStyleClass().add("view-legend");
        // The minimap's place stays free, so that the legend does not wrap again when it appears.
        Pane place = new Pane(smallMap);
        place.setPrefWidth(SMALL_WIDTH);
        bar = new ViewFoot(texts, place, zoom);
        for (Minimap map : new Minimap[] {smallMap, largeMap}) {
            map.hoverProperty().subscribe(canvas::requestLayout);
            map.pressedProperty().subscribe(canvas::requestLayout);
        }
    }

    ViewFoot bar() {
        return bar;
    }

    /// Returns the node that belongs over the drawing.
    Node largeMap() {
        return largeMap;
    }

    /// Updates the parts that decide the bar's height. This must happen before the layout.
    void explain(Colours colours, double scale) {
        unfenced.setVisible(model.picture().waitsForFencing());
        state.show(Optional.of(model.picture()).filter(_ -> model.probe().flatMap(Probe::step).isEmpty()));
        legend.update(colours, scale);
    }

    /// Follows the viewport and the pointer.
    void update(Drawing drawing, Colours colours, double scale, Optional<Point2D> pointer) {
        zoom.update();
        bar.hint(HoverHint.of(model, drawing, pointer));
        smallMap.update(drawing, colours, scale, !model.isFitted());
        largeMap.update(drawing, colours, scale,
                smallMap.isVisible() && (smallMap.isHover() || largeMap.isHover() || largeMap.isPressed()));
        largeMap.relocate(canvas.getWidth() - LARGE_WIDTH, canvas.getHeight() - LARGE_HEIGHT);
    }
}
