package org.quorate.app.panel.fencing;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.finding.Mark;
import org.quorate.compose.fencing.Coverage;
import org.quorate.compose.fencing.Coverage.Failure;
import org.quorate.compose.fencing.PlannedLevel;
import org.quorate.simulate.sweep.Fenceability;
import org.quorate.simulate.whatif.timeline.Downtime;

/// The verdict above the coverage columns, and the times and notes below them.
final class CoveragePane {

    private final HBox verdict = new HBox();
    private final HBox times = new HBox();
    private final VBox notes = new VBox();
    private final VBox head = new VBox();
    private final VBox foot = new VBox();

    private final Hyperlink addSbd = new Hyperlink("Add an SBD level");
    private final Label guests = Labels.wrapped("", "level-note");
    private String verdictDetails = "";

    CoveragePane(Runnable addSbdLevel) {
        addSbd.setId("fencing-add-sbd");
        addSbd.setOnAction(_ -> addSbdLevel.run());
        VBox.setMargin(addSbd, new Insets(0, 0, 0, 24));
    }

    Region head() {
        Label title = Labels.of("Coverage", "strong");
        title.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(title, Priority.ALWAYS);
        verdict.setId("fencing-verdict");
        showVerdict(Mark.NONE, "Simulating failures…", "");
        Hints.on(verdict, () -> verdictDetails);
        guests.managedProperty().bind(guests.textProperty().isNotEmpty());
        Region gap = new Region();
        VBox.setVgrow(gap, Priority.ALWAYS);
        head.getChildren().addAll(new HBox(title, Labels.of("Updates as you type", "muted")), verdict, guests, gap,
                Labels.of("The level that fences the node if:", "muted"));
        head.getStyleClass().addAll("coverage-side", "coverage-head");
        return head;
    }

    Region foot() {
        notes.getStyleClass().add("coverage-notes");
        foot.getChildren().addAll(times, Labels.of("Typical time to fence one node", "level-note"));
        foot.getStyleClass().addAll("coverage-side", "coverage-foot");
        return foot;
    }

    void mark(PendingMark pending) {
        pending.dim(verdict, guests, times, notes);
    }

    /// In a low window, the notes move above the table, where they take no room from its rows.
    void setCompact(boolean compact) {
        head.pseudoClassStateChanged(PseudoClass.getPseudoClass("compact"), compact);
        head.getChildren().remove(notes);
        foot.getChildren().remove(notes);
        (compact ? head : foot).getChildren().add(2, notes);
    }

    void show(Forecast forecast) {
        Coverage coverage = forecast.coverage();
        Fenceability answer = forecast.verdict();
        showVerdict(Mark.of(answer), answer.headline(), answer.condition().orElse(""));
        verdictDetails = String.join("\n", answer.details());
        guests.setText(answer.guests().orElse(""));
        times.getChildren()
                .setAll(Stream.of(Failure.values()).map(failure -> Labels.of(time(coverage, failure), "coverage-time")).toList());
        notes.getChildren().clear();
        rackNote(forecast).ifPresent(text -> {
            note("mdi2i-information", "info-icon", text);
            forecast.result().setup().sbdMethod().ifPresent(_ -> notes.getChildren().add(addSbd));
        });
        if (forecast.result().needsRestart()) {
            note("mdi2w-wrench-outline", "unknown-icon", "Changing SBD requires a cluster restart.");
        }
    }

    static Region explanation(Node node, Failure failure, Coverage.Cell cell) {
        VBox content = new VBox(Labels.wrapped("If " + failure.clause(node), "strong"));
        cell.reasons().forEach(reason -> content.getChildren().add(Labels.wrapped(reason)));
        content.setId("coverage-reason");
        content.getStyleClass().add("explanation");
        content.setPrefWidth(340);
        return content;
    }

    private static Optional<String> rackNote(Forecast forecast) {
        List<PlannedLevel> levels = forecast.result().setup().levels();
        boolean poweredByRack = forecast.coverage().column(Failure.RACK).anyMatch(Coverage.Cell::unitIsDown);
        return !poweredByRack ? Optional.empty()
                : Optional.of("BMCs and PDUs lose power with their rack. " + IntStream.range(0, levels.size())
                        .filter(index -> levels.get(index).method().isSbd())
                        .mapToObj(index -> "Nodes in a lost rack need level " + (index + 1) + ".")
                        .findFirst().orElse("They cannot fence the nodes of a lost rack."));
    }

    private static String time(Coverage coverage, Failure failure) {
        LongSummaryStatistics seconds = coverage.column(failure).flatMap(cell -> cell.millis().stream())
                .mapToLong(Downtime::toSeconds).summaryStatistics();
        return seconds.getCount() == 0 ? "–"
                : seconds.getMin() + (seconds.getMin() == seconds.getMax() ? "" : "–" + seconds.getMax()) + " s";
    }

    private void showVerdict(Mark mark, String headline, String detail) {
        verdict.getStyleClass().setAll("coverage-verdict", mark.style());
        VBox text = new VBox(2, Labels.of(headline, "coverage-headline"));
        text.setAlignment(Pos.CENTER_LEFT);
        if (!detail.isEmpty()) {
            text.getChildren().add(Labels.wrapped(detail, "muted"));
        }
        verdict.getChildren().setAll(mark.icon(), text);
    }

    private void note(String icon, String style, String text) {
        notes.getChildren().add(new HBox(8, Icons.of(icon, style), Labels.wrapped(text)));
    }
}
