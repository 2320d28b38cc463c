package org.quorate.app.panel.status;

import java.util.ArrayList;
import java.util.List;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.app.action.Command;
import org.quorate.app.widget.finding.Mark;
import org.quorate.finding.Severity;
import org.quorate.rules.CheckResult;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.sweep.Fenceability;
import org.quorate.text.Count;

/// Shortens the results on fencing, goals and findings to entries of the status bar.
final class CheckedSteps {

    static final Destination FINDINGS = new Destination.Panel("problems");
    static final Destination GOALS = new Destination.WorstGoal();

    /// characters; a longer list of nodes would be cut
    private static final int LONGEST_NAMES = 24;

    private CheckedSteps() {
    }

    static StepState fencing(Fenceability fencing) {
        Destination destination = fencing.needsSetup() ? new Destination.Run(Command.FENCE_ALL) : new Destination.Panel("fencing");
        String brief = fencing.condition().filter(condition -> fencing.unfenceable().isEmpty() || condition.length() <= LONGEST_NAMES)
                .map(condition -> fencing.count() + ", " + condition).orElseGet(fencing::headline);
        return new StepState(Mark.of(fencing), fencing.text(), brief, fencing.details(), destination);
    }

    static StepState noGoals(boolean hasResources) {
        return StepState.of(Mark.NONE, "none stated", hasResources ? new Destination.Run(Command.ADD_GOAL) : GOALS,
                "A goal states which failures a service must survive.");
    }

    static StepState goals(GoalMatrix matrix) {
        String headline = matrix.headline() + ".";
        GoalVerdict verdict = matrix.verdict().orElse(GoalVerdict.MET);
        int services = matrix.count(verdict);
        if (verdict == GoalVerdict.NOT_MET) {
            return StepState.of(Mark.FAILED, services == 0 ? "a scenario fails" : "missed by " + Count.of(services, "service"), GOALS,
                    headline).withBrief("missed");
        }
        if (verdict == GoalVerdict.UNKNOWN) {
            return matrix.isConditional() ? conditional(matrix) : StepState.of(Mark.OPEN, "unknown", GOALS, headline);
        }
        if (!matrix.emptyGoals().isEmpty() || matrix.verdict().isEmpty()) {
            return StepState.of(Mark.OPEN, "a goal covers no service", GOALS, headline).withBrief("no service");
        }
        return verdict == GoalVerdict.MET ? StepState.of(Mark.DONE, "met", GOALS, headline)
                : StepState.of(Mark.ACCEPTED, "met, apart from accepted risks", GOALS, headline).withBrief("risks accepted");
    }

    private static StepState conditional(GoalMatrix matrix) {
        List<AlikeConditions> groups = AlikeConditions.openIn(matrix.cells());
        List<String> conditions = Assumption.clauses(groups.stream().flatMap(alike -> alike.all().stream()).toList());
        String counted = "met under " + Count.of(conditions.size(), "condition");
        return new StepState(Mark.OPEN, conditions.size() == 1 ? "met if " + conditions.getFirst() : counted, counted,
                groups.stream().map(alike -> "Met if " + alike.clause() + ".").toList(), GOALS);
    }

    /// A skipped rule has not passed, so it prevents the tick.
    static StepState findings(CheckResult result, ClusterSoftware software) {
        List<String> all = new ArrayList<>();
        List<String> serious = new ArrayList<>();
        for (Severity severity : Severity.values()) {
            if (result.count(severity) > 0) {
                all.add(severity.counted(result.count(severity)));
                if (severity != Severity.INFO) {
                    serious.add(all.getLast());
                }
            }
        }
        List<String> todo = new ArrayList<>(serious);
        if (!result.unjudged().isEmpty()) {
            all.add(Count.of(result.unjudged().size(), "rule") + " skipped");
        }
        if (serious.isEmpty()) {
            todo.addAll(all.isEmpty() ? List.of("none") : all);
        }
        boolean isOpen = !serious.isEmpty() || !result.unjudged().isEmpty();
        Mark mark = result.count(Severity.ERROR) > 0 ? Mark.FAILED : isOpen ? Mark.OPEN : Mark.DONE;
        List<String> details = new ArrayList<>();
        if (!todo.containsAll(all)) {
            details.add("In all: " + String.join(", ", all) + ".");
        }
        details.add("Checked for Pacemaker %s and pcs %s.".formatted(software.pacemakerLabel(), software.pcs()));
        return new StepState(mark, String.join(", ", todo), serious.isEmpty() ? todo.getLast() : todo.getFirst(), details, FINDINGS);
    }
}
