package org.quorate.app.view.goals;

import java.util.List;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.quorate.app.document.GoalTask;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.finding.Verdicts;
import org.quorate.drawing.goals.GoalOverview;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.StoppedServices;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.text.Ranges;

/// The verdict above the matrix, with the progress of the search and the buttons for goals.
final class GoalsHeader extends VBox {

    private final Label headline = Labels.wrapped("");
    private final Label causes = Labels.wrapped("", "muted");
    private final ProgressBar progress = new ProgressBar();
    private final Label pending = Labels.of("Pending", "strong");
    private final GoalTask task;
    private final Button finish;
    private final Button stop;

    GoalsHeader(GoalEditing editing, GoalTask task) {
        super(4);
        this.task = task;
        finish = GoalControls.button("goals-finish", "Finish the search", task::finishSearch);
        stop = GoalControls.button("goals-stop", "Stop", task::stopFinishing);
        for (Button button : List.of(finish, stop)) {
            button.managedProperty().bind(button.visibleProperty());
        }
        headline.setId("goals-headline");
        headline.setMaxWidth(Double.MAX_VALUE);
        pending.setId("goals-pending");
        pending.setMinWidth(USE_PREF_SIZE);
        pending.managedProperty().bind(pending.visibleProperty());
        causes.setId("goals-causes");
        progress.setId("goals-progress");
        progress.setAccessibleText("Simulating failures");
        progress.progressProperty().bind(task.progressProperty());
        MenuButton edit = new MenuButton("Edit goals", null, new MenuItem());
        edit.setId("goals-edit");
        edit.setMinWidth(USE_PREF_SIZE);
        edit.setOnShowing(_ -> {
            edit.getItems()
                    .setAll(editing.session().design().goals().stream().map(goal -> item(text(goal), () -> editing.edit(goal))).toList());
            edit.getItems().add(item("Cluster-wide goals…", editing::editIntentions));
        });
        HBox line =
                new HBox(8, headline, pending, progress, finish, stop, edit, GoalControls.button("goals-add", "Add goal…", editing::add));
        line.setAlignment(Pos.CENTER_LEFT);
        HBox.setHgrow(headline, Priority.ALWAYS);
        setMinHeight(USE_PREF_SIZE);
        getChildren().addAll(line, causes);
    }

    void show(GoalOverview overview, Services services) {
        GoalMatrix matrix = overview.matrix();
        String hint = matrix.services().isEmpty()
                ? services.emptyGuestAdvice().orElse("The design has no services. Add one in the Services view.")
                : new StoppedServices(matrix).summary().map(stopped -> stopped + " ").orElse("")
                        + "Add a goal to specify which service must survive which failures.";
        show(matrix.headline(), matrix.verdict().isPresent() && !matrix.services().isEmpty() ? overview.causes() : hint);
        matrix.verdict().map(Verdicts::icon).ifPresent(headline::setGraphic);
    }

    void show(String title, String text) {
        headline.setText(title);
        headline.setGraphic(null);
        causes.setText(text);
    }

    void showState(boolean isStale, boolean isComputing) {
        headline.setDisable(isStale);
        causes.setDisable(isStale);
        pending.setVisible(isStale);
        progress.setVisible(isComputing || task.isFinishing());
        finish.setVisible(task.canFinish() && !task.isFinishing());
        stop.setVisible(task.isFinishing());
    }

    private static String text(ServiceGoal goal) {
        String kinds = goal.survive().stream().map(FailureKind::word).collect(Collectors.joining(", "));
        return "%s: %s%s…".formatted(goal.services().isEmpty() ? "All other services" : Ranges.of(goal.services()),
                kinds.isEmpty() ? "nothing required" : kinds, goal.within().map(" within %d s"::formatted).orElse(""));
    }

    private static MenuItem item(String text, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> action.run());
        return item;
    }
}
