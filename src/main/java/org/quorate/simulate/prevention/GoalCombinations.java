package org.quorate.simulate.prevention;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.LongWork;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.cause.ReplayedMiss;
import org.quorate.simulate.safety.ChangeGuard;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;

/// Combines countermeasures, the cheapest first, until a goal is met.
///
/// Each fix must remove the first open counterexample, so only the countermeasures against that one are tried. A replay screens them.
/// When no known counterexample remains, the full search of goals either confirms the design or supplies new counterexamples.
final class GoalCombinations {

    private static final int MOST_CHANGES = 3;
    private static final int MOST_TRIALS = 300;
    /// Most fixes of findings are unrelated to the goal, so they must not use up the trials of the other countermeasures.
    private static final int MOST_FIX_TRIALS = 64;
    private static final int MOST_CONFIRMATIONS = 20;

    /// @param later the counterexamples after the one that the candidate is for
    private record Step(ChangedDesign from, ReplayedMiss miss, List<GoalMiss> later, Countermeasure measure, Candidate candidate,
            int number) {}

    private final ChangedDesign start;
    private final List<Countermeasure> measures;
    private final GoalTarget target;
    private final CheckedDesign unchanged;
    private final ManualChanges manual;
    private final FirstSteps firstSteps = new FirstSteps();
    private final Queue<Step> queue = new PriorityQueue<>(Comparator
            .comparing((Step step) -> step.from().costWith(step.candidate()), ChangedDesign.Cost.ORDER).thenComparingInt(Step::number));
    private final Set<Set<String>> tried = new HashSet<>();
    /// Counterexamples from failed confirmations. They reject similar designs without another full search.
    private final List<GoalMiss> learned = new ArrayList<>();
    private Optional<String> closest = Optional.empty();
    private int steps;
    private int trials;
    private int fixTrials;
    private int confirmations;

    GoalCombinations(ChangedDesign start, List<Countermeasure> measures, GoalTarget target, CheckedDesign unchanged) {
        this.start = start;
        this.measures = measures;
        this.target = target;
        this.unchanged = unchanged;
        manual = new ManualChanges(start.whatIf());
    }

    GoalAdvice search() {
        extend(start, target.misses());
        while (!queue.isEmpty() && trials < MOST_TRIALS && confirmations < MOST_CONFIRMATIONS) {
            Optional<GoalAdvice> found = take(queue.remove());
            if (found.isPresent()) {
                return found.get();
            }
        }
        List<String> details = new ArrayList<>(manual.describe(target.misses()));
        closest.ifPresent(details::add);
        if (!queue.isEmpty()) {
            details.add("The search stopped after %d simulated changes.".formatted(trials + fixTrials));
        }
        return new GoalAdvice.NotFound(List.copyOf(details), firstSteps.best(unchanged, target));
    }

    /// Queues the candidates against the first counterexample that still holds, and returns whether there is one.
    private boolean extend(ChangedDesign design, List<GoalMiss> misses) {
        for (int i = 0; i < misses.size(); i++) {
            Optional<ReplayedMiss> open = replay(design, misses.get(i));
            if (open.isPresent()) {
                enqueue(design, open.get(), misses.subList(i + 1, misses.size()));
                return true;
            }
        }
        return false;
    }

    private void enqueue(ChangedDesign design, ReplayedMiss miss, List<GoalMiss> later) {
        if (!design.hasRelocated()) {
            manual.add(miss, design.design());
            firstSteps.add(design, miss);
        }
        if (design.changes().size() < MOST_CHANGES) {
            Trouble trouble = design.trouble(miss);
            for (Countermeasure measure : measures) {
                measure.against(trouble, miss.cause())
                        .forEach(candidate -> queue.add(new Step(design, miss, later, measure, candidate, steps++)));
            }
        }
    }

    private static Optional<ReplayedMiss> replay(ChangedDesign design, GoalMiss miss) {
        LongWork.checkpoint();
        return ReplayedMiss.in(design.whatIf(), miss);
    }

    private Optional<GoalAdvice> take(Step step) {
        Set<String> labels = Stream.concat(step.from().candidates(), Stream.of(step.candidate())).map(each -> each.edit().label())
                .collect(Collectors.toSet());
        boolean isFix = step.measure() instanceof FixFinding;
        if (tried.contains(labels) || (isFix && fixTrials >= MOST_FIX_TRIALS)) {
            return Optional.empty();
        }
        if (isFix) {
            fixTrials++;
        } else {
            trials++;
        }
        return step.from().with(step.measure(), step.candidate()).flatMap(changed -> {
            Optional<ReplayedMiss> left = replay(changed, step.miss().miss());
            if (!step.measure().enablesOthers() && left.filter(miss -> !miss.isProgressFrom(step.miss())).isPresent()) {
                return Optional.empty();
            }
            tried.add(labels);
            firstSteps.rate(step.candidate(), step.miss(), left);
            left.ifPresent(miss -> enqueue(changed, miss, step.later()));
            return left.isPresent() ? Optional.empty() : finish(changed, step);
        });
    }

    /// Continues with a design in which the step has removed its counterexample.
    private Optional<GoalAdvice> finish(ChangedDesign changed, Step step) {
        ChangedDesign design = changed;
        List<GoalMiss> open = new ArrayList<>();
        for (GoalMiss later : step.later()) {
            Optional<ReplayedMiss> miss = replay(design, later);
            Optional<ChangedDesign> repeated = miss.isEmpty() ? Optional.of(design) : repeat(design, step, miss.get());
            if (repeated.isEmpty()) {
                open.add(later);
            }
            design = repeated.orElse(design);
        }
        return extend(design, open) || extend(design, List.copyOf(learned)) ? Optional.empty() : confirm(design);
    }

    /// Applies the countermeasure of a step to another object with the same weakness, such as the next host with one power supply.
    private Optional<ChangedDesign> repeat(ChangedDesign design, Step step, ReplayedMiss miss) {
        if (!step.measure().isRepeatable() || miss.cause().root().kind() != step.miss().cause().root().kind() || trials >= MOST_TRIALS) {
            return Optional.empty();
        }
        trials++;
        return step.measure().against(design.trouble(miss), miss.cause()).stream()
                .filter(each -> each.effort() == step.candidate().effort())
                .flatMap(each -> design.repeating(each).stream()).filter(next -> replay(next, miss.miss()).isEmpty()).findFirst();
    }

    private Optional<GoalAdvice> confirm(ChangedDesign changed) {
        confirmations++;
        CheckedDesign checked = unchanged.after(changed.design(), changed.facts());
        GoalMatrix after = checked.simulatedGoals();
        List<GoalMiss> misses = target.missesIn(after);
        if (!misses.isEmpty()) {
            learned.add(misses.getFirst());
            extend(changed, misses);
            return Optional.empty();
        }
        ChangeGuard guard = ChangeGuard.ofGoalFix(unchanged, checked);
        Optional<String> objection = objection(after, guard);
        if (objection.isPresent()) {
            closest = closest.or(() -> Optional.of("Closest attempt: %s. %s".formatted(changed.edit().label(), objection.get())));
            return Optional.empty();
        }
        Optional<GoalAdvice> faster = target.tightestRecovery(after).filter(Recovery::isThin).flatMap(thin -> withSpareTime(changed, thin));
        return faster.or(() -> Optional.of(changed.advice(start.design(), target.result(after, changed.facts()), guard.prices())));
    }

    private Optional<String> objection(GoalMatrix after, ChangeGuard guard) {
        return target.objection(after).or(() -> guard.objection().map(Price::text));
    }

    /// Adds a free setting to a confirmed fix, if that leaves more time.
    private Optional<GoalAdvice> withSpareTime(ChangedDesign fixed, Recovery thin) {
        List<ChangedDesign> variants = new ArrayList<>();
        replay(fixed, thin.asMiss()).map(fixed::trouble).ifPresent(trouble -> {
            for (Countermeasure measure : measures.stream().filter(Countermeasure::savesTimeForFree).toList()) {
                measure.against(trouble).forEach(candidate -> fixed.with(measure, candidate).ifPresent(variants::add));
            }
        });
        for (ChangedDesign variant : variants) {
            CheckedDesign checked = unchanged.after(variant.design(), variant.facts());
            GoalMatrix after = checked.simulatedGoals();
            ChangeGuard guard = ChangeGuard.ofGoalFix(unchanged, checked);
            boolean isFaster = target.tightestRecovery(after).filter(each -> each.secondsLeft() > thin.secondsLeft()).isPresent();
            if (isFaster && target.missesIn(after).isEmpty() && objection(after, guard).isEmpty()) {
                return Optional.of(variant.advice(start.design(), target.result(after, variant.facts()), guard.prices()));
            }
        }
        return Optional.empty();
    }
}
