package org.quorate.simulate.comparison;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.FailureKind;
import org.quorate.model.Resource;
import org.quorate.simulate.comparison.TrialChange.Aspect;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.ServiceEffects;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Compares each failure in a cell with the same failure in the earlier design. For one thread.
///
/// A cell lacks the failures that do not affect its service, and those for which a large search has tried an alike one. Only a
/// repetition of the trial tells them apart.
public final class TrialComparison {

    private record Place(String resource, String node, boolean isPromoted) {
    }

    /// The places of each service after a preparation.
    private record Placements(Map<String, Set<Place>> before, Map<String, Set<Place>> after) {
    }

    private final Facts earlier;
    private final Facts later;
    private final ResultComparison results;
    /// The kinds of which the earlier design has a failure.
    private final Set<FailureKind> simulated;
    private final Map<List<String>, Optional<Placements>> placements = new HashMap<>();
    private final Map<List<List<String>>, Optional<Map<String, ServiceEffect>>> effects = new HashMap<>();

    TrialComparison(Facts earlier, Facts later, ResultComparison results, GoalMatrix before) {
        this.earlier = earlier.withoutStatus();
        this.later = later.withoutStatus();
        this.results = results;
        simulated =
                before.columns().stream().filter(column -> !column.failures().isEmpty()).map(GoalColumn::kind).collect(Collectors.toSet());
    }

    /// Returns each failure that gets worse, with the first of some aspects that applies.
    public List<TrialChange> worse(CellChange cells, List<Aspect> aspects) {
        GoalCell old = cells.old().filter(cell -> cell.service().instances() > 0).orElse(null);
        if (old == null) {
            return List.of();
        }
        List<TrialChange> changes = new ArrayList<>();
        for (GoalTrial trial : cells.now().allTrials()) {
            aspects.stream().flatMap(aspect -> worse(aspect, old, cells.now(), trial).stream()).findFirst().ifPresent(changes::add);
        }
        return changes;
    }

    /// A failure without a counterpart is compared with the worst of its kind.
    private Optional<TrialChange> worse(Aspect aspect, GoalCell old, GoalCell now, GoalTrial trial) {
        Optional<GoalTrial> listed = listed(old, now, trial);
        if (!aspect.appliesTo(trial.effect()) || new TrialChange(aspect, old, now, listed, trial).increase() <= 0) {
            return Optional.empty();
        }
        List<GoalTrial> same = Stream.concat(listed.stream(), repeated(old, now, trial).stream()).toList();
        List<GoalTrial> compared = same.isEmpty() ? old.allTrials() : same;
        boolean hadRecovery = simulated.contains(now.kind()) && compared.stream().noneMatch(each -> each.effect().isDown());
        TrialChange change = new TrialChange(aspect, old, now, aspect.worst(compared), trial);
        return change.increase() > 0 && (hadRecovery || !aspect.isOfRecovery()) ? Optional.of(change) : Optional.empty();
    }

    /// Returns the worst trial of the same failure in the earlier cell, wherever the service ran.
    private static Optional<GoalTrial> listed(GoalCell old, GoalCell now, GoalTrial trial) {
        if (!isOwn(trial, now)) {
            return Optional.empty();
        }
        String failure = trial.failure().name();
        return old.trials().stream().filter(each -> isOwn(each, old) && each.failure().name().equals(failure)).findFirst();
    }

    /// Repeats a trial in the earlier design. Empty if that lacks the failure, or has the services on other nodes: it is no loss that
    /// the failure of another host interrupts a service that has moved.
    private Optional<GoalTrial> repeated(GoalCell old, GoalCell now, GoalTrial trial) {
        if (!isOwn(trial, now) || !isOwn(trial, old) || trial.failure().events().isEmpty() || !beginsAlike(trial)) {
            return Optional.empty();
        }
        ServiceEffect unaffected = ServiceEffect.of(ServiceEffect.State.SERVES, old.service().instances());
        int needed = now.requirement().map(Requirement::instances).orElse(1);
        return effects.computeIfAbsent(trial.steps(), this::simulate)
                .map(byService -> byService.getOrDefault(trial.service(), unaffected).needing(needed))
                .map(effect -> new GoalTrial(trial.service(), trial.preparation(), trial.condition(), trial.failure(), effect));
    }

    /// A cell can also show the trial of an alike service.
    private static boolean isOwn(GoalTrial trial, GoalCell cell) {
        return trial.service().equals(cell.service().name());
    }

    /// A crash hits the same resource wherever the other services run.
    private boolean beginsAlike(GoalTrial trial) {
        boolean isCrash = trial.failure().events().getFirst() instanceof Event.Crash;
        Placements both = placements.computeIfAbsent(trial.preparation(), this::prepare).orElse(null);
        if (both == null) {
            return false;
        }
        return isCrash ? both.before().getOrDefault(trial.service(), Set.of()).equals(both.after().get(trial.service()))
                : both.before().equals(both.after());
    }

    private Optional<Placements> prepare(List<String> preparation) {
        try {
            return Optional.of(new Placements(places(earlier, preparation), places(later, preparation)));
        } catch (UnclearEventException objectIsMissing) {
            return Optional.empty();
        }
    }

    /// Leaves out the resources that only one design has.
    private Map<String, Set<Place>> places(Facts facts, List<String> preparation) throws UnclearEventException {
        ClusterCondition state = stateAfter(WhatIf.of(facts), preparation);
        Map<String, Set<Place>> places = new HashMap<>();
        state.placement().forEach((instance, node) -> {
            String resource = state.running().problem().owner(instance);
            Optional<String> service = facts.resources().find(resource).map(facts.resources()::outermost).map(Resource::name)
                    .filter(results.services()::contains);
            if (service.isPresent() && earlier.resources().exists(resource) && later.resources().exists(resource)) {
                Place place = new Place(Assignment.resource(instance), node, state.running().isPromoted(instance, node));
                places.computeIfAbsent(service.get(), _ -> new HashSet<>()).add(place);
            }
        });
        return places;
    }

    private static ClusterCondition stateAfter(WhatIf whatIf, List<String> preparation) throws UnclearEventException {
        if (preparation.isEmpty()) {
            return whatIf.running();
        }
        List<List<String>> steps = preparation.stream().map(List::of).toList();
        return Predictions.of(whatIf).play(whatIf.words().instants(steps)).getLast().after();
    }

    private Optional<Map<String, ServiceEffect>> simulate(List<List<String>> steps) {
        WhatIf whatIf = WhatIf.of(earlier);
        try {
            return Optional.of(new ServiceEffects(whatIf).after(Predictions.of(whatIf).play(whatIf.words().instants(steps))));
        } catch (UnclearEventException objectIsMissing) {
            return Optional.empty();
        }
    }
}
