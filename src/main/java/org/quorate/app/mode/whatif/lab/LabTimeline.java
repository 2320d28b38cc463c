package org.quorate.app.mode.whatif.lab;

import java.util.List;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.WrappedCell;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.lab.Observation;
import org.quorate.lab.compare.Agreement;
import org.quorate.lab.compare.StepComparison;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.text.Names;

/// Lists what the lab has observed since the latest events, beside their predicted timeline.
final class LabTimeline extends VBox {

    private static final double HEIGHT = 250;

    private record Entry(String time, String text) {}

    private final Label time = new Label();
    private final Label verdict = Labels.wrapped("The lab is starting. Until it is ready, the views show the design.");
    private final ListView<Entry> observed = new ListView<>();
    private final ListView<Entry> predicted = new ListView<>();
    private boolean hasEvents;

    LabTimeline() {
        setId("timeline");
        setPrefHeight(HEIGHT);
        setMinHeight(USE_PREF_SIZE);
        time.setId("timeline-time");
        time.managedProperty().bind(time.textProperty().isNotEmpty());
        verdict.setId("timeline-words");
        HBox head = new HBox(time, verdict);
        head.getStyleClass().add("timeline-head");
        HBox columns = new HBox(16, column("Observed", "lab-observed", observed), column("Predicted", "lab-predicted", predicted));
        setVgrow(columns, Priority.ALWAYS);
        getChildren().addAll(head, columns);
    }

    private static VBox column(String title, String id, ListView<Entry> list) {
        list.setId(id);
        list.setAccessibleText(title);
        list.setCellFactory(_ -> new WrappedCell<>(LabTimeline::row));
        VBox column = new VBox(4, Labels.of(title, "strong"), list);
        column.setPrefWidth(0);
        HBox.setHgrow(column, Priority.ALWAYS);
        return column;
    }

    private static HBox row(Entry entry) {
        Label clock = Labels.of(entry.time(), "timeline-number");
        clock.setMinWidth(40);
        HBox row = new HBox(clock, Labels.wrapped(entry.text()));
        row.setAlignment(Pos.CENTER_LEFT);
        row.setPadding(new Insets(2, 0, 2, 0));
        return row;
    }

    void booting(String progress) {
        observed.getItems().add(new Entry("", progress));
        observed.scrollTo(observed.getItems().size() - 1);
    }

    void elapsed(long millis) {
        time.setText(hasEvents ? StandingsReading.clock(millis) : "");
    }

    void show(LabRun.Reading reading) {
        hasEvents = !reading.predicted().events().isEmpty();
        verdict.setText(reading.comparison().map(LabTimeline::verdict).orElse("The cluster is reacting."));
        if (!hasEvents) {
            return;
        }
        List<Observation> observations = reading.state().observations();
        elapsed(reading.state().isStable() && !observations.isEmpty() ? observations.getLast().millis() : reading.state().millis());
        List<TimelineStep> steps = reading.predicted().timeline();
        replace(predicted, steps.stream().map(step -> new Entry(StandingsReading.clock(step.typical()), step.text())).toList());
        if (replace(observed, observations.stream().map(each -> new Entry(StandingsReading.clock(each.millis()), each.text())).toList())) {
            observed.scrollTo(observations.size() - 1);
            predicted.scrollTo((int) steps.stream().filter(step -> step.typical() <= reading.state().millis()).skip(1).count());
        }
    }

    private static boolean replace(ListView<Entry> list, List<Entry> entries) {
        return !entries.equals(list.getItems()) && list.getItems().setAll(entries);
    }

    private static String verdict(StepComparison step) {
        List<String> differences = step.differences();
        if (!differences.isEmpty()) {
            return "The cluster is stable, and differs from the prediction: %s.".formatted(Names.listed(differences, 4))
                    + step.earlyEnd().map(hint -> " " + hint).orElse("");
        }
        return "The cluster is stable. Quorum, fencing, placement and interruptions are as predicted"
                + (step.resources().stream().anyMatch(row -> row.agreement() == Agreement.TIE) ? ", except between nodes of equal score."
                        : ".");
    }
}
