package org.quorate.app.welcome;

import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.canvas.Canvas;
import javafx.scene.layout.StackPane;
import org.quorate.app.view.canvas.paint.Colours;
import org.quorate.app.view.canvas.paint.ShapePainter;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.app.widget.theme.Theme;

/// Shows a [Miniature] in the colours of the theme.
final class MiniatureView extends StackPane {

    private static final double MARGIN = 12;

    private final Canvas canvas = new Canvas(Miniature.WIDTH, Miniature.HEIGHT);
    private final ObservableValue<Theme> theme;
    private Optional<Miniature> shown = Optional.empty();

    MiniatureView(ObservableValue<Theme> theme) {
        this.theme = theme;
        getStyleClass().add("miniature");
        getChildren().add(canvas);
        theme.subscribe(_ -> paint());
    }

    void show(Miniature miniature) {
        shown = Optional.of(miniature);
        paint();
    }

    private void paint() {
        canvas.getGraphicsContext2D().clearRect(0, 0, Miniature.WIDTH, Miniature.HEIGHT);
        shown.ifPresent(miniature -> miniature.area().ifPresent(area -> {
            Colours colours = new Colours(theme.getValue().palette());
            ShapePainter painter = new ShapePainter(canvas.getGraphicsContext2D(), colours);
            painter.begin(Viewport.of(Miniature.WIDTH, Miniature.HEIGHT).fitting(area.grown(MARGIN), 1), colours, 1);
            painter.paint(miniature.shapes());
        }));
    }
}
