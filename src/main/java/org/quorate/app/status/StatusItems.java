package org.quorate.app.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.animation.PauseTransition;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.analysis.ClusterSoftware;
import org.quorate.analysis.FencingMatrix;
import org.quorate.app.document.Derived;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.fencing.FencingWords;
import org.quorate.app.finding.Severities;
import org.quorate.app.quorum.QuorumLine;
import org.quorate.finding.Severity;
import org.quorate.rules.CheckResult;
import org.quorate.text.Count;

/// The worst findings, quorum and fencing in words, what is selected, the target, whether all is saved.
public final class StatusItems {

    private static final int GOALS = 0;
    private static final int PROBLEMS = 1;
    private static final int UNJUDGED = 2;
    private static final int QUORUM = 3;
    private static final int FENCING = 4;

    private final DesignSession session;
    private final Selection selection;
    private final Supplier<Optional<String>> link;
    private final Consumer<String> open;
    private final GoalStatus verdict;
    private final StatusItem goals = new StatusItem("status-goals");
    private final StatusItem problems = new StatusItem("status-problems");
    private final StatusItem unjudged = new StatusItem("status-unjudged");
    private final StatusItem quorum = new StatusItem("status-quorum");
    private final StatusItem fencing = new StatusItem("status-fencing");
    private final FontIcon layers = new FontIcon("mdi2l-layers-outline");
    private final Label objects = new Label();
    private final Label target = new Label();
    private final Label saved = new Label();
    private final List<Line> own = new ArrayList<>(List.of(Line.NONE, Line.NONE, Line.NONE, Line.NONE, Line.NONE));
    private final PauseTransition patience = new PauseTransition(Derived.PATIENCE);
    private List<Line> lent = List.of();

    /// One entry.
    ///
    /// @param style class of the icon
    /// @param leads shows more of it; empty: there is no more
    public record Line(String text, String icon, String style, Optional<Runnable> leads) {

        private static final Line NONE = new Line("", "", "", Optional.empty());
    }

    /// @param link what the selected link says
    /// @param open shows the panel with that id
    public StatusItems(DesignSession session, Selection selection, Derived<?, CheckResult> check, Derived<?, QuorumLine> votes,
                       Derived<?, FencingMatrix> matrix, Supplier<Optional<String>> link, Consumer<String> open, GoalStatus verdict) {
        this.verdict = verdict;
        this.link = link;
        this.session = session;
        this.selection = selection;
        this.open = open;
        target.getStyleClass().add("muted");
        saved.getStyleClass().add("muted");
        saved.setId("status-saved");
        objects.setId("status-objects");
        target.setId("status-target");
        saved.setMinWidth(Region.USE_PREF_SIZE);
        patience.setOnFinished(_ -> fade());
        check.listen(() -> show(check));
        verdict.listen(() -> {
            show(GOALS, verdict.line().orElse(Line.NONE));
            show(check);
        });
        votes.listen(() -> votes.value().filter(_ -> !votes.isStale()).ifPresent(this::show));
        matrix.listen(() -> matrix.value().filter(_ -> !matrix.isStale()).ifPresent(this::show));
        selection.listen(this::showObjects);
        session.listen((before, after) -> showDesign());
        session.listenSaved(this::showDesign);
        showDesign();
    }

    public List<? extends Node> left() {
        return items();
    }

    private List<StatusItem> items() {
        return List.of(goals, problems, unjudged, quorum, fencing);
    }

    public Label middle() {
        return objects;
    }

    public List<Label> right() {
        return List.of(target, saved);
    }

    /// What gives way where the bar is too short, the most useful first.
    public List<Label> spare() {
        return List.of(objects, target);
    }

    /// Shows other lines instead of the design's own.
    ///
    /// @param lines what is so, votes, fencing; none: the design's own again
    public void lend(List<Line> lines) {
        lent = lines.isEmpty() ? List.of() : List.of(Line.NONE, lines.getFirst(), Line.NONE, lines.get(1), lines.get(2));
        showLines();
        showObjects();
    }

    /// While a newer result is computed, the old one stays, without colour.
    private void show(Derived<?, CheckResult> check) {
        if (check.isStale() && check.value().isPresent()) {
            patience.play();
        } else {
            patience.stop();
            check.value().ifPresentOrElse(this::show, () -> show(PROBLEMS, line("Checking", "mdi2t-timer-sand", "unknown-icon", "problems")));
        }
    }

    private void fade() {
        Line line = own.get(PROBLEMS);
        show(PROBLEMS, new Line(line.text(), line.icon(), "unknown-icon", line.leads()));
    }

    private void show(CheckResult result) {
        int silent = result.unjudged().size();
        show(UNJUDGED, silent == 0 ? Line.NONE : line(Count.of(silent, "rule") + " skipped", "mdi2h-help-circle-outline", "unknown-icon", "problems"));
        List<String> words = new ArrayList<>();
        for (Severity severity : Severity.values()) {
            if (result.count(severity) > 0) {
                words.add(severity.counted(result.count(severity)));
            }
        }
        show(PROBLEMS, words.isEmpty() ? line("No findings", "mdi2c-check-circle", verdict.isClear() ? "ok-icon" : "unknown-icon", "problems")
                : line(String.join(", ", words), Severities.code(result.findings().getFirst().severity()), Severities.style(result.findings().getFirst().severity()), "problems"));
    }

    private void show(QuorumLine words) {
        show(QUORUM, line(words.text(), "mdi2s-scale-balance", !words.isKnown() ? "unknown-icon" : words.isQuorate() ? "ok-icon" : "error-icon", "quorum"));
    }

    private void show(FencingMatrix matrix) {
        FencingWords words = new FencingWords(matrix);
        show(FENCING, switch (words.worst()) {
            case WORKS -> line(words.line(), "mdi2s-shield-check-outline", "ok-icon", "fencing");
            case CONDITIONAL -> line(words.line(), "mdi2s-shield-check-outline", "warning-icon", "fencing");
            case UNKNOWN -> line(words.line(), "mdi2s-shield-outline", "unknown-icon", "fencing");
            case IMPOSSIBLE -> line(words.line(), "mdi2s-shield-off-outline", "error-icon", "fencing");
        });
    }

    private Line line(String text, String icon, String style, String panel) {
        return new Line(text, icon, style, Optional.of(() -> open.accept(panel)));
    }

    private void show(int place, Line line) {
        own.set(place, line);
        showLines();
    }

    private void showLines() {
        List.of(goals, problems).forEach(item -> item.setMinWidth(lent.isEmpty() ? Region.USE_PREF_SIZE : Region.USE_COMPUTED_SIZE));
        List<Line> shown = lent.isEmpty() ? own : lent;
        for (int i = 0; i < shown.size(); i++) {
            items().get(i).show(shown.get(i));
        }
    }

    private void showDesign() {
        ClusterSoftware software = session.facts().software();
        target.setText("Pacemaker %s · pcs %s".formatted(software.pacemakerLabel(), software.pcs()));
        saved.setText(session.isUnsaved() ? "Not saved" : "Saved");
        showObjects();
    }

    private void showObjects() {
        if (!lent.isEmpty()) {
            objects.setText("");
            objects.setGraphic(null);
            return;
        }
        int selected = selection.ids().size();
        int all = session.design().topology().elements().size();
        objects.setText(link.get().map(words -> "1 diagram line selected: " + words)
                .orElse(selected > 0 ? selected + " of " + all + " objects selected" : Count.of(all, "object")));
        objects.setGraphic(layers);
    }
}
