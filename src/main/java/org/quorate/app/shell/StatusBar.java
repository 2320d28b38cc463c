package org.quorate.app.shell;

import java.util.List;
import java.util.stream.Stream;
import javafx.beans.value.ObservableBooleanValue;
import javafx.beans.value.ObservableValue;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import org.quorate.app.task.RunningTask;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Buttons;

/// The line at the foot of the window: entries at the left and right, work under way between them. It is no `TaskProgressView` of ControlsFX:
/// that lists `javafx.concurrent.Task` alone, and our work runs without the toolkit, in tests for one.
public final class StatusBar extends HBox {

    private final HBox work = new HBox();

    /// @param entries gets the room that the others leave
    /// @param shown   whether there is a design that the entries speak of; work is shown anyway
    public StatusBar(Node first, Region entries, List<? extends Node> right, ObservableBooleanValue shown, Tasks tasks) {
        getStyleClass().add("status-bar");
        work.getStyleClass().add("status-work");
        // An unmanaged box keeps its last size, and would take the clicks on the entries below it.
        work.managedProperty().bind(work.visibleProperty());
        work.setVisible(false);
        entries.setMinWidth(0);
        entries.setPrefWidth(0);
        HBox.setHgrow(entries, Priority.ALWAYS);
        getChildren().addAll(first, entries, work);
        getChildren().addAll(right);
        tasks.running().addListener((ListChangeListener<RunningTask>) change -> show(tasks.running()));
        Stream.concat(Stream.of(first, entries), right.stream()).forEach(entry -> entry.visibleProperty().bind(shown));
    }

    /// The oldest piece of work; there is seldom more than one.
    private void show(List<RunningTask> running) {
        work.getChildren().clear();
        work.setVisible(!running.isEmpty());
        if (!running.isEmpty()) {
            RunningTask task = running.getFirst();
            Button cancel = Buttons.of("Cancel", "mdi2c-close", task::cancelByUser);
            cancel.setId("status-cancel");
            cancel.getStyleClass().addAll("flat", "small");
            work.getChildren().addAll(stillBar(task.shareProperty()), new Label(task.title() + "…"), cancel);
        }
    }

    /// Moves in tenths, and is hidden while the share is unknown. An animated bar would take CPU time from the work.
    private static ProgressBar stillBar(ObservableValue<Number> share) {
        ProgressBar bar = new ProgressBar(0);
        bar.progressProperty().bind(share.map(reached -> Math.max(0, Math.floor(reached.doubleValue() * 10) / 10)));
        bar.visibleProperty().bind(share.map(reached -> reached.doubleValue() >= 0));
        return bar;
    }
}
