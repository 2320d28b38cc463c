package org.quorate.app.mode.lesson;

import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;

/// Stands in the timeline for what may not be seen yet.
final class Cover extends StackPane {

    /// leaves room for the steps that are already shown
    private static final double WIDTH = 200;

    Cover(String words) {
        HBox sign = new HBox(Icons.of("mdi2e-eye-off-outline"), Labels.wrapped(words, "strong"));
        sign.getStyleClass().add("lesson-cover-sign");
        sign.setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
        getChildren().add(sign);
        setPrefWidth(WIDTH);
        setId("lesson-cover");
        getStyleClass().add("lesson-cover");
        getStylesheets().add(LessonPanel.sheet());
    }
}
