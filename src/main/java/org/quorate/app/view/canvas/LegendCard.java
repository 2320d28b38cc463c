package org.quorate.app.view.canvas;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.view.canvas.paint.Colours;
import org.quorate.app.view.canvas.paint.ShapePainter;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.Legend;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.shape.Level;

/// Says below the drawing what its signs mean. Without an overlay it also says what each zoom shows, and leads there.
final class LegendCard extends HBox {

    private static final double MARGIN = 12;
    /// Of an overlay's legend, which leaves the lower left corner free: the layout puts small sites there.
    private static final double WIDEST = 800;
    private static final double HEADING = 150;
    private static final double CLOSE = 22;

    private final CanvasModel model;
    private final Map<Overlay, Legend> legends = new HashMap<>();
    private final Label title = new Label();
    private final Label remark = new Label();
    private final VBox heading = new VBox(2);
    private final VBox signs = new VBox(8);
    private final FlowPane entries = new FlowPane(28, 4);
    private final FlowPane zooms = new FlowPane(4, 4);
    private @Nullable Legend shown;
    private @Nullable Colours painted;

    LegendCard(CanvasModel model) {
        this.model = model;
        setId("canvas-legend");
        getStyleClass().add("canvas-card");
        setManaged(false);
        setVisible(false);
        title.getStyleClass().add("canvas-card-title");
        remark.getStyleClass().add("canvas-card-remark");
        remark.setWrapText(true);
        heading.getChildren().setAll(title, remark);
        heading.setMinWidth(HEADING);
        heading.setPrefWidth(HEADING);
        Button close = new Button("", new FontIcon("mdi2c-close"));
        close.setId("canvas-legend-close");
        close.getStyleClass().add("canvas-card-close");
        close.setAccessibleText("Close the legend");
        close.setFocusTraversable(false);
        close.setOnAction(_ -> model.legend(false));
        for (Level level : Level.values()) {
            zooms.getChildren().addFirst(zoom(level));
        }
        zooms.managedProperty().bind(zooms.visibleProperty());
        heading.managedProperty().bind(remark.textProperty().isNotEmpty());
        heading.visibleProperty().bind(heading.managedProperty());
        signs.getChildren().setAll(entries, zooms);
        HBox.setHgrow(signs, Priority.ALWAYS);
        getChildren().addAll(heading, signs, close);
    }

    private ToggleButton zoom(Level level) {
        ToggleButton button = new ToggleButton(Math.round(level.typical() * 100) + " % " + level.shows());
        button.setId("canvas-zoom-" + level.name().toLowerCase(Locale.ROOT));
        button.getStyleClass().setAll("segment");
        button.setUserData(level);
        button.setFocusTraversable(false);
        button.setOnAction(_ -> {
            button.setSelected(model.view().level() == level);
            model.look(model.viewport().zoomedTo(level.typical()));
        });
        return button;
    }

    /// Shows the legend of the present overlay at the foot of the canvas.
    ///
    /// @return how much of the canvas it covers
    double update(Colours colours, double width, double height, double scale) {
        setVisible(model.hasLegend());
        if (!model.hasLegend()) {
            return 0;
        }
        Legend legend = legends.computeIfAbsent(model.overlay(), Legend::of);
        zooms.setVisible(model.overlay() == Overlay.NONE);
        zooms.getChildren().forEach(button -> ((ToggleButton) button).setSelected(button.getUserData() == model.view().level()));
        if (shown != legend || painted != colours) {
            shown = legend;
            painted = colours;
            title.setText(shown.title());
            remark.setText(shown.remark());
            entries.getChildren().setAll(shown.entries().stream().map(entry -> row(entry, colours, scale)).toList());
        }
        applyCss();
        double wide = Math.min(width - 2 * MARGIN, model.overlay() == Overlay.NONE ? width : WIDEST);
        boolean headed = !remark.getText().isEmpty();
        double rest = wide - getInsets().getLeft() - getInsets().getRight() - CLOSE - getSpacing() - (headed ? HEADING + getSpacing() : 0);
        entries.setPrefWrapLength(rest);
        zooms.setPrefWrapLength(rest);
        double high = Math.ceil(Math.max(headed ? heading.prefHeight(HEADING) : 0, signs.prefHeight(rest)) + getInsets().getTop()
                + getInsets().getBottom());
        resizeRelocate(width - MARGIN - wide, Math.max(0, height - high - MARGIN), wide, high);
        return high + MARGIN;
    }

    private static HBox row(Legend.Entry entry, Colours colours, double scale) {
        Canvas sample = new Canvas(Legend.WIDTH, Legend.HEIGHT);
        ShapePainter painter = new ShapePainter(sample.getGraphicsContext2D(), colours);
        painter.begin(Viewport.of(Legend.WIDTH, Legend.HEIGHT), colours, scale);
        painter.paint(entry.sample());
        Label text = new Label(entry.text());
        text.setMinWidth(USE_PREF_SIZE);
        HBox row = new HBox(8, sample, text);
        row.setAlignment(javafx.geometry.Pos.CENTER_LEFT);
        return row;
    }
}
