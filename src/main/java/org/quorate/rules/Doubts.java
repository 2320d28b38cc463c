package org.quorate.rules;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.edit.AssumeNothingElse;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.text.Count;

/// The findings that put a prediction in doubt. A rule may know that an agent refuses to start or a device switches the wrong machine, and
/// the prediction may not. So every error and warning counts, unless its [Coverage] or its [GoalImpact] excludes it.
public final class Doubts {

    private Doubts() {
    }

    /// Those of a design, the worst first. What its files are silent about is taken as nothing, as predictions take it.
    ///
    /// @param standard the rules without a team's own
    /// @param facts    of the design
    public static List<Finding> of(Checker checker, Rules standard, Design design, Facts facts) {
        Set<String> rules = standard.checks().stream().filter(rule -> rule.coverage(facts).isDoubt(Severity.ERROR)).map(Rule::id)
                .collect(Collectors.toSet());
        Design whole = AssumeNothingElse.none(design);
        return among(checker.findings(whole, whole == design ? facts : Facts.of(whole.topology()), rules), standard, facts).stream()
                .sorted(checker.worstFirst()).toList();
    }

    /// Those among findings. A team's own rules say what the team wants, and not what a cluster does.
    public static List<Finding> among(List<Finding> findings, Rules standard, Facts facts) {
        return findings.stream().filter(finding -> standard.goalImpact(finding).isDoubt())
                .filter(finding -> standard.check(finding.rule()).filter(rule -> rule.coverage(facts).isDoubt(finding.severity()))
                        .isPresent()
                        && standard.page(finding.rule()).filter(page -> page.kind() == RulePage.Kind.CHECK).isPresent()).toList();
    }

    /// Keeps the doubts that can change one of the outcomes. Without outcomes, as for a sweep, it keeps all.
    public static List<Finding> about(List<Outcome> outcomes, List<Finding> doubts, Rules standard, Facts facts) {
        return outcomes.isEmpty() ? doubts : doubts.stream()
                .filter(doubt -> DoubtScope.of(facts, standard, doubt).anyMatch(scope -> outcomes.stream().anyMatch(scope::canChange)))
                .toList();
    }

    /// What stands before them, without a stop.
    public static String heading(int count) {
        return "This prediction may be wrong: it may not account for %s from the check".formatted(Count.of(count, "finding"));
    }
}
