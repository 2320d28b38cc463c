package org.quorate.app.status;

import java.util.Optional;
import org.quorate.app.document.GoalTask;
import org.quorate.app.finding.Verdicts;
import org.quorate.simulate.goal.GoalVerdict;

/// Provides the verdict of the goals for the status bar.
public final class GoalStatus {

    private final GoalTask task;
    private final Optional<Runnable> openView;

    public GoalStatus(GoalTask task, Runnable openView) {
        this.task = task;
        this.openView = Optional.of(openView);
    }

    void listen(Runnable listener) {
        task.listen(listener);
    }

    /// Returns whether no goal is missed, unknown or still being checked.
    boolean isClear() {
        return !task.isExpected() || task.required().map(matrix -> matrix.verdict().orElse(GoalVerdict.MET))
                .filter(verdict -> verdict == GoalVerdict.MET || verdict == GoalVerdict.ACCEPTED).isPresent();
    }

    /// Returns nothing for a design without goals.
    Optional<StatusItems.Line> line() {
        if (!task.isExpected()) {
            return Optional.empty();
        }
        if (task.isPending()) {
            return Optional.of(new StatusItems.Line("Checking goals", "mdi2t-timer-sand", "unknown-icon", openView));
        }
        return task.required().map(matrix -> matrix.verdict().map(verdict -> line(matrix.headline(), verdict)))
                .orElse(Optional.of(line("The goals could not be checked", GoalVerdict.UNKNOWN)));
    }

    private StatusItems.Line line(String text, GoalVerdict verdict) {
        return new StatusItems.Line(text, Verdicts.code(verdict), Verdicts.style(verdict), openView);
    }
}
