package org.quorate.app.dialog.blueprint;

import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;

/// A row of buttons of which exactly one is selected.
final class Segments extends HBox {

    private final ToggleGroup group = new ToggleGroup();

    Segments() {
        getStyleClass().add("segments");
        setMinWidth(USE_PREF_SIZE);
    }

    ToggleButton add(String id, String text, Runnable chosen) {
        ToggleButton segment = new ToggleButton(text);
        segment.setId(id);
        segment.getStyleClass().setAll("segment");
        segment.setToggleGroup(group);
        segment.setOnAction(_ -> segment.setSelected(true));
        segment.selectedProperty().subscribe((_, selected) -> {
            if (selected) {
                chosen.run();
            }
        });
        getChildren().add(segment);
        return segment;
    }
}
