package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.ServiceEffects;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.Loads;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.MovableResource;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.FormerPrimary;

/// Finds the nodes on which each service and each guest node's VM may come to rest, and moves them there. Safe for several threads.
final class RestingPlaces {

    /// The kinds of failure share their first moves. Keeping all moves of a large design would exhaust the memory.
    private static final int KEPT_MOVES = 200;

    /// The result of a move.
    ///
    /// @param effects those of the move itself, by service
    record Arrival(StableState state, Map<String, ServiceEffect> effects) {
    }

    private final WhatIf whatIf;
    private final ServiceEffects effects;
    private final Facts facts;
    private final Loads loads;
    private final StableState start;
    /// A resource that stops even without an event is not stopped by a move.
    private final Lazy<Long> runningWithoutMove;
    /// The other eligible nodes of each resource that can be moved.
    private final Map<String, List<Node>> targets = new LinkedHashMap<>();
    private final Map<Event.Move, Lazy<Optional<Arrival>>> arrivals = new ConcurrentHashMap<>();

    RestingPlaces(WhatIf whatIf, ServiceEffects effects, Loads loads) {
        this.loads = loads;
        this.whatIf = whatIf;
        this.effects = effects;
        facts = whatIf.facts();
        start = new StableState(List.of(), whatIf.running());
        runningWithoutMove =
                new Lazy<>(() -> running(new StableState(List.of(), Predictions.of(whatIf).next(start.condition(), List.of()).after())));
        for (GoalService service : effects.services()) {
            addTargets(service.resource());
            nodes(start.condition(), service.resource()).forEach(node -> vm(node).ifPresent(this::addTargets));
        }
        // A guest node that runs no service at the start can still take one over.
        facts.nodes().of(Node.Kind.GUEST).forEach(guest -> vm(guest).ifPresent(this::addTargets));
    }

    private void addTargets(Resource resource) {
        if (targets.containsKey(resource.name())) {
            return;
        }
        Set<Node> current = nodes(start.condition(), resource);
        boolean needsMember = facts.resources().primitives(resource).anyMatch(facts::runsOnClusterNodesOnly);
        targets.put(resource.name(), facts.locations().allowed(resource).stream()
                .filter(node -> !current.isEmpty() && !current.contains(node) && (node.isClusterNode() || !needsMember))
                .filter(node -> loads.canTake(node.name(), resource.name())).toList());
    }

    StableState start() {
        return start;
    }

    /// Returns the top-level resources that can be moved.
    List<String> movable() {
        return targets.keySet().stream().filter(resource -> !targets(resource).isEmpty()).toList();
    }

    List<Node> targets(String resource) {
        return targets.getOrDefault(resource, List.of());
    }

    List<Event.Move> moves() {
        List<Event.Move> moves = new ArrayList<>();
        targets.forEach((resource, nodes) -> nodes.forEach(node -> moves.add(new Event.Move(resource, node.name()))));
        return moves;
    }

    /// Sorts moves so that those come first which take one of the few alternatives of another resource.
    List<Event.Move> scarcestFirst(Collection<Event.Move> moves) {
        Map<String, Integer> fewestAlternatives = new HashMap<>();
        targets.values().forEach(nodes -> nodes.forEach(node -> fewestAlternatives.merge(node.name(), nodes.size(), Math::min)));
        return moves.stream().sorted(Comparator.comparingInt(move -> fewestAlternatives.getOrDefault(move.node(), 0))).toList();
    }

    long countMoves(Predicate<String> ofResource) {
        return targets.keySet().stream().filter(ofResource).mapToLong(resource -> targets(resource).size()).sum();
    }

    /// Returns the moves to the nodes to which a failure takes resources.
    List<Event.Move> failovers(FencingPlan plan) {
        Set<Event.Move> moves = new LinkedHashSet<>();
        for (Fate fate : whatIf.fates(plan)) {
            Optional<Node> target =
                    fate.to().filter(_ -> !fate.to().equals(fate.from()) || fate.isPromotedAnew()).flatMap(facts.nodes()::find);
            Optional<String> resource = facts.resources().find(start.condition().running().problem().configured(fate.instance()))
                    .map(found -> facts.resources().outermost(found).name());
            if (target.isPresent() && resource.isPresent() && targets(resource.get()).contains(target.get())) {
                moves.add(new Event.Move(resource.get(), target.get().name()));
            }
        }
        return List.copyOf(moves);
    }

    private Set<Node> nodes(ClusterCondition condition, Resource resource) {
        return new MovableResource(condition, resource).nodes().stream().flatMap(name -> facts.nodes().find(name).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// Returns the top-level resource that runs a node.
    private Optional<Resource> vm(Node node) {
        return start.condition().running().problem().container(node.name()).flatMap(facts.resources()::find)
                .map(facts.resources()::outermost);
    }

    /// Returns empty if the resource does not stay on the node, or if that stops another resource or leaves a cluster node fenced.
    Optional<Arrival> reach(Event.Move move) {
        if (arrivals.size() >= KEPT_MOVES && !arrivals.containsKey(move)) {
            return after(move);
        }
        return arrivals.computeIfAbsent(move, _ -> new Lazy<>(() -> after(move))).get();
    }

    private Optional<Arrival> after(Event.Move move) {
        Outcome moved = Predictions.of(whatIf).next(start.condition(), List.of(move));
        StableState state = new StableState(List.of(move), moved.after());
        for (FencingOutcome fencing : moved.fenced()) {
            Node node = facts.nodes().find(fencing.node()).orElseThrow();
            if (node.kind() != Node.Kind.GUEST) {
                state = state.after(whatIf, new Event.Return(Part.of(node.machine().orElse(node.element()))));
            }
        }
        for (FormerPrimary former : state.condition().former()) {
            state = state.after(whatIf, new Event.Return(Part.of(facts.resources().find(former.resource()).orElseThrow().id())));
        }
        Resource resource = facts.resources().find(move.resource()).orElseThrow();
        boolean stays = new MovableResource(state.condition(), resource).nodes().contains(move.node());
        boolean keepsOthers = running(state) >= running(start) || running(state) >= runningWithoutMove.get();
        boolean isWhole = keepsOthers && state.condition().up().containsAll(start.condition().up());
        return stays && isWhole ? Optional.of(new Arrival(state, effects.of(moved))) : Optional.empty();
    }

    private long running(StableState state) {
        return state.condition().placement().keySet().stream().map(Assignment::resource)
                .filter(name -> facts.resources().find(name).orElse(null) instanceof Primitive each && !facts.isFenceDevice(each)).count();
    }
}
