package org.quorate.diff;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Lazy;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.GoalSummary;
import org.quorate.simulate.comparison.ResultComparison;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.quorum.VoteRules;
import org.quorate.simulate.sweep.SingleFailures;

/// Compares the matrices of two designs: their verdicts, and their results with or without goals. Each search runs on demand.
/// Their outlines decide what has changed. The conditions are identified only for a text that names them.
final class GoalComparison {

    private final Checker checker;
    private final Alignment designs;
    private final Facts earlier;
    private final Verdicts now;
    private final ResultComparison results;
    private final Lazy<GoalMatrix> before;
    private final Lazy<GoalMatrix> after;
    private final Lazy<GoalMatrix> explainedBefore;
    private final Lazy<GoalMatrix> explainedAfter;
    private final Lazy<GoalMatrix> earlierResults;
    private final Lazy<CheckResult> findings;
    private final Lazy<VariantSummary> variants;
    /// Whether both clusters start, and differ in more than their goals and settings.
    private final boolean comparesResults;

    GoalComparison(Checker checker, Alignment designs, Verdicts old, Verdicts now) {
        this.checker = checker;
        this.designs = designs;
        this.now = now;
        earlier = old.facts();
        results = new ResultComparison(earlier, now.facts());
        explainedBefore = new Lazy<>(() -> checker.goals(designs.before(), old.facts(), old.checked()));
        explainedAfter = new Lazy<>(() -> checker.allGoals(designs.after(), now.facts(), now.checked()));
        before = new Lazy<>(() -> hasVerdicts(designs.before()) ? checker.outline(designs.before(), old.facts(), old.checked(), List.of())
                : explainedBefore.get());
        after = new Lazy<>(() -> checker.outline(designs.after(), now.facts(), now.checked(), FailureKind.SINGLE));
        earlierResults = new Lazy<>(() -> checker.outlineOfResults(designs.before(), old.facts(),
                WorseResults.kindsInQuestion(SingleFailures.of(old.facts().withoutStatus()), after.get())));
        CheckResult none = new CheckResult(List.of(), List.of(), List.of());
        findings = new Lazy<>(() -> hasVerdicts() ? ofGoals(after.get()) : none);
        variants = new Lazy<>(() -> summarise(old));
        comparesResults = !designs.before().topology().equals(designs.after().topology())
                && Stream.of(old, now).allMatch(each -> VoteRules.of(each.facts()).refusal().isEmpty());
    }

    /// The other findings decide whether a miss is an error or a warning below one of them. They are reported elsewhere.
    private CheckResult ofGoals(GoalMatrix matrix) {
        CheckResult others = now.checked();
        CheckResult all = checker.withGoals(others, designs.after(), now.facts(), matrix);
        return new CheckResult(without(all.findings(), others.findings()), without(all.muted(), others.muted()),
                without(all.unjudged(), others.unjudged()));
    }

    private static <T> List<T> without(List<T> all, List<T> others) {
        return all.stream().filter(each -> !others.contains(each)).toList();
    }

    private boolean hasVerdicts() {
        return hasVerdicts(designs.after());
    }

    private static boolean hasVerdicts(Design design) {
        return design.hasGoals() || !design.scenarios().isEmpty();
    }

    List<Consequence> verdicts() {
        boolean differ = hasVerdicts() && !changes(results, before.get(), after.get()).isEmpty();
        return differ ? changes(results, explainedBefore.get(), explainedAfter.get()) : List.of();
    }

    /// The same for a design that lacks some of the changes.
    List<Consequence> verdicts(Design design, Facts facts) {
        return changes(new ResultComparison(earlier, facts), explainedBefore.get(), checker.goals(design, facts));
    }

    private List<Consequence> changes(ResultComparison compared, GoalMatrix former, GoalMatrix later) {
        return new GoalChanges(compared, former, later,
                (rule, usual) -> checker.effectiveSeverity(rule, usual, designs.after().settings()))
                .consequences();
    }

    /// @param reported the consequences that are not repeated
    WorseResults results(List<Consequence> reported) {
        return comparesResults ? new WorseResults(results, earlierResults.get(), after.get(), reported)
                : new WorseResults(results, GoalMatrix.EMPTY, GoalMatrix.EMPTY, reported);
    }

    /// Returns the services for which a search ended early, so that a worse result can be missing.
    List<String> cutShort() {
        return Stream.of(after, earlierResults).filter(_ -> comparesResults).flatMap(matrix -> matrix.get().cells().stream())
                .filter(GoalCell::isCutShort).map(cell -> cell.service().name()).distinct().toList();
    }

    Optional<String> headline() {
        return !hasVerdicts() ? Optional.empty() : GoalSummary.headline(after.get())
                .map(text -> text + GoalSummary.headline(before.get()).filter(old -> !old.equals(text)).map(" Before: "::concat).orElse(
                        ""));
    }

    List<String> errors() {
        return findings.get().errors();
    }

    List<String> summary() {
        return hasVerdicts() ? GoalSummary.lines(explainedAfter.get(), ofGoals(explainedAfter.get())) : List.of();
    }

    VariantSummary variants() {
        return variants.get();
    }

    private VariantSummary summarise(Verdicts old) {
        GoalMatrix allBefore = checker.allGoals(designs.before(), old.facts(), old.checked());
        GoalMatrix allAfter = explainedAfter.get();
        return new VariantSummary(new GoalRows(results, allBefore, allAfter).rows(), FailureRows.of(allBefore, allAfter),
                new EquipmentRows(old.facts(), now.facts()).rows(),
                new SummaryRow("Findings", "", counted(old.checked()), counted(now.checked())));
    }

    private static SummaryRow.Cell counted(CheckResult checked) {
        List<String> counts = Stream.of(Severity.ERROR, Severity.WARNING)
                .map(severity -> severity.counted(checked.findings().stream().filter(each -> each.severity() == severity).count()))
                .toList();
        return SummaryRow.Cell.plain(String.join(", ", counts), "");
    }
}
