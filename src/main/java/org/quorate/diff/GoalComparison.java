package org.quorate.diff;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.export.change.ObjectChange;
import org.quorate.model.Design;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.GoalSummary;
import org.quorate.simulate.goal.GoalMatrix;

/// Checks the goals of two designs, and of the designs between them that lack some of the changes.
final class GoalComparison {

    private final Checker checker;
    private final Alignment designs;
    private final GoalMatrix before;
    private final GoalMatrix after;
    private final CheckResult findings;

    GoalComparison(Checker checker, Alignment designs, Facts old, Facts now) {
        this.checker = checker;
        this.designs = designs;
        before = checker.goals(designs.before(), old);
        after = checker.goals(designs.after(), now);
        findings = checker.withGoals(new CheckResult(List.of(), List.of(), List.of()), designs.after(), now, after);
    }

    static GoalComparison of(Checker checker, Alignment designs) {
        Facts now = facts(designs.after());
        boolean isSame = designs.before().topology().equals(designs.after().topology());
        return new GoalComparison(checker, designs, isSame ? now : facts(designs.before()), now);
    }

    private static Facts facts(Design design) {
        return Facts.withoutFixes(design.topology(), Optional.empty());
    }

    List<Consequence> consequences() {
        return changesTo(after);
    }

    /// Returns the consequences that remain if some changes are undone.
    List<Consequence> without(List<ObjectChange> undone) {
        Design design = designs.without(undone);
        return changesTo(checker.goals(design, facts(design)));
    }

    private List<Consequence> changesTo(GoalMatrix later) {
        return new GoalChanges(before, later, (rule, usual) -> checker.effectiveSeverity(rule, usual, designs.after().settings()))
                .consequences();
    }

    Optional<String> headline() {
        return GoalSummary.headline(after)
                .map(now -> now + GoalSummary.headline(before).filter(old -> !old.equals(now)).map(" Before: "::concat).orElse(""));
    }

    List<String> errors() {
        return findings.errors();
    }

    List<String> summary() {
        return GoalSummary.lines(after, findings);
    }
}
