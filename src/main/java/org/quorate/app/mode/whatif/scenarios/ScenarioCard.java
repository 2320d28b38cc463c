package org.quorate.app.mode.whatif.scenarios;

import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;

/// A scenario in the panel: whether it holds, its steps in words, what was not met, and what can be done with it.
final class ScenarioCard extends VBox {

    /// What can be done with a scenario.
    interface Acts {

        void play(ScenarioResult result);

        /// Makes what came of it what it expects.
        void expect(ScenarioResult result);

        void delete(ScenarioResult result);
    }

    ScenarioCard(ScenarioResult result, Acts acts) {
        getStyleClass().add("scenario-card");
        Label name = Labels.wrapped(result.scenario().name(), "scenario-name");
        name.setGraphic(Icons.verdict(result.isMet()));
        name.setAccessibleText("%s: %s".formatted(result.scenario().name(), result.isMet() ? "passed" : "failed"));
        getChildren().add(name);
        if (!result.scenario().description().isBlank()) {
            getChildren().add(Labels.wrapped(result.scenario().description(), "row-words"));
        }
        for (int i = 0; i < result.steps().size(); i++) {
            getChildren().add(Labels.wrapped("%d. %s".formatted(i + 1, result.steps().get(i)), "scenario-step"));
        }
        result.unmet().forEach(unmet -> getChildren().add(Labels.wrapped(unmet, "scenario-unmet")));
        FlowPane buttons = new FlowPane(6, 6, button("play", "Simulate", () -> acts.play(result)));
        if (!result.isMet() && result.last().isPresent()) {
            buttons.getChildren().add(button("expect", "Update expected result", () -> acts.expect(result)));
        }
        buttons.getChildren().add(button("delete", "Delete", () -> acts.delete(result)));
        getChildren().add(buttons);
    }

    private static Button button(String act, String text, Runnable run) {
        Button button = Buttons.of(text, run);
        button.getStyleClass().addAll("small", "scenario-" + act);
        return button;
    }
}
