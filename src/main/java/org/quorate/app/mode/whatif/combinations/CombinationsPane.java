package org.quorate.app.mode.whatif.combinations;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.beans.binding.Bindings;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.Separator;
import javafx.scene.control.TreeItem;
import javafx.scene.control.TreeView;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.analysis.Facts;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.mode.whatif.play.DesignEngine;
import org.quorate.app.mode.whatif.play.DoubtNote;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.task.RunningTask;
import org.quorate.app.task.Tasks;
import org.quorate.app.task.Work;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Labels;
import org.quorate.simulate.sweep.Sweep;
import org.quorate.simulate.sweep.SweepAssumptions;
import org.quorate.simulate.sweep.SweepResult;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.EventWords;
import org.quorate.text.Count;

/// Lists the smallest combinations of failures that lose quorum, prevent fencing or stop a service. A click plays one.
public final class CombinationsPane {

    /// A group with more combinations is collapsed at first.
    private static final int MANY = 12;
    private static final double LIST_HEIGHT = 240;

    private final Playthrough playthrough;
    private final Tasks tasks;
    private final Dialogs dialogs;
    private final Label state = Labels.wrapped("");
    private final CheckBox all = new CheckBox("Simulate power supply and network failures");
    private final TreeItem<Entry> groups = new TreeItem<>();
    private final TreeView<Entry> tree = new TreeView<>(groups);
    private final VBox content;
    private Optional<RunningTask> running = Optional.empty();
    private int size = 2;

    /// @param failed empty for a heading
    private record Entry(String text, List<Event> failed) {

        @Override
        public String toString() {
            return text;
        }
    }

    public CombinationsPane(Playthrough playthrough, Tasks tasks, Dialogs dialogs, DoubtNote doubts) {
        this.playthrough = playthrough;
        this.tasks = tasks;
        this.dialogs = dialogs;
        state.setId("combinations-state");
        Button pairs = Buttons.of("Simulate double failures", () -> simulate(2));
        pairs.setId("sweep-pairs");
        Button triples = Buttons.of("Simulate triple failures…", this::confirmTriples);
        triples.setId("sweep-triples");
        all.setId("sweep-all");
        all.setOnAction(_ -> simulate(size));
        tree.setId("combinations");
        tree.setShowRoot(false);
        tree.setFixedCellSize(24);
        tree.setOnMouseClicked(_ -> playSelected());
        tree.setOnKeyPressed(event -> {
            TreeItem<Entry> item = tree.getSelectionModel().getSelectedItem();
            if (event.getCode() == KeyCode.ENTER && item != null) {
                item.setExpanded(!item.isExpanded());
                playSelected();
            }
        });
        VBox head = new VBox(Labels.of("Combinations of failures", "strong"), state, new FlowPane(8, 6, pairs, triples, all));
        head.getStyleClass().add("what-if-head");
        VBox.setVgrow(tree, Priority.ALWAYS);
        tree.visibleProperty().bind(Bindings.isNotEmpty(groups.getChildren()));
        tree.managedProperty().bind(tree.visibleProperty());
        tree.setPrefHeight(LIST_HEIGHT);
        content = new VBox(new Separator(), head, doubts, tree);
        tree.visibleProperty().subscribe(shown -> VBox.setVgrow(content, shown ? Priority.ALWAYS : Priority.NEVER));
        forget();
    }

    public Region content() {
        return content;
    }

    /// Cancels the simulation and removes its results.
    public void forget() {
        running.ifPresent(RunningTask::cancel);
        running = Optional.empty();
        groups.getChildren().clear();
        state.setText("No combinations are simulated. The Goals view shows single failures.");
    }

    /// @param failures the most components that fail at once
    public void simulate(int failures) {
        forget();
        size = failures;
        Facts facts = playthrough.facts();
        DesignEngine engine = playthrough.engine();
        boolean withAll = all.isSelected();
        String title = failures == 2 ? "Simulating double failures" : "Simulating triple failures";
        state.setText(title + "…");
        Work<SweepResult> sweep = progress -> Sweep.of(facts, engine.get(), withAll)
                .run(failures, (done, total) -> progress.at((double) done / total), progress::isCancelled);
        running = Optional.of(tasks.run(title, sweep, this::show, failed -> state.setText(failed.getMessage()))
                .onUserCancel(this::forget));
    }

    private void confirmTriples() {
        Sweep sweep = Sweep.of(playthrough.facts(), playthrough.engine().get(), all.isSelected());
        int parts = sweep.candidates().size();
        if (dialogs.confirm("Simulate %,d failure combinations?".formatted(sweep.count(3)),
                "This simulates every combination of up to 3 of %d components. You can cancel it in the status bar.".formatted(parts),
                "Simulate")) {
            simulate(3);
        }
    }

    private void show(SweepResult result) {
        state.setText("%,d failures simulated, %,d distinct effects.".formatted(result.tried(), result.distinct())
                + SweepAssumptions.unknownImpact(playthrough.facts()).map(" "::concat).orElse(""));
        addGroup("Quorum is lost", result.quorum());
        result.fencing().forEach((node, sets) -> addGroup(node + " cannot be fenced", sets));
        result.services().forEach((service, sets) -> addGroup(service + " is down", sets));
    }

    private void addGroup(String impact, List<List<Event>> sets) {
        if (sets.isEmpty()) {
            return;
        }
        EventWords words = playthrough.engine().words();
        TreeItem<Entry> group = new TreeItem<>(new Entry(impact + ": " + Count.of(sets.size(), "combination"), List.of()));
        for (List<Event> events : sets) {
            String names = events.stream().map(words::of).collect(Collectors.joining(" and "));
            group.getChildren().add(new TreeItem<>(new Entry(events.isEmpty() ? "Even without a failure" : names, events)));
        }
        group.setExpanded(sets.size() <= MANY);
        groups.getChildren().add(group);
    }

    private void playSelected() {
        TreeItem<Entry> item = tree.getSelectionModel().getSelectedItem();
        if (item != null && item.isLeaf()) {
            playthrough.play(List.of(item.getValue().failed()));
        }
    }
}
