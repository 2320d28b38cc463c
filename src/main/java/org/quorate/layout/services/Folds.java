package org.quorate.layout.services;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Resource;

/// Finds identical stacks by colour refinement: two boxes keep one colour while their resources and their neighbours' colours are equal.
public final class Folds {

    private static final int LEAST = 3;

    private final ServiceGraph graph;
    private Map<String, Integer> colours = Map.of();
    private final Map<Integer, Integer> sizes = new HashMap<>();

    private Folds(ServiceGraph graph) {
        this.graph = graph;
    }

    /// @param peculiarity further properties that must be equal, such as the findings of a box
    public static List<Fold> in(ServiceGraph graph, Resources resources, Function<Vertex, Object> peculiarity) {
        Folds folds = new Folds(graph);
        int count = folds.colour(vertex -> vertex.isJunction() ? vertex.key()
                : List.of(shape(vertex.resources().getFirst(), resources), peculiarity.apply(vertex)));
        for (int before = 0; count != before; count = folds.colour(folds::surroundings)) {
            before = count;
        }
        return folds.folds();
    }

    private static List<Object> shape(Resource resource, Resources resources) {
        return List.of(resource.getClass(), resource instanceof Clone clone && clone.isPromotable(),
                resource instanceof Bundle bundle ? bundle.container().options() : "",
                resources.primitives(resource).map(primitive -> List.of(primitive.agent(), primitive.operations().stream()
                        .map(operation -> List.of(operation.name(), operation.interval(), operation.options()))
                        .collect(Collectors.toSet()))).toList());
    }

    /// Returns the number of colours.
    private int colour(Function<Vertex, Object> signature) {
        Map<Object, Integer> known = new HashMap<>();
        Map<String, Integer> next = new HashMap<>();
        graph.vertices().forEach(vertex -> next.put(vertex.key(), known.computeIfAbsent(signature.apply(vertex), _ -> known.size())));
        colours = next;
        return known.size();
    }

    private int colour(String key) {
        return colours.getOrDefault(key, -1);
    }

    private Object surroundings(Vertex vertex) {
        return List.of(colour(vertex.key()), neighbours(vertex, this::colour));
    }

    private Map<Object, Long> neighbours(Vertex vertex, Function<String, Object> described) {
        return graph.at(vertex.key()).stream().collect(Collectors.groupingBy(edge -> {
            boolean leaves = edge.from().equals(vertex.key());
            return List.of(leaves, edge.kinds(), edge.labels(), described.apply(leaves ? edge.to() : edge.from()));
        }, Collectors.counting()));
    }

    private int size(String key) {
        return sizes.getOrDefault(colour(key), 0);
    }

    /// A stack consists of connected boxes whose colours are equally frequent. Stacks fold if their outer neighbours are the same.
    private List<Fold> folds() {
        colours.values().forEach(colour -> sizes.merge(colour, 1, Integer::sum));
        Map<Object, List<List<Vertex>>> alike = new LinkedHashMap<>();
        List<Vertex> frequent = graph.boxes().stream().filter(vertex -> size(vertex.key()) >= LEAST).toList();
        for (List<Vertex> stack : graph.components(frequent, edge -> size(edge.from()) == size(edge.to()))) {
            Set<String> own = stack.stream().map(Vertex::key).collect(Collectors.toSet());
            if (own.stream().map(this::colour).distinct().count() == own.size()) {
                List<Vertex> sorted = stack.stream().sorted(Comparator.comparingInt(vertex -> colour(vertex.key()))).toList();
                alike.computeIfAbsent(sorted.stream().map(vertex -> List.of(colour(vertex.key()),
                        neighbours(vertex, key -> own.contains(key) ? colour(key) : key))).toList(), _ -> new ArrayList<>()).add(sorted);
            }
        }
        return alike.values().stream().filter(stacks -> stacks.size() >= LEAST)
                .map(stacks -> new Fold(IntStream.range(0, stacks.getFirst().size())
                        .mapToObj(position -> stacks.stream().map(stack -> stack.get(position)).toList()).toList())).toList();
    }
}
