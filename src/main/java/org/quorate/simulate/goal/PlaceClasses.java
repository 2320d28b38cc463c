package org.quorate.simulate.goal;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Flow;
import org.quorate.analysis.Node;
import org.quorate.analysis.Part;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.goal.RestingPlaces.Place;
import org.quorate.simulate.schedule.Assignment;

/// Finds the resting places that are equivalent for one kind of failure. The services and nodes of such places are configured alike,
/// as are the other resources there. Their paths have the same kinds of single points, and the failures of their hosts have
/// the same quorum and fencing.
final class PlaceClasses {

    private final SearchContext context;
    private final Facts facts;
    private final Map<Node, Set<Object>> exposures = new HashMap<>();
    /// The top-level resources that start on each node.
    private final Map<String, Set<String>> residents = new HashMap<>();
    private final Map<Object, Integer> numbers = new HashMap<>();
    private final Map<Node, Integer> nodeClasses = new HashMap<>();
    private final Map<String, Integer> resourceClasses = new HashMap<>();
    private final Map<Object, Integer> pathClasses = new HashMap<>();

    PlaceClasses(SearchContext context, List<GoalFailure> failures) {
        this.context = context;
        facts = context.whatIf().facts();
        context.whatIf().running().placement().forEach((instance, node) -> facts.resources().find(Assignment.resource(instance))
                .filter(each -> each instanceof Primitive primitive && !primitive.isFenceDevice())
                .ifPresent(each -> residents.computeIfAbsent(node, _ -> new HashSet<>()).add(facts.resources().outermost(each).name())));
        for (GoalFailure failure : failures) {
            List<Node> lost = context.runner().plan(failure).lost();
            int signature = lost.isEmpty() ? 0 : number(context.runner().signature(failure));
            for (int i = 0; i < lost.size(); i++) {
                // The node that is fenced last waits longest.
                exposures.computeIfAbsent(lost.get(i), _ -> new HashSet<>()).add(List.of(signature, i == lost.size() - 1));
            }
        }
    }

    int of(Node node) {
        return nodeClasses.computeIfAbsent(node,
                _ -> number(List.of(context.shapes().get().of(node.name()), exposures.getOrDefault(node, Set.of()))));
    }

    int of(Place place) {
        return number(List.of(on(place.service().resource(), place.node()),
                context.places().vm(place.node()).map(vm -> on(vm, place.host()))));
    }

    private int on(Resource resource, Node node) {
        int alike = resourceClasses.computeIfAbsent(resource.name(),
                name -> number(List.of(context.shapes().get().of(name), flows(resource, node).map(PlaceClasses::farEnd).toList())));
        Set<String> present = residents.getOrDefault(node.name(), Set.of());
        return pathClasses.computeIfAbsent(List.of(alike, node, present.contains(resource.name())),
                _ -> number(List.of(alike, of(node), flows(resource, node).map(this::singlePoints).toList(), present.stream()
                        .filter(other -> !other.equals(resource.name())).map(context.shapes().get()::of).collect(Collectors.toSet()))));
    }

    private Stream<Flow> flows(Resource resource, Node node) {
        return facts.resources().primitives(resource).flatMap(primitive -> facts.flows().of(primitive, node).stream());
    }

    private static Object farEnd(Flow flow) {
        return flow.purpose() == Flow.Purpose.CLIENTS ? flow.source() : flow.destinations();
    }

    private List<Part.Aspect> singlePoints(Flow flow) {
        return facts.routes().of(flow).singlePoints().stream().map(Part::aspect).sorted().toList();
    }

    private int number(Object key) {
        return numbers.computeIfAbsent(key, _ -> numbers.size());
    }
}
