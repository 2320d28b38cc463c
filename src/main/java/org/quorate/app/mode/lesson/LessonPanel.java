package org.quorate.app.mode.lesson;

import atlantafx.base.controls.Spacer;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.beans.binding.Bindings;
import javafx.geometry.Bounds;
import javafx.scene.AccessibleRole;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.action.Command;
import org.quorate.app.action.KeyNames;
import org.quorate.app.mode.lesson.Material.Posed;
import org.quorate.app.shell.WindowFrame;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.lesson.Attempt;
import org.quorate.lesson.Lesson;
import org.quorate.lesson.Lessons;
import org.quorate.lesson.Question;
import org.quorate.lesson.Replay;
import org.quorate.lesson.Score;
import org.quorate.lesson.Step;
import org.quorate.model.Constraint;
import org.quorate.model.ElementId;
import org.quorate.model.Scenario;
import org.quorate.text.Count;
import org.quorate.text.Markdown;
import org.quorate.text.Names;

/// The lesson beside the canvas: its steps, of which the present one is open, and what can be done about it.
final class LessonPanel extends BorderPane {

    private static final double SHARE = 0.265;
    private static final double LEAST = 290;
    private static final double MOST = 424;
    private static final double FRAME = 20;
    private static final double MARGIN = 4;
    private static final double FOOT_FITS = 380;

    private final Course course;
    private final Requests requests;
    private final String place;
    private final String onwards;
    private final Label where = Labels.wrapped("", "muted");
    private final Label points = Labels.of("", "lesson-points");
    private final HBox bar = new HBox();
    private final VBox steps = new VBox();
    private final ScrollPane scroll = new ScrollPane(steps);
    /// the buttons of the present step, which never scroll out of view
    private final FlowPane buttons = new FlowPane();
    /// A row above those buttons, for the one that ends the lesson. An edit can solve the task just before a click on Check.
    private final FlowPane exit = new FlowPane();
    /// steps that are done and read again, by their numbers
    private final Set<Integer> unfolded = new HashSet<>();
    /// the part of the present step that is kept in view; empty while the learner reads an earlier step
    private Optional<Node> newest = Optional.empty();

    /// What the panel asks for.
    ///
    /// @param check    says which goals the present design meets
    /// @param next     opens the lesson after this one
    /// @param solution compares the design with one that solves the lesson
    /// @param leave    ends the lesson
    /// @param restart  begins it anew
    /// @param play     plays a scenario on the present design
    /// @param undo     takes back the latest edit
    /// @param inspect  shows an element in the inspector
    record Requests(Runnable check, Runnable next, Runnable solution, Runnable leave, Runnable restart, Consumer<Scenario> play,
            Runnable undo, Consumer<ElementId> inspect) {}

    /// @param place of the lesson among all: "Lesson 3 of 13"
    LessonPanel(Course course, String place, Requests requests) {
        this.course = course;
        this.requests = requests;
        setId("lesson");
        getStyleClass().add("lesson");
        getStylesheets().add(sheet());
        this.place = place;
        onwards = Lessons.after(course.material().folder()).isPresent() ? "Next lesson" : "Finish";
        VBox title = new VBox(where, Labels.wrapped(course.lesson().title(), "lesson-title"));
        HBox.setHgrow(title, Priority.ALWAYS);
        VBox count = new VBox(Labels.of("points", "muted"), points);
        count.getStyleClass().add("lesson-count");
        count.setMinWidth(USE_PREF_SIZE);
        HBox head = new HBox(Icons.of("mdi2s-school-outline", "lesson-icon"), title, count);
        head.getStyleClass().add("lesson-head");
        bar.getStyleClass().add("lesson-bar");
        steps.getStyleClass().add("lesson-steps");
        scroll.setFitToWidth(true);
        // the finished steps follow this width, and would keep it from shrinking for the scroll bar
        steps.setMinWidth(0);
        scroll.setFocusTraversable(false);
        setTop(new VBox(head, bar));
        setCenter(scroll);
        buttons.getStyleClass().addAll("lesson-buttons", "lesson-step-buttons");
        exit.getStyleClass().add("lesson-exit");
        exit.managedProperty().bind(Bindings.isNotEmpty(exit.getChildren()));
        setBottom(new VBox(exit, buttons, foot()));
        steps.heightProperty().subscribe(() -> Platform.runLater(this::scrollToPresent));
        scroll.heightProperty().subscribe(() -> Platform.runLater(this::scrollToPresent));
        sceneProperty().subscribe(scene -> {
            prefWidthProperty().unbind();
            if (scene != null) {
                prefWidthProperty().bind(scene.widthProperty().map(width -> Math.clamp(width.doubleValue() * SHARE, LEAST, MOST)));
            }
        });
        course.listen(this::show);
        show();
    }

    /// The look of everything in a lesson.
    static String sheet() {
        return Objects.requireNonNull(LessonPanel.class.getResource("lesson.css")).toExternalForm();
    }

    private HBox foot() {
        Button leave = Buttons.of("Leave", "mdi2c-close", requests.leave());
        leave.setId("lesson-leave");
        Button restart = Buttons.of("Restart", "mdi2r-restart", requests.restart());
        restart.setId("lesson-restart");
        leave.setMinWidth(USE_PREF_SIZE);
        restart.setMinWidth(USE_PREF_SIZE);
        Label present = Labels.of("Present: " + KeyNames.of(Command.PRESENT), "muted");
        HBox foot = new HBox(leave, restart, new Spacer(), present);
        present.visibleProperty().bind(widthProperty().greaterThan(FOOT_FITS));
        foot.getStyleClass().add("lesson-foot");
        return foot;
    }

    /// Gives the keyboard to the present step, whose text is read out.
    void takeFocus() {
        steps.getChildren().get(course.attempt().step()).requestFocus();
    }

    @Override
    public void requestFocus() {
        takeFocus();
    }

    /// What had the focus has it again, if it is still there.
    private void show() {
        Node owner = getScene() == null ? null : getScene().getFocusOwner();
        boolean within = WindowFrame.isWithin(owner, steps) || WindowFrame.isWithin(owner, buttons) || WindowFrame.isWithin(owner, exit);
        boolean hinted = !course.isSolved() && steps.lookupAll(".lesson-hint").size() < course.hints().size();
        fill();
        Node card = steps.getChildren().get(course.attempt().step());
        Node verdict = card.lookup(".lesson-verdict");
        newest = Optional.of(hinted ? ((VBox) card).getChildren().getLast() : verdict == null ? card.lookup(".lesson-heading") : verdict);
        Platform.runLater(this::scrollToPresent);
        if (within && owner != null) {
            Node again = owner.getId() == null ? null : lookup("#" + owner.getId());
            if (again == null || again.isDisabled()) {
                takeFocus();
            } else {
                again.requestFocus();
            }
        }
    }

    /// Shows the whole present step. If that is too tall, shows its beginning, or scrolls on to its newest part.
    private void scrollToPresent() {
        double visible = scroll.getViewportBounds().getHeight();
        double hidden = steps.getHeight() - visible;
        if (newest.isEmpty() || hidden <= 0) {
            return;
        }
        Bounds card = steps.getChildren().get(course.attempt().step()).getBoundsInParent();
        double newestBottom = card.getMinY() + newest.get().getBoundsInParent().getMaxY();
        double top = Math.max(Math.min(card.getMinY(), card.getMaxY() + MARGIN - visible), newestBottom + MARGIN - visible);
        scroll.setVvalue(Math.clamp(top / hidden, 0, 1));
    }

    private void fill() {
        Lesson lesson = course.lesson();
        points.setText(course.points() + course.most().map(most -> " of " + most).orElse(""));
        bar.getChildren().clear();
        steps.getChildren().clear();
        buttons.getChildren().clear();
        exit.getChildren().clear();
        int present = course.attempt().step();
        where.setText("%s · step %d of %d".formatted(place, present + 1, lesson.steps().size()));
        for (int i = 0; i < lesson.steps().size(); i++) {
            Region segment = new Region();
            segment.getStyleClass().add(i < present || course.isSolved() ? "done" : i == present ? "present" : "later");
            HBox.setHgrow(segment, Priority.ALWAYS);
            bar.getChildren().add(segment);
            steps.getChildren().add(i < present ? done(i) : i == present ? present() : later(i));
        }
    }

    private static String read(String text) {
        return Markdown.plain(text.strip());
    }

    private Node done(int number) {
        Step step = course.lesson().steps().get(number);
        List<String> texts = switch (step) {
            case Step.Read read -> List.of(read(read.text()));
            case Step.Ask ask -> List.of(read(ask.question()), then(ask));
            case Step.Solve solve -> List.of(read(solve.text()));
        };
        boolean isUnfolded = unfolded.contains(number);
        VBox words = new VBox(Labels.of(kind(step), "muted"));
        if (isUnfolded) {
            texts.forEach(text -> words.getChildren().add(Labels.wrapped(text)));
        }
        HBox line = line(Icons.of("mdi2c-check-circle", "ok-icon"), words);
        if (step instanceof Step.Ask ask) {
            Label earned = Labels.of("%d of %d".formatted(course.earned(ask), Attempt.worth(true)), "muted");
            earned.setMinWidth(USE_PREF_SIZE);
            line.getChildren().add(earned);
        }
        line.getChildren().add(Icons.of(isUnfolded ? "mdi2c-chevron-up" : "mdi2c-chevron-down"));
        Button fold = Buttons.of("", () -> {
            if (!unfolded.remove(number)) {
                unfolded.add(number);
            }
            show();
            newest = Optional.empty();
        });
        // a group gives wrapped text its height, which a button does not
        fold.setGraphic(new Group(line));
        fold.setId("lesson-done-" + (number + 1));
        fold.getStyleClass().addAll("flat", "lesson-done");
        fold.setMaxWidth(Double.MAX_VALUE);
        line.setMaxWidth(Double.MAX_VALUE);
        line.prefWidthProperty().bind(steps.widthProperty().subtract(FRAME));
        fold.setAccessibleText(String.join(" ", texts));
        return fold;
    }

    private String then(Step.Ask ask) {
        return course.material().posed().stream().filter(posed -> posed.ask() == ask).findFirst().map(Posed::then).map(LessonPanel::read)
                .orElse("");
    }

    private static HBox line(Node sign, Region words) {
        HBox line = new HBox(sign, words);
        line.getStyleClass().add("lesson-line");
        HBox.setHgrow(words, Priority.ALWAYS);
        words.setMinWidth(0);
        return line;
    }

    private static String kind(Step step) {
        return switch (step) {
            case Step.Read _ -> "Reading";
            case Step.Ask _ -> "Question";
            case Step.Solve _ -> "Task";
        };
    }

    /// Its text would answer the questions before it.
    private Node later(int number) {
        String kind = kind(course.lesson().steps().get(number));
        HBox line = line(Labels.of(Integer.toString(number + 1), "lesson-number"), Labels.of(kind, "muted"));
        line.getChildren().addAll(new Spacer(), Icons.of("mdi2l-lock-outline"));
        return line;
    }

    private Node present() {
        VBox card = new VBox();
        card.setId("lesson-step");
        card.getStyleClass().add("lesson-step");
        card.setFocusTraversable(true);
        card.setAccessibleRole(AccessibleRole.TEXT);
        switch (course.step()) {
            case Step.Read read -> read(card, read);
            case Step.Ask ask -> course.posed().ifPresent(posed -> ask(card, ask, posed));
            case Step.Solve _ when course.isSolved() -> solved(card);
            case Step.Solve solve -> solve(card, solve);
        }
        Label number = Labels.of(Integer.toString(course.attempt().step() + 1), "lesson-number", "present");
        HBox heading = line(number, (Region) card.getChildren().removeFirst());
        heading.getStyleClass().add("lesson-heading");
        card.getChildren().addFirst(heading);
        return card;
    }

    private static void say(VBox card, String text, String... styles) {
        Label words = Labels.wrapped(read(text), styles);
        card.getChildren().add(words);
        card.setAccessibleText((card.getAccessibleText() == null ? "" : card.getAccessibleText() + " ") + words.getText());
    }

    private static Button button(String id, String text, String icon, Runnable run) {
        Button button = Buttons.of(text, icon, run);
        button.setId(id);
        button.setMinWidth(USE_PREF_SIZE);
        return button;
    }

    private static Button first(String id, String text, String icon, Runnable run) {
        Button button = button(id, text, icon, run);
        button.getStyleClass().add("accent");
        return button;
    }

    private void read(VBox card, Step.Read read) {
        say(card, read.text(), "lesson-text");
        buttons.getChildren().add(first("lesson-next", "Next", "mdi2a-arrow-right", course::next));
    }

    private void ask(VBox card, Step.Ask ask, Posed posed) {
        say(card, ask.question(), "lesson-question");
        if (!course.isAsking()) {
            String later = posed.question().isRight(course.answer()) ? "Correct this time. " : "Your answer was incorrect. ";
            say(card, course.isRight() ? "Correct. " + Count.of(Attempt.worth(true), "point")
                    : later + Count.of(Attempt.worth(false), "point"), "strong");
            say(card, posed.then(), "lesson-text", "lesson-then", "lesson-verdict");
            buttons.getChildren().add(first("lesson-next", "Next", "mdi2a-arrow-right", course::next));
            return;
        }
        Question question = posed.question();
        if (question.form() == Question.Form.ORDER) {
            say(card, "Select them from first to last.", "muted");
        } else if (question.isNamed() && !course.hasTried()) {
            say(card, question.form() == Question.Form.ONE ? "Select here or on the canvas." : "Select all that apply.", "muted");
        }
        card.getChildren().add(new Choices(course, question));
        if (course.attempt().predictions().isEmpty()) {
            say(card, "A correct first answer earns %d points, a wrong one %d.".formatted(Attempt.worth(true), Attempt.worth(false)),
                    "muted");
        }
        course.objection().ifPresent(objection -> say(card, "Incorrect. " + objection, "lesson-wrong", "lesson-verdict"));
        Button give = first("lesson-answer", "Answer", "mdi2c-check", course::give);
        give.setDisable(!question.isComplete(course.answer()));
        buttons.getChildren().add(give);
        if (course.hasTried()) {
            buttons.getChildren().add(button("lesson-reveal", "Show answer", "mdi2e-eye-outline", course::reveal));
        }
    }

    private void solved(VBox card) {
        say(card, "Solved. " + course.replay().map(Replay::verdict).orElse(""), "lesson-question");
        say(card, course.lesson().end(), "lesson-text", "lesson-then");
        if (course.replay().isPresent() && !course.isReplaying()) {
            card.getChildren().add(1, button("lesson-replay", "Simulate again", "mdi2p-play", () -> course.showReplay(true)));
        }
        course.score().ifPresent(score -> addGoals(card, score));
        course.pending().dim(card.getChildren().getFirst());
        exit.getChildren().add(first("lesson-following", onwards, "mdi2a-arrow-right", requests.next()));
        Button check = button("lesson-check", "Check", "mdi2c-check", requests.check());
        check.setDisable(true);
        buttons.getChildren().addAll(check, button("lesson-solution", "Compare with solution", "mdi2c-compare", requests.solution()));
    }

    private void addGoals(VBox card, Score score) {
        GoalList goals = new GoalList(course.lesson(), score, requests.play());
        course.pending().dim(goals);
        card.getChildren().add(goals);
    }

    private void solve(VBox card, Step.Solve solve) {
        say(card, solve.text(), course.score().isEmpty() ? "lesson-question" : "lesson-text");
        course.score().flatMap(Score::consequence)
                .ifPresent(consequence -> say(card, "Not solved: %s.".formatted(consequence), "strong", "lesson-wrong", "lesson-verdict"));
        if (course.score().isEmpty()) {
            say(card, "Edit the design on the canvas or in the inspector, then click Check.", "muted");
            say(card, course.lesson().goals().conditions(), "muted");
        }
        // constraints have no box on the canvas
        List<String> words = List.of(solve.text().split("[.,:;?!]*(\\s+|$)"));
        course.material().start().topology().all(Constraint.class).filter(each -> words.contains(each.name())).forEach(each -> card
                .getChildren()
                .add(button("lesson-show", "Show " + each.name(), "mdi2m-magnify", () -> requests.inspect().accept(each.id()))));
        if (!course.lesson().lock().isEmpty()) {
            card.getChildren().add(line(Icons.of("mdi2l-lock-outline"),
                    Labels.wrapped("Locked (do not change): " + String.join(", ", course.lesson().lock()), "muted")));
        }
        if (!course.locked().isEmpty()) {
            say(card, "You must solve this lesson without changing %s. Undo that change."
                    .formatted(Names.listed(course.locked())), "lesson-wrong", "lesson-verdict");
            card.getChildren().add(button("lesson-undo", "Undo", "mdi2u-undo", requests.undo()));
        }
        course.score().ifPresent(score -> addGoals(card, score));
        card.lookupAll(".lesson-verdict").forEach(course.pending()::dim);
        course.hints().forEach(hint -> {
            HBox told = line(Icons.of("mdi2l-lightbulb-on-outline", "info-icon"), Labels.wrapped(read(hint)));
            told.getStyleClass().add("lesson-hint");
            card.getChildren().add(told);
        });
        buttons.getChildren().add(first("lesson-check", "Check", "mdi2c-check", requests.check()));
        if (course.hints().size() < course.lesson().hints().size()) {
            buttons.getChildren().add(button("lesson-hint", "Hint (−2 points)", "mdi2l-lightbulb-on-outline", course::hint));
        } else {
            buttons.getChildren().add(button("lesson-solution", "Show solution", "mdi2c-compare", requests.solution()));
        }
    }
}
