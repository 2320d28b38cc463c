package org.quorate.app.mode.whatif.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.application.Platform;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.mode.Caption;
import org.quorate.app.mode.Playback;
import org.quorate.app.mode.whatif.play.ImpactSummary;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.widget.control.Buttons;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.finding.Finding;
import org.quorate.model.Element;
import org.quorate.rules.Doubts;
import org.quorate.simulate.explain.StepCaption;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.timeline.StepChange;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// The steps of what happens with their estimated times; stepped, played and replayed. Playing goes from step to step: nothing travels.
public final class TimelineBar extends VBox implements Playback {

    private static final Duration PACE = Duration.seconds(1.5);
    private static final Duration PER_WORD = Duration.millis(300);

    /// below this width the sentence has a row of its own
    private static final double WIDE = 760;

    /// the height of `.timeline-told` in an unfolded bar
    private static final double HEAD_HEIGHT = 48;

    private final Playthrough playthrough;
    private final Supplier<List<Finding>> doubts;
    private final Label time = new Label();
    private final Label words = new Label();
    private final Label detail = new Label();
    private final Button play = Buttons.icon("timeline-play", "mdi2p-play", "Play or pause", this::playOrPause);
    private final Button step = Buttons.icon("timeline-step", "mdi2s-step-forward", "Step forward", () -> step(1));
    private final Button last = Buttons.icon("timeline-last", "mdi2s-skip-forward", "Skip to end", this::end);
    private final Button fold = Buttons.icon("timeline-fold", "mdi2c-chevron-down", "Show or hide the timeline", this::toggleLanes);
    private final VBox told = new VBox(words, detail) {
        /// An HBox asks with the least width, at which each letter has a line.
        @Override
        protected double computeMinHeight(double width) {
            return getWidth() > 0 ? super.computeMinHeight(getWidth()) : 0;
        }
    };
    /// The time, and below it the number of the step while the bar is folded.
    private final VBox position = new VBox(time);
    private final HBox head;
    private final StackPane ownRow = new StackPane();
    private final LaneView lanes;
    private final HBox body = new HBox();
    private boolean isFolded;
    /// Whether the user has folded or unfolded the lanes.
    private boolean isChosen;
    private StepCaption said = new StepCaption("", "", "");
    private final Timeline clock = new Timeline(new KeyFrame(PACE, _ -> tick()));

    /// @param doubts the findings that put the outcomes in doubt
    public TimelineBar(Playthrough playthrough, Supplier<List<Finding>> doubts) {
        this.doubts = doubts;
        this.playthrough = playthrough;
        lanes = new LaneView(playthrough);
        setId("timeline");
        setMinHeight(USE_PREF_SIZE);
        time.setId("timeline-time");
        words.setId("timeline-words");
        detail.setId("timeline-detail");
        detail.getStyleClass().add("muted");
        words.setWrapText(true);
        words.setMinHeight(USE_PREF_SIZE);
        detail.setWrapText(true);
        detail.setMinHeight(USE_PREF_SIZE);
        words.setMaxWidth(Double.MAX_VALUE);
        play.getStyleClass().remove("flat");
        play.getStyleClass().add("accent");
        clock.setCycleCount(Animation.INDEFINITE);
        ownRow.setAlignment(Pos.CENTER_LEFT);
        told.getStyleClass().add("timeline-told");
        HBox.setHgrow(told, Priority.ALWAYS);
        told.setPrefWidth(0);
        time.setMinWidth(USE_PREF_SIZE);
        position.setMinWidth(USE_PREF_SIZE);
        position.getStyleClass().add("timeline-clock");
        head = new HBox(Buttons.icon("timeline-first", "mdi2s-skip-backward", "Go to start", this::start),
                Buttons.icon("timeline-back", "mdi2s-step-backward", "Step back", () -> step(-1)), play, step, last, position, told, fold);
        head.getStyleClass().add("timeline-head");
        HBox.setHgrow(lanes, Priority.ALWAYS);
        body.getChildren().add(lanes);
        VBox.setVgrow(body, Priority.ALWAYS);
        getChildren().addAll(head, body);
        widthProperty().map(width -> width.doubleValue() > 0 && width.doubleValue() < WIDE).subscribe((_, narrow) -> Platform.runLater(() -> arrange(narrow)));
        widthProperty().subscribe(() -> Platform.runLater(this::requestLayout));
        addEventFilter(KeyEvent.KEY_PRESSED, this::key);
        clock.statusProperty().subscribe(status -> play.setGraphic(new FontIcon(status == Animation.Status.RUNNING ? "mdi2p-pause" : "mdi2p-play")));
        playthrough.listen(this::show);
        show();
    }

    /// The height depends on the width, also if the parent does not ask with one.
    @Override
    protected double computePrefHeight(double width) {
        double known = width > 0 ? width : getWidth();
        return super.computePrefHeight(known > 0 ? known : WIDE);
    }

    private void arrange(boolean narrow) {
        pseudoClassStateChanged(PseudoClass.getPseudoClass("narrow"), narrow);
        getChildren().remove(ownRow);
        if (narrow) {
            Region twoLines = new Region();
            twoLines.getStyleClass().add("timeline-two-lines");
            ownRow.getChildren().setAll(twoLines, words);
            getChildren().add(1, ownRow);
        } else if (!told.getChildren().contains(words)) {
            told.getChildren().addFirst(words);
        }
    }

    /// Reduces the bar to its first row or restores it, unless the user has chosen.
    public void suggestFolding(boolean folded) {
        if (!isChosen && folded != isFolded) {
            fold(folded);
        }
    }

    public void forgetChoice() {
        isChosen = false;
    }

    /// Returns how much higher the bar can become than it is now.
    public double possibleGrowth() {
        return HEAD_HEIGHT - head.getHeight() + LaneView.MOST_HEIGHT - (lanes.isManaged() ? lanes.getHeight() : 0);
    }

    private void toggleLanes() {
        isChosen = true;
        fold(!isFolded);
    }

    private void fold(boolean folded) {
        isFolded = folded;
        pseudoClassStateChanged(PseudoClass.getPseudoClass("folded"), folded);
        VBox place = folded ? position : told;
        if (!place.getChildren().contains(detail)) {
            place.getChildren().add(detail);
        }
        fold.setGraphic(new FontIcon(folded ? "mdi2c-chevron-up" : "mdi2c-chevron-down"));
        show();
    }

    /// Puts something where the steps would be that are kept from view: behind the others, or in the place of all.
    public void cover(Optional<Region> cover) {
        body.getChildren().setAll(lanes);
        cover.ifPresent(region -> {
            HBox.setHgrow(region, Priority.ALWAYS);
            body.getChildren().add(region);
        });
        show();
    }

    private void key(KeyEvent event) {
        switch (event.getCode()) {
            case HOME -> playthrough.look(0);
            case END -> end();
            case SPACE -> {
                if (!lanes.isFocused()) {
                    return;
                }
                playOrPause();
            }
            default -> {
                return;
            }
        }
        event.consume();
    }

    /// The present step, and after the last one the answer.
    @Override
    public Caption caption() {
        if (!hasSteps() && playthrough.isBusy() && !playthrough.instants().isEmpty()) {
            return new Caption("Simulating…", "");
        }
        if (!hasSteps()) {
            return new Caption("What-if: click an object to fail it, or type its name and press Enter.", "The design is not changed.");
        }
        int index = playthrough.moments().get(playthrough.now()).outcome();
        List<String> earlier = playthrough.stillFailed(index).stream().map(Element::name).toList();
        String stillFailed = earlier.isEmpty() ? "" : "Still failed: " + StepChange.named(earlier, "object") + ".";
        Optional<ImpactSummary> result = playthrough.summary().filter(_ -> isAtEnd());
        if (result.isEmpty()) {
            return new Caption(said.sentence(), said.moves(), joined(position() + ".", stillFailed, said.purpose()));
        }
        Outcome outcome = playthrough.outcomes().get(index);
        String doubt = doubts.get().isEmpty() ? "" : Doubts.heading(doubts.get().size()) + ".";
        return new Caption(answer(result.get(), outcome), said.moves(),
                joined(doubt, StepCaption.awaitedFencing(playthrough.facts(), outcome), stillFailed, position() + ": " + said.sentence()));
    }

    private static String joined(String... sentences) {
        return Stream.of(sentences).filter(sentence -> !sentence.isEmpty()).collect(Collectors.joining(" "));
    }

    /// A verdict without an outage would hide that nodes stay unfenced.
    private static String answer(ImpactSummary summary, Outcome outcome) {
        List<String> unfenced = outcome.fenced().stream().filter(each -> !each.possible()).map(FencingOutcome::node).toList();
        return summary.verdict() + (unfenced.isEmpty() ? "" : " " + StepChange.named(unfenced, "node") + " cannot be fenced.");
    }

    @Override
    public Caption slideCaption() {
        Caption caption = caption();
        return new Caption(caption.text(), playthrough.caption(true).moves(), caption.detail());
    }

    /// Returns the number, the time and the words of the present step.
    public String presentStep() {
        return position() + ": " + said.text();
    }

    private String position() {
        return "%s, at about %s".formatted(number(), time.getText());
    }

    private String number() {
        return "Step " + (playthrough.stop() + 1) + (body.getChildren().size() == 1 ? " of " + playthrough.stops().size() : "");
    }

    @Override
    public boolean hasSteps() {
        return !playthrough.moments().isEmpty();
    }

    public boolean isAtEnd() {
        return playthrough.isAtEnd();
    }

    @Override
    public boolean isPlaying() {
        return clock.getStatus() == Animation.Status.RUNNING;
    }

    @Override
    public void start() {
        playthrough.look(0);
    }

    @Override
    public void step(int by) {
        List<Integer> stops = playthrough.stops();
        playthrough.look(stops.isEmpty() ? 0 : stops.get(Math.clamp(playthrough.stop() + by, 0, stops.size() - 1)));
    }

    @Override
    public void end() {
        playthrough.look(playthrough.moments().size() - 1);
    }

    public void replay() {
        playthrough.look(0);
        clock.playFromStart();
    }

    @Override
    public void playOrPause() {
        if (isPlaying()) {
            clock.stop();
        } else if (playthrough.isAtEnd()) {
            replay();
        } else {
            clock.playFromStart();
        }
    }

    public void stop() {
        clock.stop();
    }

    static Duration readingTime(String caption) {
        return PACE.add(PER_WORD.multiply(caption.split(" ", -1).length));
    }

    private void tick() {
        step(1);
        if (playthrough.isAtEnd()) {
            clock.stop();
        }
    }

    private void show() {
        String details = "";
        if (playthrough.moments().isEmpty()) {
            time.setText(StandingsReading.clock(0));
            said = new StepCaption("No events yet. The cluster is in its initial state.", "", "");
        } else {
            Playthrough.Moment moment = playthrough.moments().get(playthrough.now());
            time.setText(StandingsReading.clock(moment.time()));
            Outcome outcome = playthrough.outcomes().get(moment.outcome());
            // "continues unchanged" would hide an outage that the cluster does not notice
            boolean isUnnoticed = outcome.timeline().size() == 1 && !outcome.unavailable().isEmpty();
            StepCaption own = playthrough.caption(false);
            // The verdict counts services where the step would list some of many resources.
            boolean endsWithManyLosses = playthrough.isAtEnd() && moment.step().kind() == TimelineStep.Kind.LOSS
                    && moment.step().lane().names().size() > Prose.MOST;
            said = new StepCaption(playthrough.summary().filter(_ -> isUnnoticed || endsWithManyLosses)
                    .map(ImpactSummary::verdict).orElse(own.sentence()), own.moves(), own.purpose());
            details = detail(moment);
        }
        detail.setText(isFolded && hasSteps() ? number() : details);
        detail.setManaged(!isFolded || hasSteps());
        words.setText(said.text());
        // An audience, which follows from the first step, reads each caption.
        clock.setRate(playthrough.startsAtFirstStep() ? PACE.toMillis() / readingTime(words.getText()).toMillis() : 1);
        words.setTooltip(tooltip(said.text()));
        detail.setTooltip(tooltip(details));
        lanes.setAccessibleText("%s %s %s".formatted(time.getText(), said.text(), details));
        boolean hasLanes = body.getChildren().size() == 1 || playthrough.moments().size() > 1;
        lanes.setVisible(hasLanes && !isFolded);
        fold.setDisable(!hasLanes);
        boolean kept = body.getChildren().size() > 1 && playthrough.isAtEnd();
        step.setDisable(kept);
        last.setDisable(kept);
        play.setDisable(!hasLanes);
        lanes.setManaged(lanes.isVisible());
        lanes.show();
    }

    private static Tooltip tooltip(String text) {
        Tooltip tooltip = new Tooltip(text);
        tooltip.setWrapText(true);
        tooltip.setMaxWidth(520);
        return tooltip;
    }

    private String detail(Playthrough.Moment moment) {
        List<String> parts = new ArrayList<>(List.of(number()));
        if (moment.step().kind() != TimelineStep.Kind.EVENT) {
            parts.add("Ends at about %s, at the latest at %s".formatted(StandingsReading.clock(moment.time()),
                    StandingsReading.clock(moment.bound())));
        }
        if (!moment.step().origin().isEmpty()) {
            parts.add("Duration of this step: " + moment.step().origin());
        }
        return String.join(" · ", parts);
    }
}
