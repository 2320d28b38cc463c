package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.LongWork;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ServiceEffect;

/// Checks whether the VMs fit on the nodes that Pacemaker chooses after the failures of one kind. That depends on names and
/// sizes, which the search for goals ignores. So this one shares no simulation, and uses no [Shortcuts].
final class ChosenNodes {

    /// A trial after which a service runs on a node that is too full.
    ///
    /// @param trial       has the predicted effect
    /// @param isOverload  false: the VMs fit exactly, and leave the host no memory
    record Crowding(GoalTrial trial, Node node, boolean isOverload) {

        /// A service that only shares the node can suffer too, but that is not certain.
        boolean isMiss() {
            return isOverload && trial.effect().downtime().isPresent();
        }
    }

    private record Case(GoalFailure.Key failure, boolean isMiss) {
    }

    private final KindFailures failures;
    private final SearchContext context;
    private final WhatIf whatIf;
    private final Facts facts;
    /// By service. The first of each case has the least preparation.
    private final Map<String, Map<Case, Crowding>> found = new HashMap<>();
    private final boolean isComplete;
    private long remainingWork = SearchLimits.DEFAULT.most();

    ChosenNodes(KindFailures failures) {
        this.failures = failures;
        context = failures.context();
        whatIf = context.whatIf();
        facts = whatIf.facts();
        isComplete = new EvenSpread(context).hasEnoughCapacity(failures) || search();
    }

    List<Crowding> of(GoalService service) {
        return List.copyOf(found.getOrDefault(service.name(), Map.of()).values());
    }

    /// Whether there is no other [Crowding].
    boolean isComplete() {
        return isComplete;
    }

    private boolean search() {
        StableState start = context.places().start();
        long before = remainingWork;
        if (!tryState(start)) {
            return false;
        }
        long workOfState = before - remainingWork;
        List<Event.Move> moves = context.places().moves().stream().filter(move -> failures.dependsOnPlaceOf(move.resource())).toList();
        if (workOfState * moves.size() > remainingWork) {
            return false;
        }
        Set<Node> atStart = overloaded(start.condition().placement());
        for (Event.Move move : workOfState == 0 ? List.<Event.Move>of() : moves) {
            // A move that itself overloads a node is not the fault of a failure.
            Optional<StableState> state = context.places().reach(move).map(RestingPlaces.Arrival::state)
                    .filter(reached -> atStart.containsAll(overloaded(reached.condition().placement())));
            if (state.isPresent() && !tryState(state.get())) {
                return false;
            }
        }
        return true;
    }

    private boolean tryState(StableState state) {
        if (!failures.duringMaintenance()) {
            return tryFailures(state, failures.in(state.condition()).filter(this::isEventful));
        }
        for (Node node : Maintenance.of(facts).nodes()) {
            StableState reduced = state.after(whatIf, Maintenance.start(node));
            if (!tryFailures(reduced, Stream.concat(Stream.of(GoalFailure.NONE), failures.in(reduced.condition())))) {
                return false;
            }
        }
        return true;
    }

    private boolean isEventful(GoalFailure failure) {
        return failures.kind() == FailureKind.CRASH || failures.isEventfulAtStart(failure);
    }

    private boolean tryFailures(StableState state, Stream<GoalFailure> chosen) {
        long affordable = remainingWork / context.simulationWork();
        List<GoalFailure> some = chosen.limit(affordable + 1).toList();
        remainingWork -= Math.min(affordable, some.size()) * context.simulationWork();
        List<List<Crowding>> results = LongWork.mapInParallel("checking the capacity for VMs", some, failure -> crowdings(state, failure));
        for (Crowding crowding : results.stream().flatMap(List::stream).toList()) {
            found.computeIfAbsent(crowding.trial().service(), _ -> new LinkedHashMap<>())
                    .putIfAbsent(new Case(crowding.trial().failure().key(), crowding.isMiss()), crowding);
        }
        return some.size() <= affordable;
    }

    private List<Crowding> crowdings(StableState state, GoalFailure failure) {
        Outcome outcome = Predictions.of(whatIf).next(state.condition(), failure.events());
        Map<String, String> placement = outcome.after().placement();
        List<MissingCapacity> tight = new ArrayList<>(MissingCapacity.in(facts, placement));
        if (state.steps().stream().noneMatch(Event.Move.class::isInstance)) {
            tight.addAll(MissingCapacity.forHosts(facts, placement));
        }
        if (tight.isEmpty()) {
            return List.of();
        }
        Map<String, ServiceEffect> effects = context.effects().of(outcome);
        List<String> words = state.steps().stream().map(whatIf.words()::of).toList();
        String condition = state.clause(whatIf);
        List<Crowding> crowdings = new ArrayList<>();
        for (GoalService service : context.effects().services()) {
            ServiceEffect effect = effects.getOrDefault(service.name(), ServiceEffect.of(ServiceEffect.State.SERVES, service.instances()));
            Optional<MissingCapacity> room = MissingCapacity.concerning(facts, service.resource(), tight, placement);
            if (room.isPresent() && !effect.isDown()) {
                GoalTrial trial = new GoalTrial(service.name(), words, condition, failure, effect);
                crowdings.add(new Crowding(trial, room.get().node(), !room.get().amounts().isEmpty()));
            }
        }
        return crowdings;
    }

    private Set<Node> overloaded(Map<String, String> placement) {
        return MissingCapacity.in(facts, placement).stream().map(MissingCapacity::node).collect(Collectors.toSet());
    }
}
