package org.quorate.diff;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.work.Lazy;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.CheckResult;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.GoalScope;
import org.quorate.rules.GoalSummary;
import org.quorate.rules.SurvivalCaveat;
import org.quorate.simulate.comparison.ResultComparison;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.search.Premises;
import org.quorate.simulate.quorum.VoteRules;
import org.quorate.simulate.sweep.FailureList;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.text.Count;

/// Compares the matrices of two designs: their verdicts, and their results with or without goals. Each search runs on demand.
/// Their outlines decide what has changed. The conditions are identified only for a text that names them.
final class GoalComparison {

    private final DesignCheck old;
    private final DesignCheck now;
    private final ResultComparison results;
    private final Lazy<GoalMatrix> before;
    private final Lazy<GoalMatrix> earlierResults;
    private final Lazy<List<String>> errors;
    private final Lazy<VariantSummary> variants;
    /// Whether both clusters start, and differ in more than their goals and settings.
    private final boolean comparesResults;

    GoalComparison(DesignCheck old, DesignCheck now) {
        this.old = old;
        this.now = now;
        results = new ResultComparison(old.facts(), now.facts());
        before = new Lazy<>(() -> hasVerdicts(old.design()) ? old.verdicts().outline(List.of()) : old.goals());
        earlierResults = new Lazy<>(() -> old.verdicts()
                .outlineOfResults(WorseResults.kindsInQuestion(SingleFailures.of(old.facts().withoutStatus()), after())));
        errors = new Lazy<>(() -> now.assess(hasVerdicts() ? GoalScope.OUTLINE : GoalScope.NONE).result().errors());
        variants = new Lazy<>(this::summarise);
        comparesResults = !old.design().topology().equals(now.design().topology())
                && Stream.of(old, now).allMatch(each -> VoteRules.of(each.facts()).refusal().isEmpty());
    }

    private GoalMatrix after() {
        return now.goals(GoalScope.OUTLINE);
    }

    private boolean hasVerdicts() {
        return hasVerdicts(now.design());
    }

    private static boolean hasVerdicts(Design design) {
        return design.hasGoals() || !design.scenarios().isEmpty();
    }

    List<Consequence> verdicts() {
        boolean differ = hasVerdicts() && !changes(results, before.get(), after()).isEmpty();
        return differ ? changes(results, old.goals(), now.goals(GoalScope.ALL)) : List.of();
    }

    /// The same for a design that lacks some of the changes.
    List<Consequence> verdicts(Design design, Facts facts) {
        return changes(new ResultComparison(old.facts(), facts), old.goals(), now.after(design, facts).goals());
    }

    private List<Consequence> changes(ResultComparison compared, GoalMatrix former, GoalMatrix later) {
        return new GoalChanges(compared, former, later,
                (rule, usual) -> now.checker().effectiveSeverity(rule, usual, now.design().settings()))
                .consequences();
    }

    /// @param reported the consequences that are not repeated
    WorseResults results(List<Consequence> reported) {
        return comparesResults ? new WorseResults(results, earlierResults.get(), after(), reported)
                : new WorseResults(results, GoalMatrix.EMPTY, GoalMatrix.EMPTY, reported);
    }

    /// Returns the services for which a search ended early, so that a worse result can be missing.
    List<String> cutShort() {
        return Stream.<Supplier<GoalMatrix>>of(this::after, earlierResults).filter(_ -> comparesResults).flatMap(matrix -> matrix.get()
                .cells().stream())
                .filter(GoalCell::isCutShort).map(cell -> cell.service().name()).distinct().toList();
    }

    /// Returns why the better result of a single failure would not meet a goal.
    Optional<SurvivalCaveat> caveat(Consequence consequence) {
        if (!consequence.isGain() || !consequence.key().startsWith(Consequence.OF_SINGLE)) {
            return Optional.empty();
        }
        Event event = results.after().event(consequence.key().substring(Consequence.OF_SINGLE.length()));
        List<Part> failed = FailureList.parts(List.of(event));
        return SurvivalCaveat.of(now, after(), failure -> failure.restart().isEmpty() && failure.parts().equals(failed));
    }

    Optional<String> headline() {
        return !hasVerdicts() ? Optional.empty() : GoalSummary.headline(after())
                .map(text -> text + GoalSummary.headline(before.get()).filter(old -> !old.equals(text)).map(" Before: "::concat).orElse(
                        ""));
    }

    List<AlikeConditions> conditions() {
        return hasVerdicts() && after().isConditional() ? AlikeConditions.openIn(now.goals().cells()) : List.of();
    }

    List<String> premises() {
        return hasVerdicts() ? new Premises(now.facts()).of(after()) : List.of();
    }

    /// Returns the errors of the later design, including its missed goals.
    List<String> errors() {
        return errors.get();
    }

    List<String> summary() {
        return hasVerdicts() ? now.assess(GoalScope.ALL).goalSummary() : List.of();
    }

    VariantSummary variants() {
        return variants.get();
    }

    private VariantSummary summarise() {
        GoalMatrix allBefore = old.goals(GoalScope.ALL);
        GoalMatrix allAfter = now.goals(GoalScope.ALL);
        return new VariantSummary(new GoalRows(results, allBefore, allAfter).rows(), FailureRows.of(old, now),
                new EquipmentRows(old.facts(), now.facts()).rows(),
                new SummaryRow("Findings", "", counted(old.ofRules(), now.ofRules()), counted(now.ofRules(), old.ofRules())));
    }

    private static SummaryRow.Cell counted(CheckResult checked, CheckResult other) {
        List<String> counts = Stream.of(Severity.ERROR, Severity.WARNING)
                .map(severity -> severity.counted(checked.findings().stream().filter(each -> each.severity() == severity).count()))
                .toList();
        List<String> skippedThere = other.unjudged().stream().map(CheckResult.Unjudged::rule).toList();
        long skipped = checked.unjudged().stream().filter(each -> !skippedThere.contains(each.rule())).count();
        return SummaryRow.Cell.plain(String.join(", ", counts), skipped == 0 ? "" : Count.of(skipped, "more rule") + " skipped");
    }
}
