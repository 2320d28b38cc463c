package org.quorate.app.panel.status;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.layout.Region;
import org.quorate.app.document.Derived;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.GoalTask;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.finding.Mark;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.rules.CheckResult;
import org.quorate.simulate.sweep.Fenceability;

/// Keeps the entries of the status bar up to date. An outdated result keeps its words, but is soon dimmed and loses its mark.
public final class TodoList {

    private final DesignSession session;
    private final GoalTask goals;
    private final List<StepButton> buttons;
    private final StepRow row;

    public TodoList(DesignSession session, Derived<?, DesignSteps> steps, Derived<?, Fenceability> fencing, Derived<?, CheckResult> check,
            GoalTask goals, Consumer<Destination> open) {
        this.session = session;
        this.goals = goals;
        buttons = Stream.of(Step.values()).map(step -> new StepButton(step, open)).toList();
        row = new StepRow(buttons);
        follow(Step.QUORUM, steps, DesignSteps::quorum);
        Supplier<List<Finding>> found = () -> check.value().map(CheckResult::findings).orElse(List.of());
        check.listen(follow(Step.CABLES, steps, each -> each.beside(found.get()).cables()));
        check.listen(follow(Step.ADDRESSES, steps, each -> each.beside(found.get()).addresses()));
        follow(Step.FENCING, fencing, CheckedSteps::fencing);
        Runnable showFindings = follow(Step.FINDINGS, check, this::findings);
        goals.listen(() -> {
            showGoals();
            showFindings.run();
        });
        showGoals();
        session.listen((_, _) -> showApplicable());
        showApplicable();
    }

    private void showApplicable() {
        for (Step step : Step.values()) {
            button(step).setVisible(step.appliesTo(session.design()));
        }
        row.requestLayout();
    }

    Region node() {
        return row;
    }

    private StepButton button(Step step) {
        return buttons.get(List.of(Step.values()).indexOf(step));
    }

    /// Returns the action that shows the source again.
    private <T> Runnable follow(Step step, Derived<?, T> source, Function<T, StepState> state) {
        StepButton button = button(step);
        PendingMark pending = new PendingMark(source.freshness());
        pending.dim(button);
        pending.overdue().subscribe(isOverdue -> {
            if (isOverdue) {
                button.show(button.state().withoutMark());
            }
        });
        Runnable show = () -> {
            if (source.isStale()) {
                if (source.value().isEmpty()) {
                    button.show(StepButton.CHECKING);
                }
                return;
            }
            Optional<StepState> failed = source.failureText()
                    .map(failure -> StepState.of(Mark.OPEN, "could not be checked", button.state().destination(), failure));
            failed.or(() -> source.value().map(state)).ifPresent(button::show);
        };
        source.listen(show);
        show.run();
        return show;
    }

    private StepState findings(CheckResult result) {
        StepState state = CheckedSteps.findings(result, session.facts().software());
        boolean isEmpty = session.design().topology().elements().size() == 0;
        boolean isEarly = goals.isExpected() && goals.required().isEmpty();
        return (isEmpty && result.findings().isEmpty()) || (isEarly && state.mark() == Mark.DONE) ? state.withoutMark() : state;
    }

    private void showGoals() {
        button(Step.GOALS).show(goalState());
    }

    private StepState goalState() {
        Design design = session.design();
        if (!design.hasGoals() && design.scenarios().isEmpty()) {
            return CheckedSteps.noGoals(design.topology().all(Primitive.class).anyMatch(each -> !design.topology().isFenceDevice(each)));
        }
        if (!goals.isExpected() || (goals.isPending() && goals.required().isEmpty())) {
            return StepState.of(Mark.NONE, goals.isExpected() ? "checking" : "not checked", CheckedSteps.GOALS);
        }
        return goals.required().map(CheckedSteps::goals)
                .orElseGet(() -> StepState.of(Mark.OPEN, "could not be checked", CheckedSteps.GOALS, goals.failure().orElse("")));
    }
}
