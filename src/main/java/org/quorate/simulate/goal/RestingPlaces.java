package org.quorate.simulate.goal;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Lazy;
import org.quorate.analysis.Node;
import org.quorate.analysis.Part;
import org.quorate.analysis.Preferences;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.placement.MovableResource;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.FormerPrimary;

/// Finds the nodes on which each service may come to rest, and moves it there. Safe for several threads.
final class RestingPlaces {

    /// @param move leads to the place, by moving the service or its guest node; empty: the service starts there
    /// @param node runs the service
    /// @param host runs that node if it is a guest node; otherwise the node itself
    record Place(GoalService service, Optional<Event.Move> move, Node node, Node host) {
    }

    private final WhatIf whatIf;
    private final Facts facts;
    private final StableState start;
    private final Map<Event.Move, Lazy<Optional<StableState>>> states = new ConcurrentHashMap<>();

    RestingPlaces(WhatIf whatIf) {
        this.whatIf = whatIf;
        facts = whatIf.facts();
        start = new StableState(List.of(), whatIf.running());
    }

    StableState start() {
        return start;
    }

    /// Returns the places where the service starts, then the other eligible ones.
    List<Place> of(GoalService service) {
        Set<Node> current = nodes(start.condition(), service.resource());
        List<Place> places = new ArrayList<>();
        current.forEach(node -> places.add(new Place(service, Optional.empty(), node, host(node))));
        targets(service.resource()).forEach(node -> places.add(new Place(service, move(service.resource(), node), node, host(node))));
        for (Node guest : current) {
            vm(guest).ifPresent(vm -> targets(vm).forEach(host -> places.add(new Place(service, move(vm, host), guest, host))));
        }
        return places;
    }

    /// Returns the states in which a guest node is moved that runs no service at the start. It can still take one over.
    Stream<StableState> withIdleGuestMoved(Set<Node> busy) {
        return facts.nodes().of(Node.Kind.GUEST).filter(guest -> !busy.contains(guest)).flatMap(guest -> vm(guest).stream())
                .flatMap(vm -> targets(vm).flatMap(host -> move(vm, host).flatMap(this::reach).stream()));
    }

    private static Optional<Event.Move> move(Resource resource, Node node) {
        return Optional.of(new Event.Move(resource.name(), node.name()));
    }

    private Stream<Node> targets(Resource resource) {
        Set<Node> current = nodes(start.condition(), resource);
        boolean needsMember = facts.resources().primitives(resource).anyMatch(Preferences::runsOnClusterNodesOnly);
        return facts.locations().allowed(resource).stream()
                .filter(node -> !current.isEmpty() && !current.contains(node) && (node.isClusterNode() || !needsMember));
    }

    private Set<Node> nodes(ClusterCondition condition, Resource resource) {
        return new MovableResource(condition, resource).nodes().stream().flatMap(name -> facts.nodes().find(name).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// Returns the top-level resource that runs a node.
    Optional<Resource> vm(Node node) {
        return start.condition().running().problem().container(node.name()).flatMap(facts.resources()::find)
                .map(facts.resources()::outermost);
    }

    private Node host(Node node) {
        return start.condition().running().problem().container(node.name()).map(start.condition().placement()::get)
                .flatMap(facts.nodes()::find).orElse(node);
    }

    /// Returns the cluster with the service at the place. Empty if the service does not stay there, or if that stops another resource.
    Optional<StableState> reach(Place place) {
        return place.move().map(this::reach).orElse(Optional.of(start));
    }

    private Optional<StableState> reach(Event.Move move) {
        return states.computeIfAbsent(move, _ -> new Lazy<>(() -> after(move))).get();
    }

    private Optional<StableState> after(Event.Move move) {
        StableState state = start.after(whatIf, move);
        for (FormerPrimary former : state.condition().former()) {
            state = state.after(whatIf, new Event.Return(Part.of(facts.resources().find(former.resource()).orElseThrow().id())));
        }
        Resource resource = facts.resources().find(move.resource()).orElseThrow();
        boolean stays = new MovableResource(state.condition(), resource).nodes().contains(move.node());
        return stays && running(state) >= running(start) ? Optional.of(state) : Optional.empty();
    }

    private long running(StableState state) {
        return state.condition().placement().keySet().stream().map(Assignment::resource)
                .filter(name -> facts.resources().find(name).orElse(null) instanceof Primitive each && !each.isFenceDevice()).count();
    }
}
