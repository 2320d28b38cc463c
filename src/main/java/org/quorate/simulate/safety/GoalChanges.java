package org.quorate.simulate.safety;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.quorate.analysis.Facts;
import org.quorate.model.FailureKind;
import org.quorate.model.Resource;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.ScenarioVerdict;
import org.quorate.simulate.sweep.ServiceEffect;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Compares the verdicts of goals and saved scenarios before and after a change.
public final class GoalChanges {

    private static final int NAMED = 4;

    private enum Gravity {
        NONE, DEGRADED, DOWN, TWO_WRITERS;

        static Gravity of(GoalMiss miss) {
            return switch (miss.trial().effect().state()) {
                case SERVES -> DEGRADED;
                case TWO_WRITERS -> TWO_WRITERS;
                default -> DOWN;
            };
        }
    }

    private record Goal(String service, FailureKind kind, Requirement requirement) {

        static Goal of(GoalMiss miss) {
            return new Goal(miss.service().name(), miss.kind(), miss.requirement());
        }
    }

    private record GoalAfterFailure(Goal goal, String failure) {

        static GoalAfterFailure of(GoalMiss miss) {
            return new GoalAfterFailure(Goal.of(miss), miss.trial().failure().name());
        }
    }

    private GoalChanges() {
    }

    /// Finds the promised goals and met scenarios that no longer hold. A verdict that a finding puts in doubt is no promise, because
    /// a fault can make a failure look harmless.
    static List<Price> broken(CheckedDesign before, CheckedDesign after) {
        GoalMatrix earlier = before.goals();
        boolean meetsAny = earlier.cells().stream().anyMatch(GoalChanges::isPromised)
                || earlier.scenarios().stream().map(ScenarioVerdict::verdict).anyMatch(GoalChanges::isSatisfied);
        if (!meetsAny) {
            return List.of();
        }
        List<Price> prices = brokenGoals(earlier, after.goals(), after.facts());
        newConditions(earlier, after.goals(), after.facts(), GoalChanges::isSatisfied).ifPresent(prices::add);
        prices.addAll(worseScenarios(earlier, after.goals(), GoalChanges::isSatisfied));
        return prices;
    }

    /// The same for all simulated verdicts, including the missed goals that become graver.
    static List<Price> worsened(CheckedDesign before, CheckedDesign after) {
        GoalMatrix earlier = before.simulatedGoals();
        GoalMatrix later = after.simulatedGoals();
        List<Price> prices = brokenGoals(earlier, later, after.facts());
        if (prices.isEmpty()) {
            graverMisses(earlier, later).stream().findFirst().map(GoalChanges::missedByMore).ifPresent(prices::add);
        }
        newConditions(earlier, later, after.facts(), GoalChanges::isPromised).ifPresent(prices::add);
        prices.addAll(worseScenarios(earlier, later, _ -> true));
        return prices;
    }

    /// Finds a goal that is missed after another failure, or by more than before.
    static List<Price> widened(CheckedDesign before, CheckedDesign after) {
        Map<GoalAfterFailure, List<GoalMiss>> known = new HashMap<>();
        for (GoalMiss miss : open(before.simulatedGoals())) {
            known.computeIfAbsent(GoalAfterFailure.of(miss), _ -> new ArrayList<>()).add(miss);
        }
        for (GoalMiss miss : open(after.simulatedGoals())) {
            if (known.getOrDefault(GoalAfterFailure.of(miss), List.of()).stream().allMatch(earlier -> isWorse(miss, earlier))) {
                return List.of(missedByMore(miss));
            }
        }
        return List.of();
    }

    /// Returns the counterexamples that make a goal missed, or graver. A search can try to remove them with a further change.
    public static List<GoalMiss> graverMisses(GoalMatrix before, GoalMatrix after) {
        Map<Goal, Gravity> known = new HashMap<>();
        open(before).forEach(miss -> known.merge(Goal.of(miss), Gravity.of(miss), BinaryOperator.maxBy(Comparator.naturalOrder())));
        return open(after).stream().filter(miss -> Gravity.of(miss).compareTo(known.getOrDefault(Goal.of(miss), Gravity.NONE)) > 0)
                .toList();
    }

    /// Returns a sentence about a cell whose verdict a change makes unknown.
    public static String unknownVerdict(GoalCell cell) {
        return "The %s verdict for %s would then be unknown. %s"
                .formatted(cell.kind().word(), cell.service().name(), cell.gap().map(GoalGap::text).orElse("")).strip();
    }

    /// Returns a clause such as `only if qnetd is not in east, and if db starts within 90 s`.
    public static String onlyIf(List<Assumption> conditions) {
        List<String> clauses = Assumption.clauses(conditions);
        String named = String.join(", and if ", clauses.subList(0, Math.min(NAMED, clauses.size())));
        return "only if " + named + (clauses.size() > NAMED ? ", and under " + Count.of(clauses.size() - NAMED, "more condition") : "");
    }

    /// Whether a goal is met, possibly with accepted risks or on conditions.
    public static boolean isPromised(GoalCell cell) {
        return isSatisfied(cell) || cell.isConditional();
    }

    private static boolean isSatisfied(GoalCell cell) {
        return cell.verdict().filter(GoalChanges::isSatisfied).isPresent();
    }

    private static boolean isSatisfied(GoalVerdict verdict) {
        return verdict == GoalVerdict.MET || verdict == GoalVerdict.ACCEPTED;
    }

    private static List<Price> brokenGoals(GoalMatrix before, GoalMatrix after, Facts changed) {
        Map<String, List<String>> servicesByGoal = new LinkedHashMap<>();
        List<GoalCell> unknown = new ArrayList<>();
        for (GoalCell met : before.cells().stream().filter(GoalChanges::isPromised).toList()) {
            Optional<GoalCell> same = sameCell(met, after, changed);
            same.filter(cell -> cell.is(GoalVerdict.UNKNOWN) && !cell.isConditional()).ifPresent(unknown::add);
            if (same.filter(cell -> cell.is(GoalVerdict.NOT_MET)).isPresent()) {
                String goal = same.get().requirement().orElseThrow().text(met.kind());
                servicesByGoal.computeIfAbsent(goal, _ -> new ArrayList<>()).add(met.service().name());
            }
        }
        List<Price> prices = new ArrayList<>();
        servicesByGoal.forEach((goal, services) -> prices
                .add(new Price(Price.Kind.GOAL, "%s could no longer %s.".formatted(Names.listed(services, NAMED), goal))));
        unknown.stream().findFirst().ifPresent(cell -> prices.add(new Price(Price.Kind.GOAL, unknownVerdict(cell))));
        return prices;
    }

    /// Finds the open conditions that some cells did not have before.
    private static Optional<Price> newConditions(GoalMatrix before, GoalMatrix after, Facts changed, Predicate<GoalCell> counts) {
        Set<String> services = new LinkedHashSet<>();
        Set<String> kinds = new LinkedHashSet<>();
        List<Assumption> conditions = new ArrayList<>();
        for (GoalCell earlier : before.cells().stream().filter(counts).toList()) {
            List<Assumption> later =
                    sameCell(earlier, after, changed).filter(GoalCell::isConditional).map(GoalCell::conditions).orElse(List.of());
            for (Assumption condition : later) {
                if (condition.isOpen() && !hasCondition(earlier, condition)) {
                    services.add(earlier.service().name());
                    kinds.add(earlier.kind().word());
                    conditions.add(condition);
                }
            }
        }
        return conditions.isEmpty() ? Optional.empty()
                : Optional.of(new Price(Price.Kind.CONDITION, "%s would survive %s failures %s.".formatted(
                        Names.listed(List.copyOf(services), NAMED), Names.listed(List.copyOf(kinds)), onlyIf(conditions))));
    }

    private static boolean hasCondition(GoalCell cell, Assumption condition) {
        return cell.conditions().stream().anyMatch(each -> each.fact() == condition.fact() && each.part().equals(condition.part()));
    }

    /// The change may rename the service, or put it into a group or clone.
    private static Optional<GoalCell> sameCell(GoalCell cell, GoalMatrix after, Facts changed) {
        return changed.topology().find(cell.service().resource().id(), Resource.class).map(changed.resources()::outermost)
                .flatMap(service -> after.cell(service.name(), cell.kind()));
    }

    private static List<Price> worseScenarios(GoalMatrix before, GoalMatrix after, Predicate<GoalVerdict> counts) {
        Map<String, GoalVerdict> earlier = new HashMap<>();
        before.scenarios().forEach(each -> earlier.putIfAbsent(each.scenario().name(), each.verdict()));
        List<Price> prices = new ArrayList<>();
        for (ScenarioVerdict later : after.scenarios()) {
            GoalVerdict verdict = earlier.get(later.scenario().name());
            if (verdict != null && counts.test(verdict) && later.verdict().compareTo(verdict) < 0) {
                prices.add(new Price(Price.Kind.SCENARIO, "The scenario \"%s\" expects another result. Update it first if it is outdated."
                        .formatted(later.scenario().name())));
            }
        }
        return prices;
    }

    private static List<GoalMiss> open(GoalMatrix matrix) {
        return matrix.misses().stream().filter(GoalMiss::isOpen).toList();
    }

    private static boolean isWorse(GoalMiss miss, GoalMiss earlier) {
        if (Gravity.of(miss) == Gravity.DEGRADED && Gravity.of(earlier) == Gravity.DEGRADED) {
            return ServiceEffect.BY_IMPACT.compare(miss.trial().effect(), earlier.trial().effect()) > 0;
        }
        return Gravity.of(miss).compareTo(Gravity.of(earlier)) > 0;
    }

    private static Price missedByMore(GoalMiss miss) {
        return new Price(Price.Kind.GOAL,
                "The failure of %s would have a worse impact on %s.".formatted(miss.trial().failure().name(), miss.service().name()));
    }
}
