package org.quorate.app.panel.sizing;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Meaning;
import org.quorate.app.panel.quorum.VoteBlocks;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Cards;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.simulate.sizing.Connections;
import org.quorate.simulate.sizing.FailoverLoad;
import org.quorate.simulate.sizing.Sizing;
import org.quorate.simulate.sizing.SizingText;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.text.Count;

/// The strip of sizing figures. Follows the session, and computes in the background while it is in a scene.
public final class SizingBar extends HBox {

    private static final String PENDING = "…";
    /// A narrower bar leaves the probes to its details.
    private static final double NARROW = 860;
    private static final double NARROW_IF_LOW = 980;
    private static final PseudoClass LOW = PseudoClass.getPseudoClass("low");
    /// In a wider bar, only the connections wrap.
    private static final double NARROWEST = 700;
    /// A longer name does not fit into a narrow bar.
    private static final int LONGEST_NAME = 16;

    private final DesignSession session;
    private final Newest counting;
    private final Newest simulating;
    private final HBox members = figure("members", "Corosync members");
    private final HBox votes = figure("votes", "Votes");
    private final HBox connections = figure("connections", "Most connections held by one node");
    private final HBox probes = figure("probes", "Probes at cluster start");
    private Optional<Snapshot> step = Optional.empty();
    private Optional<Figures> figures = Optional.empty();
    private Optional<FailoverLoad> failover = Optional.empty();
    private Optional<Breakdown> breakdown = Optional.empty();
    private AtomicBoolean cancelled = new AtomicBoolean();
    private @Nullable Meaning counted;

    public SizingBar(DesignSession session, Tasks tasks) {
        this.session = session;
        counting = new Newest(tasks);
        simulating = new Newest(tasks);
        new PendingMark(counting.freshness()).apply(this);
        setId("sizing");
        getStyleClass().add("sizing-bar");
        setMinSize(0, USE_PREF_SIZE);
        Hyperlink details = new Hyperlink("Details…");
        details.setId("sizing-details");
        details.setMinWidth(USE_PREF_SIZE);
        details.setOnAction(_ -> showBreakdown(details));
        getChildren().add(details);
        widthProperty().subscribe(width -> {
            double least = width.doubleValue() < NARROWEST ? USE_COMPUTED_SIZE : USE_PREF_SIZE;
            List.of(members, votes, probes).forEach(row -> ((Region) row.getParent()).setMinWidth(least));
            showProbes();
        });
        session.listen((_, _) -> refresh());
        sceneProperty().subscribe(this::refresh);
    }

    /// A low bar has smaller figures, and omits the probes sooner than it wraps a note.
    public void setLow(boolean low) {
        pseudoClassStateChanged(LOW, low);
        showProbes();
    }

    private void showProbes() {
        boolean hasRoom = getWidth() >= (getPseudoClassStates().contains(LOW) ? NARROW_IF_LOW : NARROW);
        probes.getParent().setVisible(hasRoom);
        probes.getParent().setManaged(hasRoom);
    }

    /// Follows a what-if step; empty: what-if has ended.
    public void step(Optional<Snapshot> next) {
        if (!next.equals(step)) {
            if (!next.map(Snapshot::outcome).map(Outcome::after).equals(step.map(Snapshot::outcome).map(Outcome::after))) {
                counted = null;
            }
            step = next;
            count();
        }
    }

    /// Returns whether background work will still change a figure.
    public boolean isBusy() {
        return counting.isBusy() || simulating.isBusy();
    }

    private void refresh() {
        if (getScene() == null || !isCounted()) {
            count();
        }
    }

    @SuppressWarnings("ReferenceEquality") // The session keeps one object until the design's meaning changes.
    private boolean isCounted() {
        return counted == session.meaning();
    }

    private void count() {
        if (getScene() == null || !isCounted()) {
            cancelled.set(true);
            counting.forget();
            simulating.forget();
            failover = Optional.empty();
            counted = null;
        }
        if (getScene() != null) {
            Meaning meaning = session.meaning();
            Optional<Snapshot> at = step;
            counted = meaning;
            counting.run(() -> Figures.of(meaning, at), result -> {
                figures = Optional.of(result);
                show(result);
                if (failover.isEmpty() && !simulating.isBusy()) {
                    simulate(meaning, at);
                }
            });
        }
    }

    /// Takes one simulation per member, so the other figures do not wait for it.
    private void simulate(Meaning meaning, Optional<Snapshot> at) {
        AtomicBoolean stop = new AtomicBoolean();
        cancelled = stop;
        simulating.run(() -> {
            if (at.filter(Snapshot::isObserved).isPresent()) {
                return new FailoverLoad(List.of());
            }
            Facts facts = at.map(Snapshot::facts).orElse(meaning.facts());
            WhatIf whatIf = WhatIf.of(facts);
            return FailoverLoad.of(facts, whatIf, at.map(each -> each.outcome().after()).orElse(whatIf.running()), stop::get);
        }, result -> {
            failover = Optional.of(result);
            figures.ifPresent(this::show);
        });
    }

    private void show(Figures shown) {
        Sizing sizing = shown.sizing();
        fill(members, value(shown.up(), sizing.members() > sizing.memberLimit()),
                note("of %d up; %d supported".formatted(sizing.members(), sizing.memberLimit())));
        fill(votes, value(shown.tally().map(tally -> tally.votes().votes()).orElse(0), !shown.isQuorate()), note(shown.votesNote()));
        shown.tally().map(VoteBlocks::compact).ifPresent(votes.getChildren()::add);
        sizing.load().ifPresentOrElse(load -> {
            showConnections(load.connections());
            fill(probes, value(load.probes().total(), false), note("on " + Count.of(load.probes().byNode().size(), "node")));
        }, () -> List.of(connections, probes).forEach(row -> fill(row, value(SizingText.UNKNOWN))));
        breakdown.ifPresent(card -> card.show(shown, failover.orElseGet(() -> new FailoverLoad(List.of()))));
    }

    private void showConnections(Connections held) {
        Label now = value(held.most(), false);
        Optional<FailoverLoad.Failure> worst = failover.flatMap(FailoverLoad::worst);
        if (held.all().isEmpty()) {
            fill(connections, now, note("no remote or guest nodes"));
        } else if (failover.isPresent() && worst.filter(failure -> failure.most() > 0).isEmpty()) {
            Optional<String> node = worst.map(failure -> failure.member().length() > LONGEST_NAME ? "one node" : failure.member());
            fill(connections, now, note(node.map("now; no failover if %s fails"::formatted).orElse("now")));
        } else {
            fill(connections, now, note("now"), value(worst.map(failure -> SizingText.number(failure.most())).orElse(PENDING)),
                    note(step.isEmpty() ? "after the worst single node failure" : "after the worst further node failure"));
        }
    }

    private void showBreakdown(Node below) {
        figures.ifPresent(shown -> {
            Breakdown card = new Breakdown();
            breakdown = Optional.of(card);
            show(shown);
            Cards.showBelow(below, card);
        });
    }

    /// Adds a figure to the bar, and returns the row for its values.
    private HBox figure(String id, String title) {
        HBox row = new HBox(7, value(PENDING));
        row.setAlignment(Pos.CENTER_LEFT);
        VBox figure = new VBox(2, Labels.wrapped(title, "sizing-title"), row);
        figure.setId("sizing-" + id);
        figure.getStyleClass().add("sizing-figure");
        figure.setOnMouseClicked(_ -> showBreakdown(figure));
        setHgrow(figure, Priority.ALWAYS);
        getChildren().add(figure);
        return row;
    }

    private static void fill(HBox row, Node... parts) {
        row.getChildren().setAll(parts);
    }

    private static Label value(long number, boolean isError) {
        Label label = value(SizingText.number(number));
        if (isError) {
            label.getStyleClass().add("exceeded");
        }
        return label;
    }

    private static Label value(String text) {
        Label label = Labels.of(text, "sizing-value");
        label.setMinWidth(USE_PREF_SIZE);
        return label;
    }

    private static Label note(String text) {
        return Labels.wrapped(text, "muted", "sizing-note");
    }
}
