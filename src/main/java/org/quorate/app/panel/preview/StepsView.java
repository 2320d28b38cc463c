package org.quorate.app.panel.preview;

import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Copied;
import org.quorate.app.widget.control.Labels;
import org.quorate.export.deployment.DeploymentStep;

/// Shows the numbered steps of a deployment, with a button to copy each command.
final class StepsView extends ScrollPane {

    private final VBox rows = new VBox();
    private List<DeploymentStep> shown = List.of();

    StepsView() {
        setId("deployment-steps");
        setAccessibleText("Deployment steps");
        setContent(rows);
        setFitToWidth(true);
        setFocusTraversable(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
    }

    void show(List<DeploymentStep> steps) {
        if (!steps.equals(shown)) {
            shown = steps;
            rows.getChildren().setAll(IntStream.range(0, steps.size()).mapToObj(i -> row(i + 1, steps.get(i))).toList());
        }
    }

    private VBox row(int number, DeploymentStep step) {
        VBox row = new VBox(Labels.wrapped(number + ". " + step.title(), "strong"), Labels.wrapped(step.place(), "muted"));
        row.getStyleClass().add("deployment-step");
        step.notes().forEach(note -> row.getChildren().add(Labels.wrapped(note)));
        for (int i = 0; i < step.commands().size(); i++) {
            row.getChildren().add(command(step.commands().get(i), number, i + 1));
        }
        return row;
    }

    private HBox command(String command, int step, int number) {
        Label text = Labels.wrapped(command);
        text.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(text, Priority.ALWAYS);
        Button copy = Buttons.icon("copy-command-" + step + "-" + number, "mdi2c-content-copy",
                "Copy command " + number + " of step " + step, () -> Copied.text(command));
        copy.setMinWidth(Region.USE_PREF_SIZE);
        HBox line = new HBox(text, copy);
        line.getStyleClass().add("deployment-command");
        return line;
    }
}
