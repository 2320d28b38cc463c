package org.quorate.simulate.goal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Lazy;
import org.quorate.analysis.Node;
import org.quorate.analysis.Part;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.RestingPlaces.Place;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ReplicaState;

/// Simulates the failures of one kind: in the start state, and with one service moved to each class of resting place.
final class KindSearch {

    /// The limits after which the search is cut short.
    static final int MOST_MOVES = 256;
    private static final int MOST_FAILURES_IN_MAINTENANCE = 512;

    /// A place that was not simulated for its service.
    ///
    /// @param trials those of the services at equivalent places
    record Inferred(Place place, List<GoalTrial> trials) {
    }

    private final SearchContext context;
    private final FailureKind kind;
    private final boolean duringMaintenance;
    private final List<GoalFailure> failures;
    private final Lazy<PlaceClasses> classes;
    private final Optional<LocalFailures> local;
    private final Map<List<Event>, Map<String, List<GoalTrial>>> byState = new ConcurrentHashMap<>();
    private final Map<String, List<GoalTrial>> trials = new HashMap<>();
    private final Map<String, List<Inferred>> inferred = new HashMap<>();
    private final Set<String> unfinished = new HashSet<>();
    private boolean isComplete = true;
    private int moves;

    /// @param duringMaintenance whether each failure follows the shutdown of a cluster node
    KindSearch(SearchContext context, FailureKind kind, boolean duringMaintenance) {
        this.context = context;
        this.kind = kind;
        this.duringMaintenance = duringMaintenance;
        List<GoalFailure> single = context.failures().of(kind, context.whatIf().running());
        failures = new ArrayList<>(single);
        classes = new Lazy<>(() -> new PlaceClasses(context,
                kind == FailureKind.CRASH ? context.failures().of(FailureKind.HOST, context.whatIf().running()) : single));
        boolean hasManyLocal = (kind == FailureKind.CRASH || kind == FailureKind.NETWORK) && context.isLarge() && !duringMaintenance;
        local = hasManyLocal ? Optional.of(new LocalFailures(context, classes.get(), single)) : Optional.empty();
        if (kind == FailureKind.NODES) {
            NodeSets sets = NodeSets.of(context.whatIf().facts(), node -> classes.get().of(node));
            sets.sets().forEach(nodes -> failures.add(context.failures().lossOf(nodes)));
            isComplete = sets.isComplete();
        }
        isComplete &= !duringMaintenance || failures.size() <= MOST_FAILURES_IN_MAINTENANCE;
        if (!failures.isEmpty()) {
            search();
        }
    }

    List<GoalFailure> failures() {
        return Collections.unmodifiableList(failures);
    }

    /// Leaves out the failures that have the same quorum and fencing as an earlier local one.
    List<GoalFailure> distinctFailures() {
        return local.map(LocalFailures::examples).orElseGet(this::failures);
    }

    List<GoalTrial> trials(GoalService service) {
        return trials.getOrDefault(service.name(), List.of());
    }

    List<Inferred> inferred(GoalService service) {
        return inferred.getOrDefault(service.name(), List.of());
    }

    boolean isComplete(GoalService service) {
        return isComplete && !unfinished.contains(service.name());
    }

    /// Returns the trials of a service at a place; none if it does not stay there.
    List<GoalTrial> simulate(Place place) {
        return context.places().reach(place).map(state -> run(state).get(place.service().name())).orElse(List.of());
    }

    private void search() {
        List<Place> places = context.allPlaces().values().stream().flatMap(List::stream).toList();
        if (context.isExhaustive()) {
            Set<Object> seen = new HashSet<>();
            Set<Node> busy = places.stream().filter(place -> place.move().isEmpty()).map(Place::node).collect(Collectors.toSet());
            Stream.concat(places.stream().flatMap(place -> context.places().reach(place).stream()),
                    context.places().withIdleGuestMoved(busy))
                    .filter(state -> seen.add(placement(state))).forEach(state -> add(run(state)));
            return;
        }
        add(run(context.places().start()));
        places.stream().collect(Collectors.groupingBy(classes.get()::of, LinkedHashMap::new, Collectors.toList())).values()
                .forEach(this::searchClass);
    }

    private static Object placement(StableState state) {
        return List.of(state.condition().placement(),
                state.condition().replication().states().stream().map(ReplicaState::primary).toList());
    }

    private void add(Map<String, List<GoalTrial>> more) {
        more.forEach((service, own) -> trials.computeIfAbsent(service, _ -> new ArrayList<>()).addAll(own));
    }

    /// The services that start at one of the places need no move. Otherwise the first service that stays at its place represents all.
    private void searchClass(List<Place> places) {
        List<Place> others = places.stream().filter(place -> place.move().isPresent()).toList();
        List<Place> examples = places.stream().filter(place -> place.move().isEmpty()).toList();
        if (examples.isEmpty()) {
            examples = firstReachable(others).stream().toList();
            examples.forEach(place -> add(run(context.places().reach(place).orElseThrow())));
        }
        Set<String> services = new HashSet<>();
        Map<Object, GoalTrial> distinct = new LinkedHashMap<>();
        examples.stream().filter(place -> !others.isEmpty() && services.add(place.service().name()))
                .flatMap(place -> simulate(place).stream())
                .forEach(trial -> distinct.putIfAbsent(List.of(trial.failure(), trial.effect()), trial));
        List<GoalTrial> known = List.copyOf(distinct.values());
        others.forEach(place -> inferred.computeIfAbsent(place.service().name(), _ -> new ArrayList<>()).add(new Inferred(place, known)));
    }

    /// Whether a service stays depends on its preference for the node, and on what runs there. One place is tried for each combination.
    private Optional<Place> firstReachable(List<Place> places) {
        Facts facts = context.whatIf().facts();
        Map<String, Long> load = context.whatIf().running().placement().values().stream()
                .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
        Set<Object> tried = new HashSet<>();
        for (Place place : places) {
            Event.Move move = place.move().orElseThrow();
            Optional<Integer> score = facts.locations().score(facts.resources().find(move.resource()).orElseThrow(),
                    facts.nodes().find(move.node()).orElseThrow());
            if (!tried.add(List.of(move.resource().equals(place.service().name()), score, load.getOrDefault(move.node(), 0L)))) {
                continue;
            }
            if (++moves > MOST_MOVES) {
                places.forEach(each -> unfinished.add(each.service().name()));
                break;
            }
            if (context.places().reach(place).isPresent()) {
                return Optional.of(place);
            }
        }
        return Optional.empty();
    }

    private Map<String, List<GoalTrial>> run(StableState state) {
        Map<String, List<GoalTrial>> known = byState.get(state.steps());
        if (known == null) {
            String phase = "simulating %s failures".formatted(kind.word());
            Predicate<GoalFailure> isRelevant =
                    context.isExhaustive() || state.steps().isEmpty() ? _ -> true : new MovedResources(context, state.condition())::concern;
            Stream<GoalTrial> all = local.isPresent() && state.steps().isEmpty() ? local.get().run(phase).stream()
                    : withShutdowns(state).flatMap(each -> context.runner().run(phase, each, failuresIn(each, isRelevant)).stream());
            known = all.collect(Collectors.groupingBy(GoalTrial::service));
            byState.put(state.steps(), known);
        }
        return known;
    }

    private Stream<StableState> withShutdowns(StableState state) {
        return !duringMaintenance ? Stream.of(state) : context.whatIf().facts().nodes().clusterNodes().stream()
                .map(node -> state.after(context.whatIf(), new Event.Shutdown(Part.of(node.element()))));
    }

    private List<GoalFailure> failuresIn(StableState state, Predicate<GoalFailure> isRelevant) {
        List<GoalFailure> all = kind == FailureKind.CRASH ? context.failures().of(kind, state.condition()) : failures;
        Stream<GoalFailure> chosen = all.stream().filter(isRelevant);
        if (duringMaintenance) {
            return Stream.concat(Stream.of(GoalFailure.NONE), chosen.limit(MOST_FAILURES_IN_MAINTENANCE)).toList();
        }
        return chosen.toList();
    }
}
