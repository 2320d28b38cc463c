package org.quorate.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.Element;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.sweep.SweepResult.Failure;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.text.Count;
import org.quorate.text.Groups;
import org.quorate.text.Ranges;

/// Rearranges the goal matrix by failure, and assigns each failure to one table of the report.
final class FailureResults {

    /// The tables. A failure is in the first one that applies.
    enum Category {
        MISSED,
        /// it stops a service that has no entry in `goals`
        UNDECIDED,
        ACCEPTED,
        /// it stops only services whose goals leave it out
        NOT_REQUIRED,
        TOLERATED
    }

    private final Review review;
    private final Map<GoalFailure.Key, FailureResult> results = new LinkedHashMap<>();
    private final Map<GoalFailure.Key, List<GoalMiss>> misses;
    private final Map<List<Part>, Failure> swept = new LinkedHashMap<>();
    private final Set<String> withGoals;

    FailureResults(Review review) {
        this.review = review;
        GoalMatrix matrix = review.goals();
        misses = matrix.misses().stream().collect(Collectors.groupingBy(miss -> miss.trial().failure().key()));
        withGoals = matrix.cells().stream().filter(cell -> cell.requirement().filter(Requirement::isGoal).isPresent())
                .map(cell -> cell.service().name()).collect(Collectors.toSet());
        review.failures().failures().stream().filter(failure -> !failure.isCrash())
                .forEach(failure -> swept.put(failure.failed(), failure));
        if (!matrix.columns().isEmpty()) {
            addMatrix(matrix);
            addUnlisted();
        }
    }

    private void addMatrix(GoalMatrix matrix) {
        Set<GoalFailure> inquorate =
                matrix.columns().stream().flatMap(column -> column.withoutQuorum().stream()).collect(Collectors.toSet());
        matrix.columns().forEach(column -> column.failures().forEach(failure -> add(failure, List.of(), inquorate.contains(failure))));
        List<GoalTrial> trials = Stream.concat(matrix.cells().stream().flatMap(cell -> cell.trials().stream()),
                matrix.misses().stream().map(GoalMiss::trial)).toList();
        for (List<GoalTrial> own : Groups.of(trials, trial -> trial.failure().key())) {
            GoalFailure failure = own.getFirst().failure();
            // A service that never runs is a failure only if a goal requires it.
            if (!failure.events().isEmpty() || misses.containsKey(failure.key())) {
                add(failure, own, inquorate.contains(failure));
            }
        }
    }

    /// Adds the parts that no goal can name, such as BMCs and fence devices.
    private void addUnlisted() {
        WhatIf whatIf = review.fresh();
        swept.forEach((parts, result) -> {
            if (!results.containsKey(new GoalFailure.Key(parts, Optional.empty())) && !isManaged(parts.getFirst())) {
                Event event = new Event.Fail(parts.getFirst());
                GoalFailure failure = new GoalFailure(List.of(event), List.of(whatIf.words().of(event)), whatIf.words().phrase(event));
                List<GoalTrial> trials = new ArrayList<>();
                if (!result.isHarmless()) {
                    new TreeMap<>(result.effects())
                            .forEach((service, effect) -> trials.add(new GoalTrial(service, List.of(), "", failure, effect)));
                }
                add(failure, trials, !result.quorate());
            }
        });
    }

    /// A sweep destroys a managed VM. In the matrix it crashes, and can restart.
    private boolean isManaged(Part part) {
        Element element = review.design().topology().find(part.element()).orElse(null);
        return part.aspect() == Part.Aspect.WHOLE
                && (element instanceof VirtualMachine
                        || (element instanceof Primitive resource && !review.facts().isFenceDevice(resource)));
    }

    private void add(GoalFailure failure, List<GoalTrial> trials, boolean losesQuorum) {
        List<GoalTrial> worst = Groups.of(trials.stream().sorted(GoalTrial.BY_IMPACT.reversed()).toList(), GoalTrial::service).stream()
                .map(List::getFirst).toList();
        List<String> onCluster = new ArrayList<>();
        Failure atStart = swept.get(failure.parts());
        if (losesQuorum) {
            onCluster.add("the cluster has no quorum");
        } else if (atStart != null && failure.events().getFirst() instanceof Event.Fail) {
            if (!atStart.unfenceable().isEmpty()) {
                onCluster.add(Ranges.of(atStart.unfenceable()) + " cannot be fenced");
            } else if (!atStart.down().isEmpty() && worst.stream().noneMatch(trial -> trial.effect().isDown())) {
                onCluster.add(Ranges.of(atStart.down()) + Count.form(atStart.down().size(), " stays stopped", " stay stopped"));
            }
        }
        results.put(failure.key(), new FailureResult(failure, worst, onCluster));
    }

    List<FailureResult> all() {
        return List.copyOf(results.values());
    }

    /// Returns the worst first.
    List<FailureResult> in(Category category) {
        return results.values().stream().filter(each -> category(each) == category).sorted(FailureResult.BY_IMPACT.reversed()).toList();
    }

    FailureResult of(GoalFailure failure) {
        return Objects.requireNonNull(results.get(failure.key()));
    }

    List<GoalMiss> misses(FailureResult result) {
        return misses.getOrDefault(result.failure().key(), List.of());
    }

    /// Keeps the outages and missed goals that are not accepted.
    FailureResult open(FailureResult result) {
        Map<String, Boolean> isOpen =
                misses(result).stream().collect(Collectors.toMap(miss -> miss.service().name(), GoalMiss::isOpen, Boolean::logicalOr));
        return result.only(trial -> isOpen.getOrDefault(trial.service(), trial.effect().isDown()));
    }

    Category category(FailureResult result) {
        if (misses(result).stream().anyMatch(GoalMiss::isOpen)) {
            return Category.MISSED;
        }
        if (!withGoals.containsAll(open(result).down())) {
            return Category.UNDECIDED;
        }
        if (!misses(result).isEmpty()) {
            return Category.ACCEPTED;
        }
        if (result.isTolerated()) {
            return Category.TOLERATED;
        }
        return withGoals.isEmpty() ? Category.UNDECIDED : Category.NOT_REQUIRED;
    }
}
