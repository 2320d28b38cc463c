package org.quorate.app.panel.problems;

import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.quorate.app.document.DesignSession;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Cards;
import org.quorate.app.widget.control.Labels;
import org.quorate.model.Design;
import org.quorate.model.OutsideTask;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;

/// Counts the tasks outside the cluster, and opens a card on which the owner removes those that are done.
final class OpenTasksLink extends Hyperlink {

    private static final double MOST_HEIGHT = 420;

    private final DesignSession session;
    private final VBox rows = new VBox();

    OpenTasksLink(DesignSession session) {
        this.session = session;
        setId("open-tasks");
        setMinWidth(USE_PREF_SIZE);
        managedProperty().bind(visibleProperty());
        rows.getStyleClass().add("telling");
        setOnAction(_ -> showCard());
        session.listen((before, after) -> {
            if (!before.info().equals(after.info())) {
                refresh();
            }
        });
        refresh();
    }

    private void showCard() {
        ScrollPane card = new ScrollPane(rows);
        card.setFitToWidth(true);
        card.setMaxHeight(MOST_HEIGHT);
        Cards.show(this, new VBox(card));
    }

    private void refresh() {
        List<OutsideTask> tasks = session.design().info().tasks();
        setText(Count.of(tasks.size(), "open task"));
        setVisible(!tasks.isEmpty());
        rows.getChildren().setAll(Labels.of(tasks.isEmpty() ? "All tasks are done." : "To do outside the cluster", "strong"));
        tasks.forEach(task -> rows.getChildren().add(row(task)));
    }

    /// A task that holds back a deployment stage is removed in the inspector, which shows what it blocks.
    private HBox row(OutsideTask task) {
        Label text = Labels.wrapped(task.text());
        text.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(text, Priority.ALWAYS);
        if (task.when() == OutsideTask.When.BETWEEN) {
            return new HBox(text);
        }
        Button done = Buttons.of("Remove", () -> session.commit(Edit.of("Remove task", design -> without(design, task))));
        done.getStyleClass().add("remove-task");
        done.setMinWidth(USE_PREF_SIZE);
        done.setAccessibleText("Remove task: " + task.text());
        return new HBox(8, text, done);
    }

    private static Design without(Design design, OutsideTask task) {
        List<OutsideTask> rest = design.info().listedTasks().stream().filter(each -> !each.equals(task)).toList();
        return design.withInfo(design.info().withTasks(rest));
    }
}
