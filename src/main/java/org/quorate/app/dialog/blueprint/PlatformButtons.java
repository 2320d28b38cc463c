package org.quorate.app.dialog.blueprint;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.blueprint.Blueprint;

/// Offers the platforms, and says why some are disabled.
final class PlatformButtons extends VBox {

    private final BlueprintChoice choice;
    private final Map<Blueprint, ToggleButton> buttons = new LinkedHashMap<>();
    private final Label reason = Labels.wrapped("", "muted");

    PlatformButtons(BlueprintChoice choice, Runnable changed) {
        super(6);
        this.choice = choice;
        for (Blueprint platform : choice.blueprints().all(Blueprint.Kind.PLATFORM)) {
            ToggleButton button = new ToggleButton(platform.title(),
                    Icons.of(platform.content().cloud().isPresent() ? "mdi2c-cloud-outline" : "mdi2s-server"));
            button.setId("platform-" + platform.name());
            button.setMnemonicParsing(false);
            button.getStyleClass().setAll("blueprint-platform");
            Hints.on(button, platform.content().summary());
            button.setOnAction(_ -> {
                choice.setPlatform(platform);
                changed.run();
            });
            buttons.put(platform, button);
        }
        managedProperty().bind(visibleProperty());
        reason.managedProperty().bind(reason.textProperty().isNotEmpty());
        getChildren().addAll(Labels.of("Platform", "strong", "blueprint-section"),
                new FlowPane(6, 6, buttons.values().toArray(ToggleButton[]::new)), reason);
    }

    void update(Blueprint workload) {
        buttons.forEach((platform, button) -> {
            button.setSelected(choice.platform(workload).equals(Optional.of(platform)));
            button.setDisable(choice.refusal(workload, platform).isPresent());
        });
        reason.setText(buttons.keySet().stream().flatMap(platform -> choice.refusal(workload, platform).stream()).findFirst().orElse(""));
    }
}
