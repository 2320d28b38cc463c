package org.quorate.simulate.goal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Attachment;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Flow;
import org.quorate.analysis.Node;
import org.quorate.analysis.Part;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.simulate.goal.RestingPlaces.Place;
import org.quorate.simulate.whatif.event.Event;

/// Shares simulations among the many failures that concern one resource, remote node or guest node of a large design.
///
/// Two such failures are alike if the services there have equivalent resting places. A result is shared only if it affects
/// no other service.
final class LocalFailures {

    /// @param services those that the failure concerns
    private record Local(GoalFailure failure, Object key, List<String> services) {
    }

    private final SearchContext context;
    private final Facts facts;
    private final PlaceClasses classes;
    private final Map<Node, List<Place>> placesByNode;
    private final Map<String, Set<Integer>> serviceClasses = new HashMap<>();
    /// The objects that resources connect to. Their failures are never local.
    private final Set<ElementId> servers;
    private final Collection<List<Local>> groups;

    LocalFailures(SearchContext context, PlaceClasses classes, List<GoalFailure> failures) {
        this.context = context;
        this.classes = classes;
        facts = context.whatIf().facts();
        placesByNode = context.allPlaces().values().stream().flatMap(List::stream).filter(place -> place.move().isEmpty())
                .collect(Collectors.groupingBy(Place::node));
        servers = facts.topology().all(Primitive.class).flatMap(each -> facts.flows().of(each, facts.nodes().all().getFirst()).stream())
                .filter(flow -> flow.purpose() != Flow.Purpose.CLIENTS).flatMap(flow -> flow.destinations().stream())
                .flatMap(end -> end.needs().stream()).map(Part::element).collect(Collectors.toSet());
        groups = failures.stream().map(this::local).collect(Collectors.groupingBy(Local::key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /// Returns one failure of each group.
    List<GoalFailure> examples() {
        return groups.stream().map(group -> group.getFirst().failure()).toList();
    }

    /// Returns the trials of all failures in the start state.
    List<GoalTrial> run(String phase) {
        StableState start = context.places().start();
        List<GoalTrial> trials = new ArrayList<>(context.runner().run(phase, start, examples()));
        Map<GoalFailure, List<GoalTrial>> simulated = trials.stream().collect(Collectors.groupingBy(GoalTrial::failure));
        List<GoalFailure> unshared = new ArrayList<>();
        for (List<Local> group : groups) {
            List<String> services = group.getFirst().services();
            List<GoalTrial> known = simulated.getOrDefault(group.getFirst().failure(), List.of());
            for (Local other : group.subList(1, group.size())) {
                if (known.stream().allMatch(trial -> services.contains(trial.service()))) {
                    known.forEach(trial -> trials.add(new GoalTrial(other.services().get(services.indexOf(trial.service())), List.of(), "",
                            other.failure(), trial.effect())));
                } else {
                    unshared.add(other.failure());
                }
            }
        }
        trials.addAll(context.runner().run(phase, start, unshared));
        return trials;
    }

    private Local local(GoalFailure failure) {
        Part part = failure.parts().getFirst();
        if (failure.events().getFirst() instanceof Event.Crash crash && crash.at().isEmpty() && !servers.contains(part.element())) {
            Primitive primitive = facts.topology().find(part.element(), Primitive.class).orElseThrow();
            List<Place> own = context.allPlaces().getOrDefault(facts.resources().outermost(primitive).name(), List.of());
            return local(failure, context.shapes().get().of(primitive.name()), primitive.guestNode().flatMap(facts.nodes()::find)
                    .map(placesByNode::get).orElse(own.stream().filter(place -> place.move().isEmpty()).toList()));
        }
        Optional<Node> node = facts.nodes().on(part.element()).filter(each -> !each.isClusterNode() && part.aspect() == Part.Aspect.PORT);
        if (node.isEmpty() || servers.contains(part.element())) {
            return new Local(failure, failure, List.of());
        }
        List<ElementId> networks = facts.endpoints().of(node.get()).attachments().stream().map(Attachment::network).toList();
        return local(failure, List.of(part.number(), networks, classes.of(node.get()), context.runner().signature(failure)),
                placesByNode.getOrDefault(node.get(), List.of()));
    }

    private Local local(GoalFailure failure, Object failed, List<Place> places) {
        List<String> services = places.stream().map(place -> place.service().name()).toList();
        return new Local(failure,
                List.of(failed, places.stream().map(classes::of).toList(), services.stream().map(this::classesOf).toList()),
                services);
    }

    private Set<Integer> classesOf(String service) {
        return serviceClasses.computeIfAbsent(service,
                _ -> context.allPlaces().getOrDefault(service, List.of()).stream().map(classes::of).collect(Collectors.toSet()));
    }
}
