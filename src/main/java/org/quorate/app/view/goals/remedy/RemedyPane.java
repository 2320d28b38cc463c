package org.quorate.app.view.goals.remedy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;
import org.quorate.analysis.Facts;
import org.quorate.app.document.DesignSession;
import org.quorate.app.task.RunningTask;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Labels;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.GoalFixes;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.prevention.GoalAdvice;

/// Shows how to meet a missed goal. It searches in the background, and is hidden for every other cell.
public final class RemedyPane extends VBox {

    private final DesignSession session;
    private final Tasks tasks;
    private final Function<Design, Checker> checker;
    private final BiConsumer<Edit, List<String>> preview;
    private final VBox card = new VBox();
    private Optional<Design> searched = Optional.empty();
    private Optional<Question> shown = Optional.empty();
    private Optional<RunningTask> search = Optional.empty();

    private record Question(String service, FailureKind kind) {}

    /// The results for one design. They are kept with its facts, so that returning to a cell or undoing an edit costs nothing.
    private record Answers(Map<Question, GoalAdvice> byQuestion) {}

    /// @param preview shows an edit with some remarks, and commits it if the user agrees
    public RemedyPane(DesignSession session, Tasks tasks, Function<Design, Checker> checker, BiConsumer<Edit, List<String>> preview) {
        this.session = session;
        this.tasks = tasks;
        this.checker = checker;
        this.preview = preview;
        setId("goal-fix");
        getStylesheets().add(Objects.requireNonNull(RemedyPane.class.getResource("remedy.css")).toExternalForm());
        getChildren().addAll(Labels.of("How to meet the goal", "strong"), card);
        managedProperty().bind(visibleProperty());
        setVisible(false);
        tasks.running().subscribe(() -> search.filter(RunningTask::isCancelled).ifPresent(_ -> showCancelled()));
    }

    public void show(GoalMatrix matrix, GoalCell cell) {
        Question question = new Question(cell.service().name(), cell.kind());
        if (matrix.cell(question.service(), question.kind()).filter(each -> each.is(GoalVerdict.NOT_MET)).isEmpty()) {
            clear();
        } else if (!shown.equals(Optional.of(question)) || !isCurrent()) {
            ask(question);
        }
    }

    /// Hides the pane and cancels its search.
    public void clear() {
        cancel();
        shown = Optional.empty();
        card.getChildren().clear();
        setVisible(false);
    }

    private boolean isCurrent() {
        return searched.filter(design -> design.withDiagram(session.design().diagram()).equals(session.design())).isPresent();
    }

    private void cancel() {
        search.ifPresent(RunningTask::cancel);
        search = Optional.empty();
    }

    private void ask(Question question) {
        cancel();
        searched = Optional.of(session.design());
        shown = Optional.of(question);
        setVisible(true);
        Optional.ofNullable(answers().get(question)).ifPresentOrElse(this::showAdvice, () -> start(question));
    }

    private Map<Question, GoalAdvice> answers() {
        Design design = session.design();
        List<Object> rest = List.of(design.info(), design.settings(), design.scenarios(), design.goals());
        return session.facts().keep(Answers.class, rest, () -> new Answers(new HashMap<>())).byQuestion();
    }

    private void start(Question question) {
        Design design = session.design();
        Facts facts = session.facts();
        Map<Question, GoalAdvice> answers = answers();
        showStatus("Simulating changes…", button("goal-fix-cancel", "Cancel", this::showCancelled));
        search = Optional.of(tasks.run("Searching for a way to meet the goal",
                _ -> new GoalFixes(checker.apply(design), design, facts).meeting(question.service(), question.kind()), found -> {
                    found.ifPresent(advice -> answers.put(question, advice));
                    found.ifPresentOrElse(this::showAdvice, this::clear);
                }, failure -> showStatus("The search failed: " + failure.getMessage(), searchAgain())));
    }

    private void showCancelled() {
        cancel();
        showStatus("The search was cancelled.", searchAgain());
    }

    private Button searchAgain() {
        return button("goal-fix-search", "Search again", () -> shown.ifPresent(this::ask));
    }

    private void showStatus(String text, Button action) {
        fill(List.of(), List.of(text), "goal-fix-card");
        card.getChildren().add(action);
    }

    private void showAdvice(GoalAdvice advice) {
        switch (advice) {
            case GoalAdvice.Found found -> {
                fill(found.numbered(), List.of(found.summary()), "goal-fix-card", "found");
                addPreview(found);
            }
            case GoalAdvice.NotFound none -> none.firstStep().ifPresentOrElse(step -> showFirstStep(step, none.details()),
                    () -> fill(List.of(GoalAdvice.NotFound.HEADING), none.details(), "goal-fix-card"));
        }
    }

    private void showFirstStep(GoalAdvice.Found step, List<String> causes) {
        fill(List.of(GoalAdvice.NotFound.FIRST_STEP), step.numbered(), "goal-fix-card");
        card.getChildren().add(Labels.wrapped(step.summary()));
        addPreview(step);
        card.getChildren().add(Labels.wrapped("Causes", "strong"));
        causes.forEach(text -> card.getChildren().add(Labels.wrapped(text)));
    }

    private void addPreview(GoalAdvice.Found found) {
        Button open = button("goal-fix-preview", "Preview…", () -> preview(found));
        open.getStyleClass().add("accent");
        found.prices().forEach(price -> card.getChildren().add(Labels.wrapped(price.line(), "strong")));
        card.getChildren().add(open);
    }

    /// A suggestion for an older design would overwrite the edits since then.
    private void preview(GoalAdvice.Found found) {
        if (isCurrent()) {
            preview.accept(found.edit(), found.details());
        } else {
            shown.ifPresent(this::ask);
        }
    }

    private void fill(List<String> headings, List<String> paragraphs, String... styles) {
        card.getStyleClass().setAll(styles);
        card.getChildren().setAll(headings.stream().map(text -> Labels.wrapped(text, "strong")).toList());
        paragraphs.forEach(text -> card.getChildren().add(Labels.wrapped(text)));
    }

    private static Button button(String id, String text, Runnable action) {
        Button button = Buttons.of(text, action);
        button.setId(id);
        return button;
    }
}
