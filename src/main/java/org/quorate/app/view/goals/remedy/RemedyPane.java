package org.quorate.app.view.goals.remedy;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;
import org.quorate.advice.Advisor;
import org.quorate.advice.Plan;
import org.quorate.app.document.DesignSession;
import org.quorate.app.task.Progress;
import org.quorate.app.task.RunningTask;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.finding.PlanLabels;
import org.quorate.app.widget.finding.Remarks;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;

/// Shows the plan that meets all missed goals, as far as the background search has got. It is hidden for a cell that misses none.
public final class RemedyPane extends VBox {

    private final DesignSession session;
    private final Tasks tasks;
    private final Function<Design, Checker> checker;
    private final BiConsumer<Edit, Remarks> preview;
    private final VBox questions = new VBox();
    private final VBox card = new VBox();
    private final VBox details = new VBox(6);
    private final BooleanProperty awaitsAdvice = new SimpleBooleanProperty();
    private Function<List<Assumption>, List<Node>> questionCards = _ -> List.of();
    private Optional<Design> searched = Optional.empty();
    private Optional<RunningTask> search = Optional.empty();

    /// @param preview shows an edit with some remarks, and commits it if the user agrees
    public RemedyPane(DesignSession session, Tasks tasks, Function<Design, Checker> checker, BiConsumer<Edit, Remarks> preview) {
        this.session = session;
        this.tasks = tasks;
        this.checker = checker;
        this.preview = preview;
        setId("goal-fix");
        questions.setId("goal-fix-questions");
        questions.managedProperty().bind(Bindings.isNotEmpty(questions.getChildren()));
        getStylesheets().add(Objects.requireNonNull(RemedyPane.class.getResource("remedy.css")).toExternalForm());
        getChildren().addAll(Labels.of("Plan to meet the goals", "strong"), card, questions, details);
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    /// @param cards creates the fields for the facts on which the plan depends
    public void askWith(Function<List<Assumption>, List<Node>> cards) {
        questionCards = cards;
    }

    /// Whether a search is running and has shown nothing yet.
    public ObservableValue<Boolean> awaitsAdvice() {
        return awaitsAdvice;
    }

    public void show(GoalMatrix matrix, GoalCell cell) {
        if (matrix.cell(cell.service().name(), cell.kind()).filter(each -> each.is(GoalVerdict.NOT_MET)).isEmpty()) {
            clear();
        } else if (!isCurrent()) {
            start();
        }
    }

    /// Hides the pane and cancels its search.
    public void clear() {
        cancel();
        searched = Optional.empty();
        questions.getChildren().clear();
        card.getChildren().clear();
        details.getChildren().clear();
        setVisible(false);
    }

    private boolean isCurrent() {
        return searched.filter(design -> design.withDiagram(session.design().diagram()).equals(session.design())).isPresent();
    }

    private void cancel() {
        search.ifPresent(RunningTask::cancel);
        search = Optional.empty();
        awaitsAdvice.set(false);
    }

    private void start() {
        cancel();
        Design design = session.design();
        searched = Optional.of(design);
        setVisible(true);
        Advisor advisor = new Advisor(checker.apply(design), design, session.facts());
        advisor.keptPlan().ifPresentOrElse(this::showPlan, () -> {
            showStatus(Plan.EMPTY, "Simulating changes…", button("goal-fix-cancel", "Cancel", this::showCancelled));
            awaitsAdvice.set(true);
            search = Optional.of(tasks.run("Searching for a way to meet the goals",
                    task -> advisor.forGoals(part -> report(part.worded(), task)).worded(), this::showPlan,
                    failure -> showStatus(Plan.EMPTY, "The search failed: " + failure.getMessage(), searchAgain()))
                    .onUserCancel(this::showCancelled));
        });
    }

    private void report(Plan part, Progress task) {
        tasks.foreground().execute(() -> showPart(part, task));
    }

    private void showPart(Plan part, Progress task) {
        if (!task.isCancelled()) {
            showStatus(part, "Simulating further changes…", button("goal-fix-cancel", "Cancel", this::showCancelled));
        }
    }

    private void showCancelled() {
        cancel();
        showStatus(Plan.EMPTY, "The search was cancelled.", searchAgain());
    }

    private Button searchAgain() {
        return button("goal-fix-search", "Search again", this::start);
    }

    private void showStatus(Plan part, String text, Button action) {
        questions.getChildren().clear();
        fill(part);
        card.getChildren().addAll(Labels.wrapped(text), action);
    }

    private void showPlan(Plan plan) {
        questions.getChildren().setAll(questionCards.apply(plan.questions()));
        if (!questions.getChildren().isEmpty()) {
            questions.getChildren().addFirst(Labels.wrapped("The plan depends on these missing facts.", "muted"));
        }
        fill(plan);
        plan.edit().ifPresent(edit -> {
            Button open = button("goal-fix-preview", "Preview…", () -> preview(edit, plan));
            if (!plan.isUnsafe() && plan.questions().isEmpty()) {
                open.getStyleClass().add("accent");
            }
            card.getChildren().add(open);
        });
    }

    private void fill(Plan plan) {
        awaitsAdvice.set(false);
        card.getStyleClass().setAll("goal-fix-card");
        if (!plan.advice().isEmpty() && !plan.isUnsafe()) {
            card.getStyleClass().add("found");
        }
        card.getChildren().setAll(PlanLabels.answer(plan));
        details.getChildren().setAll(PlanLabels.details(plan));
    }

    /// A plan for an older design would overwrite the edits since then.
    private void preview(Edit edit, Plan plan) {
        if (isCurrent()) {
            preview.accept(edit, Remarks.of(plan));
        } else {
            start();
        }
    }

    private static Button button(String id, String text, Runnable action) {
        Button button = Buttons.of(text, action);
        button.setId(id);
        return button;
    }
}
