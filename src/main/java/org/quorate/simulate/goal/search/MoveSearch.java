package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.LongWork;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Simulates the failures of one kind after one resource has moved, until all moves are tried or the work reaches a limit. If the limit
/// may be too low, it begins with the nodes to which failures take resources.
final class MoveSearch {

    /// The scheduler runs three times for a move.
    private static final int SIMULATIONS_OF_A_MOVE = 3;
    private static final int AT_ONCE = 64;

    /// Of the trials with the same result, only the first is kept.
    private record Result(String service, GoalFailure failure, ServiceEffect effect) {
    }

    /// The failures to try after a move.
    private enum Pass {
        AFFECTING, OTHERS, ALL
    }

    private final KindFailures failures;
    private final SearchContext context;
    private final WhatIf whatIf;
    private final Optional<Shortcuts> shortcuts;
    private final boolean skipsUnaffected;
    private final Set<Result> results = new HashSet<>();
    private final Map<String, List<GoalTrial>> trials = new HashMap<>();
    private final Map<List<String>, List<Event>> stepsByWords = new HashMap<>();
    private final Map<String, Downtime> displacements = new HashMap<>();
    /// The first move that led to each state.
    private final Map<Map<String, String>, Event.Move> states = new HashMap<>();
    private long remainingWork;

    /// @param shortcuts       empty: no move or failure stands for another
    /// @param skipsUnaffected whether a failure that does not affect the moved resources keeps its result from the start state
    MoveSearch(KindFailures failures, Optional<Shortcuts> shortcuts, boolean skipsUnaffected, long mostWork) {
        this.skipsUnaffected = skipsUnaffected;
        this.failures = failures;
        this.shortcuts = shortcuts;
        context = failures.context();
        whatIf = context.whatIf();
        remainingWork = mostWork;
    }

    /// Returns the work of a search without shortcuts.
    static double workWithoutShortcuts(KindFailures failures) {
        long moves = failures.context().places().countMoves(failures::dependsOnPlaceOf);
        return moves * (failures.workInOneState() + SIMULATIONS_OF_A_MOVE * failures.context().simulationWork());
    }

    List<GoalTrial> trials(String service) {
        return trials.getOrDefault(service, List.of());
    }

    List<Event> steps(GoalTrial trial) {
        return stepsByWords.getOrDefault(trial.preparation(), List.of());
    }

    /// Returns how long a service is down when a competitor takes its node, apart from the wait for fencing. Empty: it has none.
    Optional<Downtime> displacement(String service) {
        return Optional.ofNullable(displacements.get(service));
    }

    /// @param simulated the failures whose results in the start state are known
    SearchExtent run(Set<GoalFailure> simulated) {
        boolean hasMoreAtStart = failures.duringMaintenance() || failures.mostAtOnce() > 1;
        boolean lacksSingles = !failures.duringMaintenance() && !simulated.containsAll(failures.singles());
        if ((hasMoreAtStart || lacksSingles)
                && !tryFailures(context.places().start(), failure -> !simulated.contains(failure), List.of())) {
            return lacksSingles ? SearchExtent.SOME_FAILURES : SearchExtent.SINGLE_FAILURES;
        }
        List<Event.Move> failovers = new ArrayList<>();
        boolean mayEndEarly = expectedWork() > remainingWork;
        if (mayEndEarly && !tryFailovers(failovers)) {
            return SearchExtent.START_STATE;
        }
        Set<Event.Move> moves = new LinkedHashSet<>(shortcuts.map(Shortcuts::moves).orElseGet(context.places()::moves));
        failovers.forEach(moves::remove);
        List<Event.Move> ordered = mayEndEarly ? context.places().scarcestFirst(moves) : List.copyOf(moves);
        return tryMoves(ordered, Pass.ALL) ? SearchExtent.COMPLETE : SearchExtent.FAILOVER_PLACES;
    }

    /// Tries the state after some moves for one service, whose own failures do not share a simulation with those of alike services.
    void runFor(String service, List<Event.Move> moves) {
        StableState start = context.places().start();
        Optional<StableState> state = moves.isEmpty() ? Optional.of(start)
                : arrive(moves.getFirst()).map(RestingPlaces.Arrival::state);
        state.ifPresent(reached -> tryFailures(reached, selection(reached, false, Pass.ALL), List.of(service)));
    }

    boolean hasReachedLimit() {
        return remainingWork < 0;
    }

    /// With shortcuts this is an estimate: a move sets a few failures apart from the others of their colour.
    private double expectedWork() {
        if (shortcuts.isEmpty() || failures.duringMaintenance() || failures.mostAtOnce() > 1) {
            return workWithoutShortcuts(failures);
        }
        int classes = shortcuts.get().distinct(failures.singles(), shortcuts.get().start()).size();
        return (double) shortcuts.get().moves().size() * (SIMULATIONS_OF_A_MOVE + 4 * classes) * context.simulationWork();
    }

    private boolean tryFailovers(List<Event.Move> tried) {
        Set<GoalFailure> causes = new LinkedHashSet<>(failures.singles());
        causes.addAll(context.failures().of(FailureKind.HOST, whatIf.running()));
        causes.removeIf(failure -> !(failure.events().getFirst() instanceof Event.Fail) || !failures.isEventfulAtStart(failure));
        List<GoalFailure> distinct = shortcuts.map(each -> each.losingDistinctNodes(causes)).orElse(List.copyOf(causes));
        for (GoalFailure cause : distinct) {
            if (!spend(context.simulationWork())) {
                return false;
            }
            for (Event.Move failover : context.places().failovers(context.runner().plan(cause))) {
                Event.Move move = shortcuts.map(each -> each.representative(failover)).orElse(failover);
                if (!tried.contains(move)) {
                    tried.add(move);
                    tryMoves(List.of(move), Pass.AFFECTING);
                }
            }
        }
        return !hasReachedLimit() && tryMoves(tried, Pass.OTHERS);
    }

    private boolean tryMoves(List<Event.Move> moves, Pass pass) {
        LongWork.map("simulating %s failures after moves".formatted(failures.kind().word()), moves, move -> tryMove(move, pass));
        return !hasReachedLimit();
    }

    private boolean tryMove(Event.Move move, Pass pass) {
        Optional<RestingPlaces.Arrival> arrival = failures.dependsOnPlaceOf(move.resource()) ? arrive(move) : Optional.empty();
        if (arrival.isEmpty()) {
            return false;
        }
        StableState state = arrival.get().state();
        if (!states.computeIfAbsent(new MovedResources(context, state.condition()).changes(), _ -> move).equals(move)) {
            return false;
        }
        boolean hasOutage = arrival.get().effects().values().stream().anyMatch(ServiceEffect::isDown);
        if (shortcuts.isPresent() && context.competition().canBeDisplaced(move.resource())) {
            arrival.get().effects()
                    .forEach((service, effect) -> effect.downtime().ifPresent(time -> displacements.merge(service, time, Downtime::max)));
        }
        return tryFailures(state, selection(state, hasOutage, pass), List.of());
    }

    private Optional<RestingPlaces.Arrival> arrive(Event.Move move) {
        return spend(SIMULATIONS_OF_A_MOVE * context.simulationWork()) ? context.places().reach(move) : Optional.empty();
    }

    /// A failure that does not affect the moved resources has the same result as in the start state. That is a shortcut.
    ///
    /// @param hasOutage whether a service is down in the state itself, and so after any failure
    private Predicate<GoalFailure> selection(StableState state, boolean hasOutage, Pass pass) {
        MovedResources moved = new MovedResources(context, state.condition());
        boolean affectsAll = hasOutage || failures.duringMaintenance() || failures.kind() == FailureKind.COLD_START;
        Predicate<GoalFailure> affects = failure -> affectsAll || moved.areAffectedBy(failures.split(failure));
        if (pass == Pass.OTHERS) {
            return skipsUnaffected ? _ -> false : affects.negate();
        }
        return pass == Pass.AFFECTING || skipsUnaffected ? affects : _ -> true;
    }

    /// @param marked the services that must not share a simulation with others
    private boolean tryFailures(StableState state, Predicate<GoalFailure> isSelected, List<String> marked) {
        if (!failures.duringMaintenance()) {
            simulate(state, choose(state, isSelected, marked));
            return !hasReachedLimit();
        }
        List<Node> nodes = Maintenance.of(whatIf.facts()).nodes();
        if (shortcuts.isPresent()) {
            Colouring colours = shortcuts.get().in(state.condition()).marking(marked);
            nodes = Shortcuts.firstOfEach(nodes, node -> colours.of(node.name()));
        }
        for (Node node : nodes) {
            if (isSelected.test(GoalFailure.NONE) && spend(context.simulationWork())) {
                StableState reduced = state.after(whatIf, Maintenance.start(node));
                simulate(reduced, Stream.concat(Stream.of(GoalFailure.NONE), choose(reduced, isSelected, marked)));
            }
        }
        return !hasReachedLimit();
    }

    private Stream<GoalFailure> choose(StableState state, Predicate<GoalFailure> isSelected, List<String> marked) {
        if (shortcuts.isEmpty()) {
            return failures.in(state.condition()).filter(isSelected);
        }
        List<GoalFailure> singles = failures.singlesIn(state.condition()).stream().filter(isSelected).toList();
        if (singles.isEmpty() && !state.steps().isEmpty()) {
            return Stream.empty();
        }
        Colouring colours = shortcuts.get().in(state.condition()).marking(marked);
        return Stream.concat(shortcuts.get().distinct(singles, colours).stream(), failures.distinctSets(colours).filter(isSelected));
    }

    private void simulate(StableState state, Stream<GoalFailure> chosen) {
        List<String> words = state.steps().stream().map(whatIf.words()::of).toList();
        String condition = state.clause(whatIf);
        chosen.takeWhile(failure -> spend(failures.work(failure))).gather(Gatherers.windowFixed(AT_ONCE)).forEach(batch -> {
            FencingPlan unchanged = whatIf.plan(state.condition(), List.<Event>of());
            List<Map<String, ServiceEffect>> effects = LongWork.mapInParallel("simulating %s failures".formatted(failures.kind().word()),
                    batch, failure -> effects(state, unchanged, failure));
            for (int i = 0; i < batch.size(); i++) {
                GoalFailure failure = batch.get(i);
                effects.get(i).forEach((service, effect) -> add(new GoalTrial(service, words, condition, failure, effect), state));
            }
        });
    }

    private Map<String, ServiceEffect> effects(StableState state, FencingPlan unchanged, GoalFailure failure) {
        boolean isEventful = failure.events().isEmpty() || failures.kind() == FailureKind.COLD_START
                || (!failures.duringMaintenance() && failures.isEventfulAtStart(failure))
                || !context.runner().equivalents().isUneventful(whatIf.plan(state.condition(), failure.events()), unchanged.situation());
        return isEventful ? context.effects().of(state.condition(), failure) : Map.of();
    }

    private void add(GoalTrial trial, StableState state) {
        if (results.add(new Result(trial.service(), trial.failure(), trial.effect()))) {
            trials.computeIfAbsent(trial.service(), _ -> new ArrayList<>()).add(trial);
            stepsByWords.putIfAbsent(trial.preparation(), state.steps());
        }
    }

    private boolean spend(long work) {
        remainingWork -= work;
        return !hasReachedLimit();
    }
}
