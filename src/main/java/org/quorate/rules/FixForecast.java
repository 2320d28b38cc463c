package org.quorate.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingId;
import org.quorate.finding.Fix;
import org.quorate.model.Design;
import org.quorate.simulate.safety.Price;

/// Tries the automatic fixes of a design, so that a check does not promise one that [Fixer] withholds.
public final class FixForecast {

    /// Limits objects times checks, so that the check of a large design stays quick.
    private static final int EFFORT = 1_500;
    /// Simulating the goals again costs about as much as this many checks.
    private static final int CHECKS_FOR_GOALS = 10;

    /// What `quorate fix` would do.
    private record Trial(int applied, Map<FindingId, List<Price>> unsafe) {
    }

    private FixForecast() {
    }

    static boolean applies(Design design, CheckResult result) {
        long fixes = result.findings().stream().filter(FixForecast::isAutomatic).count();
        long checks = fixes + (design.hasGoals() || !design.scenarios().isEmpty() ? CHECKS_FOR_GOALS : 0);
        return fixes > 0 && checks * design.topology().elements().size() <= EFFORT;
    }

    /// Turns each unsafe automatic fix into a choice, and adds its prices to the finding's reasons.
    ///
    /// @param facts with the cluster status, if there is one
    static CheckResult marked(Checker checker, Design design, Facts facts, CheckResult result) {
        Map<FindingId, List<Price>> unsafe = trial(checker, design, facts).unsafe();
        List<Finding> findings = new ArrayList<>();
        for (Finding finding : result.findings()) {
            List<Price> prices = unsafe.getOrDefault(finding.id(), List.of());
            findings.add(prices.isEmpty() || !isAutomatic(finding) ? finding : asChoice(finding, prices));
        }
        return new CheckResult(findings, result.muted(), result.unjudged());
    }

    /// Counts the automatic fixes by applying them, because one fix can settle or change another finding.
    public static int appliedFixes(Checker checker, Design design, Facts facts) {
        return trial(checker, design, facts).applied();
    }

    private static Trial trial(Checker checker, Design design, Facts facts) {
        return facts.keep(Trial.class, checker.resultKey(design), () -> {
            Fixer.Fixed fixed = new Fixer(checker).fix(DesignCheck.of(checker, design, facts), List.of());
            return new Trial(fixed.applied().size(), fixed.unsafe());
        });
    }

    private static boolean isAutomatic(Finding finding) {
        return !finding.fixes().isEmpty() && !finding.fixes().getFirst().choice();
    }

    private static Finding asChoice(Finding finding, List<Price> prices) {
        List<Fix> choices = finding.fixes().stream().map(fix -> new Fix(fix.label(), fix.edit(), true)).toList();
        List<String> because = new ArrayList<>(finding.because());
        because.add("The fix is unsafe: " + prices.getFirst().text());
        return new Finding(finding.rule(), finding.severity(), finding.message(), finding.subjects(), because, choices, finding.meant(),
                finding.each(), finding.caseId(), finding.target(), finding.traits(), finding.parts(), finding.counterexample());
    }
}
