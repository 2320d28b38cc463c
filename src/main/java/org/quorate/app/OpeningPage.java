package org.quorate.app;

import javafx.scene.layout.StackPane;
import org.quorate.app.widget.control.Labels;

/// Stands in the place of a design that is being read.
final class OpeningPage extends StackPane {

    OpeningPage(String name) {
        setId("opening");
        getStyleClass().add("opening-page");
        getChildren().add(Labels.of("Opening " + name + " …", "welcome-heading"));
    }
}
