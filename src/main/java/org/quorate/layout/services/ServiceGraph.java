package org.quorate.layout.services;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.ElementId;

/// The top-level resources of a design and their dependencies, in configuration order. Immutable.
public final class ServiceGraph {

    private final Map<String, Vertex> vertices = new LinkedHashMap<>();
    private final Map<ElementId, Vertex> showing = new HashMap<>();
    private final Map<String, List<Edge>> incident = new HashMap<>();
    private final List<Edge> edges;
    private final List<Edge> omitted;

    ServiceGraph(Collection<Vertex> vertices, List<Edge> edges) {
        this(vertices, edges, List.of());
    }

    private ServiceGraph(Collection<Vertex> vertices, List<Edge> edges, List<Edge> omitted) {
        this.edges = edges;
        this.omitted = omitted;
        for (Vertex vertex : vertices) {
            this.vertices.put(vertex.key(), vertex);
            vertex.contents().forEach(id -> showing.putIfAbsent(id, vertex));
        }
        for (Edge edge : edges) {
            incident.computeIfAbsent(edge.from(), _ -> new ArrayList<>()).add(edge);
            incident.computeIfAbsent(edge.to(), _ -> new ArrayList<>()).add(edge);
        }
    }

    /// @param infrastructure whether fence devices and connection resources get boxes
    public static ServiceGraph of(Facts facts, boolean infrastructure) {
        return new GraphReading(facts, infrastructure).graph();
    }

    public Collection<Vertex> vertices() {
        return Collections.unmodifiableCollection(vertices.values());
    }

    public List<Vertex> boxes() {
        return vertices.values().stream().filter(vertex -> !vertex.isJunction()).toList();
    }

    public List<Edge> edges() {
        return edges;
    }

    /// Returns the edges that others imply. They are not among [#edges], and take no part in the layout.
    public List<Edge> omitted() {
        return omitted;
    }

    /// Returns the edges at a vertex, including the omitted ones.
    public List<Edge> allAt(String key) {
        return Stream.concat(at(key).stream(), omitted.stream().filter(edge -> edge.from().equals(key) || edge.to().equals(key))).toList();
    }

    /// Returns the graph that omits the edges which show only some of the given constraints.
    ServiceGraph omitting(Set<ElementId> constraints) {
        Predicate<Edge> isOmitted = edge -> !edge.is(Edge.Kind.LOOP) && constraints.containsAll(edge.constraints());
        return new ServiceGraph(vertices.values(), edges.stream().filter(isOmitted.negate()).toList(),
                edges.stream().filter(isOmitted).toList());
    }

    public Vertex vertex(String key) {
        return Objects.requireNonNull(vertices.get(key), key);
    }

    /// Returns the edges that begin or end at a vertex.
    public List<Edge> at(String key) {
        return Collections.unmodifiableList(incident.getOrDefault(key, List.of()));
    }

    public Optional<Vertex> showing(ElementId id) {
        return Optional.ofNullable(showing.get(id));
    }

    /// Returns the keys of the vertices that show objects, and of the ends of the edges that do.
    public Set<String> keysOf(Collection<ElementId> ids) {
        Set<String> keys = new LinkedHashSet<>();
        ids.forEach(id -> showing(id).ifPresent(vertex -> keys.add(vertex.key())));
        Set<ElementId> others = ids.stream().filter(id -> !showing.containsKey(id)).collect(Collectors.toSet());
        Stream.concat(edges.stream(), omitted.stream()).filter(edge -> edge.constraints().stream().anyMatch(others::contains))
                .forEach(edge -> keys.addAll(List.of(edge.from(), edge.to())));
        return keys;
    }

    /// Returns the given vertices and all that they depend on, directly or indirectly.
    public Set<String> upstream(Set<String> keys) {
        return reached(keys, Edge::from);
    }

    /// Returns the given vertices and all that depend on them.
    public Set<String> downstream(Set<String> keys) {
        return reached(keys, Edge::to);
    }

    private Set<String> reached(Set<String> start, Function<Edge, String> end) {
        Set<String> reached = new LinkedHashSet<>(start);
        Deque<String> open = new ArrayDeque<>(start);
        while (!open.isEmpty()) {
            at(open.pop()).stream().filter(edge -> !edge.is(Edge.Kind.ANTI_COLOCATION)).map(end).filter(reached::add).forEach(open::add);
        }
        return reached;
    }

    /// Returns the part with the given vertices, and with the junctions between them.
    public ServiceGraph keeping(Set<String> keys) {
        Predicate<String> kept = key -> keys.contains(key)
                || vertex(key).isJunction()
                        && at(key).stream().filter(edge -> keys.contains(edge.from()) || keys.contains(edge.to())).count() > 1;
        return new ServiceGraph(vertices.values().stream().filter(vertex -> kept.test(vertex.key())).toList(),
                edges.stream().filter(edge -> kept.test(edge.from()) && kept.test(edge.to())).toList());
    }

    /// Returns the graph in which each of the folds has one box for each position of its stacks.
    public ServiceGraph folding(List<Fold> folds) {
        Map<String, Vertex> into = new HashMap<>();
        folds.forEach(fold -> fold.positions().forEach(position -> {
            Vertex all = new Vertex(position.getFirst().key(), position.stream().flatMap(each -> each.resources().stream()).toList(),
                    position.stream().flatMap(each -> each.contents().stream()).collect(Collectors.toCollection(LinkedHashSet::new)));
            position.forEach(each -> into.put(each.key(), all));
        }));
        Function<String, Vertex> shown = key -> into.getOrDefault(key, vertex(key));
        return new ServiceGraph(vertices.keySet().stream().filter(key -> shown.apply(key).key().equals(key)).map(shown).toList(),
                Edge.merged(edges.stream().map(edge -> edge.between(shown.apply(edge.from()).key(), shown.apply(edge.to()).key()))));
    }

    /// Splits vertices into connected groups, each in configuration order.
    List<List<Vertex>> components(List<Vertex> some, Predicate<Edge> connects) {
        Map<String, List<Vertex>> groups = new HashMap<>();
        Set<String> open = some.stream().map(Vertex::key).collect(Collectors.toCollection(HashSet::new));
        List<List<Vertex>> components = new ArrayList<>();
        for (Vertex first : some) {
            if (open.remove(first.key())) {
                List<Vertex> component = new ArrayList<>();
                components.add(component);
                Deque<String> next = new ArrayDeque<>(List.of(first.key()));
                while (!next.isEmpty()) {
                    String key = next.pop();
                    groups.put(key, component);
                    at(key).stream().filter(connects).flatMap(edge -> Stream.of(edge.from(), edge.to())).filter(open::remove)
                            .forEach(next::add);
                }
            }
            Objects.requireNonNull(groups.get(first.key())).add(first);
        }
        return components;
    }
}
