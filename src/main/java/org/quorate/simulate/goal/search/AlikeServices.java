package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Pools the trials of the services that [Shortcuts] cannot tell apart. A result of one of them is possible for each.
final class AlikeServices {

    /// @param failure its colour as seen from the service
    private record Relation(List<String> preparation, long failure) {
    }

    private final Shortcuts shortcuts;
    private final Map<ServiceEffect, List<GoalTrial>> byEffect = new LinkedHashMap<>();
    private final Map<ServiceEffect, List<GoalTrial>> distinct = new ConcurrentHashMap<>();
    private Optional<Downtime> displacement = Optional.empty();

    AlikeServices(Shortcuts shortcuts) {
        this.shortcuts = shortcuts;
    }

    /// @param displaced see [MoveSearch#displacement]
    void add(List<GoalTrial> trials, Optional<Downtime> displaced) {
        trials.forEach(trial -> byEffect.computeIfAbsent(trial.effect(), _ -> new ArrayList<>()).add(trial));
        displacement = Stream.concat(displacement.stream(), displaced.stream()).reduce(Downtime::max);
    }

    Optional<Downtime> displacement() {
        return displacement;
    }

    boolean isInterrupted() {
        return !byEffect.isEmpty();
    }

    /// Returns the trials that miss a requirement: for each effect, one for each way in which the failure is related to its service.
    List<GoalTrial> misses(Requirement requirement) {
        List<GoalTrial> misses = new ArrayList<>();
        byEffect.forEach((effect, trials) -> {
            if (requirement.verdict(effect) == GoalVerdict.NOT_MET) {
                misses.addAll(distinct.computeIfAbsent(effect, _ -> Shortcuts.firstOfEach(trials, this::relation)));
            }
        });
        return misses;
    }

    private Relation relation(GoalTrial trial) {
        return new Relation(trial.preparation(), shortcuts.seenFrom(trial.service()).of(FailureScope.subject(trial.failure())));
    }

    /// Returns the slowest recovery that meets a requirement, the worst uncertain one, and one with each remark, each if it is worse
    /// than a service's own.
    List<GoalTrial> worstWithoutMiss(Requirement requirement, List<GoalTrial> own) {
        List<GoalTrial> all = new ArrayList<>(own);
        byEffect.values().forEach(trials -> all.add(trials.getFirst()));
        all.removeIf(trial -> trial.effect().isDown());
        List<GoalTrial> worst = new ArrayList<>();
        for (GoalVerdict verdict : List.of(GoalVerdict.MET, GoalVerdict.UNKNOWN)) {
            all.stream().filter(trial -> requirement.verdict(trial.effect()) == verdict).max(GoalTrial.BY_IMPACT).ifPresent(worst::add);
        }
        all.stream().filter(trial -> trial.effect().mayLoseData() && requirement.verdict(trial.effect()) != GoalVerdict.NOT_MET).findFirst()
                .ifPresent(worst::add);
        all.stream().filter(trial -> !trial.effect().comeback().manualSteps().isEmpty())
                .filter(trial -> requirement.verdict(trial.effect()) != GoalVerdict.NOT_MET).findFirst().ifPresent(worst::add);
        all.stream().filter(trial -> requirement.isDataUnverified(trial.effect()))
                .filter(trial -> requirement.verdict(trial.effect()) != GoalVerdict.NOT_MET).findFirst().ifPresent(worst::add);
        return worst.stream().distinct().filter(trial -> !own.contains(trial)).toList();
    }
}
