package org.quorate.simulate.safety;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.agents.OwnerConflicts;
import org.quorate.model.Scenario;
import org.quorate.simulate.comparison.CellChange;
import org.quorate.simulate.comparison.Harm;
import org.quorate.simulate.comparison.HarmChange;
import org.quorate.simulate.comparison.ResultComparison;
import org.quorate.simulate.comparison.ScenarioChange;
import org.quorate.simulate.comparison.TrialChange;
import org.quorate.simulate.comparison.TrialChange.Aspect;
import org.quorate.simulate.comparison.TrialComparison;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.safety.Price.Kind;
import org.quorate.text.Groups;
import org.quorate.text.Names;

/// Turns the results that a change makes worse into prices.
final class WorseResultPrices {

    private static final int NAMED = 4;

    private final CheckedDesign before;
    private final CheckedDesign after;
    private final ResultComparison results;

    WorseResultPrices(CheckedDesign before, CheckedDesign after) {
        this.before = before;
        this.after = after;
        results = new ResultComparison(before.facts(), after.facts());
    }

    /// Finds the promised goals and met scenarios that no longer hold. A verdict that a finding puts in doubt is no promise, because
    /// a fault can make a failure look harmless.
    List<Price> ofPromises() {
        GoalMatrix earlier = before.goals();
        boolean promisesAny = earlier.cells().stream().anyMatch(GoalCell::isPromised)
                || earlier.scenarios().stream().anyMatch(each -> each.verdict().isSatisfied());
        if (!promisesAny) {
            return List.of();
        }
        List<CellChange> cells = results.cells(earlier, after.goals());
        List<Price> prices = brokenGoals(cells);
        newConditions(cells).ifPresent(prices::add);
        for (ScenarioChange change : results.scenarios(earlier, after.goals())) {
            if (change.direction() < 0 && change.old().filter(old -> old.verdict().isSatisfied()).isPresent()) {
                prices.add(price(change.now().scenario()));
            }
        }
        return prices;
    }

    private Price price(Scenario scenario) {
        return results.endsBetter(scenario)
                ? new Price(Kind.OUTDATED_SCENARIO, "Update the scenario \"%s\", which expects the outage.".formatted(scenario.name()))
                : new Price(Kind.SCENARIO,
                        "The scenario \"%s\" expects another result. Update it first if it is outdated.".formatted(scenario.name()));
    }

    /// Finds a goal that is missed after another failure, or more gravely than before.
    List<Price> ofMissedGoals() {
        return results.cells(before.goals(), after.goals()).stream().flatMap(change -> change.addedMisses().stream()).limit(1)
                .map(miss -> new Price(Kind.GOAL,
                        "The failure of %s would have a worse impact on %s.".formatted(miss.trial().failure().name(),
                                miss.service().name())))
                .toList();
    }

    /// Names the required recovery that loses the most time, of those that take over a tenth longer.
    List<Price> ofSlowerRecovery() {
        TrialComparison trials = results.trials(before.goals());
        Optional<TrialChange> slowest = results.cells(before.goals(), after.goals()).stream()
                .filter(cells -> cells.now().requirement().isPresent())
                .flatMap(cells -> trials.worse(cells, List.of(Aspect.TIME)).stream())
                .filter(change -> change.before().isInterrupted() && change.increase() > Aspect.TIME.of(change.before()) / 10)
                .max(Comparator.comparingLong(TrialChange::increase));
        return slowest.stream().map(change -> new Price(Kind.SLOWER_RECOVERY, "%s needs %d s more to recover from the failure of %s."
                .formatted(change.now().service().name(), change.increase(), change.trial().failure().name()))).toList();
    }

    /// Names a single failure that ends worse, by the order of [Harm]: one with two writers if there is any.
    ///
    /// @param start the design before all steps of the plan. A failure that ends no worse than it did there has no price
    List<Price> ofSingleFailures(CheckedDesign start) {
        if (OwnerConflicts.of(after.facts()).count() > OwnerConflicts.of(before.facts()).count()) {
            return List.of(new Price(Kind.ERROR, "Conflicting resources could run on one node after a failover."));
        }
        List<Map.Entry<String, HarmChange>> worse = results.singles(_ -> true).entrySet().stream()
                .filter(single -> single.getValue().isWorse())
                .sorted(Comparator.comparing(single -> !single.getValue().added().twoWriters())).toList();
        ResultComparison sinceStart = new ResultComparison(start.facts(), after.facts());
        for (Map.Entry<String, HarmChange> single : worse) {
            String failure = single.getKey();
            if (sinceStart.singles(failure::equals).values().stream().anyMatch(HarmChange::isWorse)) {
                String text = "Another failure gets worse: if %s, %s.".formatted(results.after().phrase(failure, ""),
                        single.getValue().now().text());
                return List.of(new Price(Kind.WORSE_FAILURE, text, Optional.empty(), Optional.of(results.after().event(failure))));
            }
        }
        return List.of();
    }

    private static List<Price> brokenGoals(List<CellChange> cells) {
        List<CellChange> broken = cells.stream().filter(CellChange::breaksPromise).toList();
        List<CellChange> missed = broken.stream().filter(change -> change.now().is(GoalVerdict.NOT_MET)).toList();
        List<Price> prices = new ArrayList<>();
        for (List<CellChange> sameGoal : Groups.of(missed, WorseResultPrices::goal)) {
            prices.add(new Price(Kind.GOAL, "%s could no longer %s.".formatted(services(sameGoal), goal(sameGoal.getFirst()))));
        }
        broken.stream().map(CellChange::now).filter(cell -> cell.is(GoalVerdict.UNKNOWN)).findFirst()
                .ifPresent(cell -> prices.add(new Price(Kind.GOAL, "The %s verdict for %s would then be unknown. %s"
                        .formatted(cell.kind().word(), cell.service().name(), cell.gap().map(GoalGap::text).orElse("")).strip())));
        return prices;
    }

    private static String goal(CellChange change) {
        return change.now().requirement().orElseThrow().text(change.now().kind());
    }

    private static String services(List<CellChange> changes) {
        return Names.listed(changes.stream().map(change -> change.old().orElseThrow().service().name()).distinct().toList(), NAMED);
    }

    private static Optional<Price> newConditions(List<CellChange> cells) {
        List<CellChange> weakened = cells.stream()
                .filter(change -> change.old().flatMap(GoalCell::verdict).filter(GoalVerdict::isSatisfied).isPresent())
                .filter(change -> !change.addedConditions().isEmpty()).toList();
        if (weakened.isEmpty()) {
            return Optional.empty();
        }
        List<String> kinds = weakened.stream().map(change -> change.now().kind().word()).distinct().toList();
        List<Assumption> conditions = weakened.stream().flatMap(change -> change.addedConditions().stream()).toList();
        return Optional.of(new Price(Kind.CONDITION,
                "%s would survive %s failures %s.".formatted(services(weakened), Names.listed(kinds), Assumption.onlyIf(conditions))));
    }
}
