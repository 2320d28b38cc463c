package org.quorate.rules.resources;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jgrapht.Graph;
import org.jgrapht.alg.connectivity.ConnectivityInspector;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.Pseudograph;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Clone;
import org.quorate.model.Constraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;

/// Resources that groups and constraints join, directly or in a chain. Nothing says where one stack runs beside another.
///
/// @param parts in document order
record Stack(List<Primitive> parts) {

    /// An order counts as well, since RES-11 and RES-26 speak of what is only ordered.
    static List<Stack> all(Facts facts) {
        Resources resources = facts.resources();
        Graph<String, DefaultEdge> graph = new Pseudograph<>(DefaultEdge.class);
        resources.all().forEach(each -> graph.addVertex(each.name()));
        resources.all().forEach(each -> graph.addEdge(each.name(), resources.outermost(each).name()));
        Stream<OrderConstraint> orders = facts.startOrder().orders().stream()
                .filter(order -> order.firstAction().equals(Optional.of("promote"))
                        || order.resources().stream().flatMap(name -> resources.find(name).stream()).map(resources::outermost)
                                .noneMatch(Clone.class::isInstance));
        Stream.<Constraint>concat(facts.colocations().all().stream(), orders).map(Constraint::resources)
                .filter(names -> names.stream().allMatch(resources::exists))
                .forEach(names -> graph.addEdge(names.getFirst(), names.getLast()));
        List<Set<String>> joined = new ConnectivityInspector<>(graph).connectedSets();
        Map<String, Integer> numbers = new HashMap<>();
        IntStream.range(0, joined.size()).forEach(number -> joined.get(number).forEach(name -> numbers.put(name, number)));
        return facts.topology().all(Primitive.class).filter(each -> !facts.isFenceDevice(each))
                .collect(Collectors.groupingBy(each -> numbers.getOrDefault(each.name(), -1), LinkedHashMap::new, Collectors.toList()))
                .values().stream().map(Stack::new).toList();
    }

    boolean has(Predicate<Primitive> kind) {
        return parts.stream().anyMatch(kind);
    }

    /// Whether it has only what others are to use, and what watches that.
    boolean isBare(Facts facts) {
        return parts.stream().allMatch(each -> facts.agent(each).is(AgentTrait.ADDRESS) || facts.agent(each).is(AgentTrait.STORAGE)
                || facts.agent(each).is(AgentTrait.WATCHER) || facts.agent(each).is(AgentTrait.CONNECTIVITY));
    }
}
