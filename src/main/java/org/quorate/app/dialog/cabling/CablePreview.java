package org.quorate.app.dialog.cabling;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Separator;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.finding.Severities;
import org.quorate.compose.cabling.CablingResult;
import org.quorate.compose.cabling.SwitchFailures;
import org.quorate.finding.Severity;
import org.quorate.text.Count;

/// Shows what a cabling adds, and which single switch would still stop something.
final class CablePreview extends VBox {

    private static final int MOST_LINES = 3;
    private static final int ICON_SIZE = 15;
    /// A dialog does not grow when its text changes.
    private static final double HEIGHT = 170;

    private final Label summary = Labels.of("", "strong");
    private final Label notes = Labels.wrapped("", "muted");
    private final VBox verdict = new VBox(6);

    CablePreview(PendingMark counting) {
        super(8);
        counting.dim(summary, notes);
        summary.setId("cable-summary");
        notes.setId("cable-notes");
        verdict.setId("cable-verdict");
        ScrollPane scroll = new ScrollPane(new VBox(8, summary, notes, verdict));
        scroll.setFitToWidth(true);
        scroll.setPrefHeight(HEIGHT);
        scroll.getStyleClass().add("edge-to-edge");
        getChildren().addAll(new Separator(), scroll);
    }

    void showPending() {
        verdict.getChildren().setAll(Labels.of("Simulating switch failures…", "muted"));
    }

    void show(CablingResult result) {
        summary.setText(result.summary());
        notes.setText(String.join(" ", result.notes()));
        notes.setManaged(!result.notes().isEmpty());
    }

    void show(CablingForecast forecast) {
        SwitchFailures failures = forecast.failures();
        List<Node> lines = new ArrayList<>();
        failures.harmful().stream().limit(MOST_LINES).forEach(impact -> lines.add(line(Severity.WARNING, impact.text())));
        int further = failures.harmful().stream().skip(MOST_LINES).mapToInt(impact -> impact.switches().size()).sum();
        if (further > 0) {
            lines.add(line(Severity.WARNING, Count.of(further, "more switch", "more switches") + " can also stop something."));
        }
        if (failures.isSimulated() && failures.harmful().isEmpty()) {
            String text = "No single switch failure causes loss of quorum or leaves a service down.";
            lines.add(failures.limits().isEmpty() ? new HBox(8, Icons.of("mdi2c-check-circle", "ok-icon"), Labels.wrapped(text))
                    : line(Severity.INFO, text));
        }
        failures.limits().forEach(limit -> lines.add(line(Severity.INFO, limit)));
        forecast.added().stream().limit(MOST_LINES)
                .forEach(finding -> lines.add(line(finding.severity(), "New finding %s: %s".formatted(finding.rule(), finding.message()))));
        verdict.getChildren().setAll(lines);
    }

    void refuse(String reason) {
        summary.setText("Nothing can be cabled yet.");
        notes.setText("");
        notes.setManaged(false);
        verdict.getChildren().setAll(line(Severity.ERROR, reason));
    }

    private static HBox line(Severity severity, String text) {
        return new HBox(8, Severities.icon(severity, ICON_SIZE), Labels.wrapped(text));
    }
}
