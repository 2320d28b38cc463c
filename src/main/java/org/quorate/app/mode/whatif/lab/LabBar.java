package org.quorate.app.mode.whatif.lab;

import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Labels;
import org.quorate.text.Names;

/// Shows above the views that they follow a lab, with its progress or its latest events.
final class LabBar extends HBox {

    private final Label title = Labels.of("Starting real Pacemaker…", "strong");
    private final Label hint = Labels.of("", "muted");
    private final MenuButton events;
    private final Button stop;

    LabBar(MenuButton events, Runnable stopLab, Runnable leave) {
        this.events = events;
        setId("lab-bar");
        getStyleClass().addAll("notice-bar", "what-if-bar");
        stop = Buttons.of("Cancel", stopLab);
        stop.setId("lab-stop");
        events.setDisable(true);
        hint.setId("lab-hint");
        hint.setPrefWidth(0);
        hint.setMaxWidth(Double.MAX_VALUE);
        setHgrow(hint, Priority.ALWAYS);
        Button exit = Buttons.of("Exit what-if", "mdi2c-close", leave);
        List.of(events, stop, exit).forEach(button -> button.setMinWidth(USE_PREF_SIZE));
        getChildren().addAll(new FontIcon("mdi2s-server"), title, hint, events, stop, exit);
    }

    void booting(String progress) {
        hint.setText(progress);
    }

    void show(List<String> latestEvents, boolean isStable) {
        title.setText("Real Pacemaker" + (latestEvents.isEmpty() ? "" : ": " + Names.listed(latestEvents)));
        hint.setText(isStable ? "Click an object to fail or restore it in the lab." : "You can add an event when the cluster is stable.");
        events.setDisable(!isStable);
        stop.setText("Stop lab");
    }
}
