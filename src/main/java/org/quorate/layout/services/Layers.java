package org.quorate.layout.services;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Assigns vertices to layers, in start order. Boxes have even layers; a junction has the odd layer between two columns.
final class Layers {

    private final ServiceGraph graph;
    private final Map<String, Integer> layers = new HashMap<>();

    private Layers(ServiceGraph graph) {
        this.graph = graph;
    }

    static Map<String, Integer> of(ServiceGraph graph) {
        Layers layers = new Layers(graph);
        layers.byOrder();
        layers.byColocation();
        for (List<Vertex> component : graph.components(List.copyOf(graph.vertices()), _ -> true)) {
            int shift = Math.floorDiv(component.stream().mapToInt(vertex -> layers.layer(vertex.key())).min().orElse(0), 2) * 2;
            component.forEach(vertex -> layers.layers.put(vertex.key(), layers.layer(vertex.key()) - shift));
        }
        return layers.layers;
    }

    /// Follows the longest chain. A vertex without prerequisites then moves up to its first dependent.
    private void byOrder() {
        List<String> sorted = sorted(Edge::isSequence).stream().filter(key -> graph.at(key).stream().anyMatch(Edge::isSequence)).toList();
        List<String> movable = new ArrayList<>();
        for (String key : sorted) {
            Optional<Integer> last = before(key, Edge::isSequence).max(Integer::compare);
            layers.put(key, beside(key, last.orElse(-1), 1));
            if (last.isEmpty() || graph.vertex(key).isJunction()) {
                movable.add(key);
            }
        }
        for (String key : movable.reversed()) {
            after(key, Edge::isSequence).filter(layer -> layer > layer(key)).min(Integer::compare)
                    .ifPresent(first -> layers.put(key, beside(key, first, -1)));
        }
    }

    /// Places the vertices without ordering constraints after their primaries, or else before their first dependent.
    private void byColocation() {
        for (String key : sorted(_ -> true)) {
            if (!layers.containsKey(key)) {
                layers.put(key, before(key, _ -> true).max(Integer::compare).map(last -> beside(key, last, 1))
                        .or(() -> after(key, _ -> true).min(Integer::compare).map(first -> beside(key, first, -1)))
                        .orElseGet(() -> beside(key, -1, 1)));
            }
        }
    }

    private int layer(String key) {
        return layers.getOrDefault(key, 0);
    }

    private Stream<Integer> before(String key, Predicate<Edge> counts) {
        return graph.at(key).stream().filter(counts).filter(edge -> edge.to().equals(key)).map(Edge::from).filter(layers::containsKey)
                .map(this::layer);
    }

    private Stream<Integer> after(String key, Predicate<Edge> counts) {
        return successors(key, counts).filter(layers::containsKey).map(this::layer);
    }

    private Stream<String> successors(String key, Predicate<Edge> counts) {
        return graph.at(key).stream().filter(counts).filter(edge -> edge.from().equals(key)).map(Edge::to);
    }

    /// Returns the nearest layer in a direction that can hold a vertex.
    private int beside(String key, int layer, int direction) {
        int next = layer + direction;
        return (Math.floorMod(next, 2) == 1) == graph.vertex(key).isJunction() ? next : next + direction;
    }

    /// Sorts the vertices topologically by a depth-first search, so only an edge that closes a cycle leads backwards.
    private List<String> sorted(Predicate<Edge> counts) {
        List<String> finished = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        Deque<Map.Entry<String, Iterator<String>>> path = new ArrayDeque<>();
        Consumer<String> visit = key -> {
            if (seen.add(key)) {
                path.push(Map.entry(key, successors(key, counts).iterator()));
            }
        };
        for (Vertex start : graph.vertices()) {
            visit.accept(start.key());
            while (!path.isEmpty()) {
                Iterator<String> next = path.element().getValue();
                if (next.hasNext()) {
                    visit.accept(next.next());
                } else {
                    finished.add(path.pop().getKey());
                }
            }
        }
        return finished.reversed();
    }
}
