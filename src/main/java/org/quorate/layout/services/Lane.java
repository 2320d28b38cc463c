package org.quorate.layout.services;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.model.Tag;

/// A row of the Services view: the resources of a tag, connected resources, or the resources without dependencies.
public record Lane(String name, List<Vertex> vertices, boolean standalone) {

    public Lane {
        vertices = List.copyOf(vertices);
    }

    /// Returns the lanes of a graph: tags first, standalone resources last.
    static List<Lane> of(ServiceGraph graph, Map<String, String> tags, Map<String, Integer> layers) {
        Map<String, List<Vertex>> tagged = new LinkedHashMap<>();
        List<Vertex> others = new ArrayList<>();
        for (Vertex vertex : graph.vertices()) {
            Optional<String> tag = vertex.isJunction()
                    ? graph.at(vertex.key()).reversed().stream().flatMap(edge -> Stream.of(edge.to(), edge.from()))
                            .filter(tags::containsKey).map(tags::get).findFirst()
                    : Optional.ofNullable(tags.get(vertex.key()));
            tag.map(name -> tagged.computeIfAbsent(name, _ -> new ArrayList<>())).orElse(others).add(vertex);
        }
        List<Lane> lanes = new ArrayList<>();
        tagged.forEach((name, vertices) -> lanes.add(new Lane(name, vertices, false)));
        Map<Boolean, List<Vertex>> alone = others.stream().collect(Collectors.partitioningBy(vertex -> graph.at(vertex.key()).isEmpty()));
        graph.components(alone.getOrDefault(false, List.of()), _ -> true)
                .forEach(vertices -> lanes.add(new Lane(name(vertices, layers), vertices, false)));
        Optional.ofNullable(alone.get(true)).filter(vertices -> !vertices.isEmpty())
                .ifPresent(vertices -> lanes.add(new Lane("Standalone", vertices, true)));
        return lanes;
    }

    private static String name(List<Vertex> vertices, Map<String, Integer> layers) {
        List<Vertex> boxes = vertices.stream().filter(vertex -> !vertex.isJunction())
                .sorted(Comparator.comparingInt(vertex -> layers.getOrDefault(vertex.key(), 0))).toList();
        return boxes.size() > 1 ? boxes.getFirst().name() + " → " + boxes.getLast().name()
                : (boxes.isEmpty() ? vertices : boxes).getFirst().name();
    }

    /// Returns the name of the first tag of each box that has one.
    static Map<String, String> tags(Facts facts, ServiceGraph graph) {
        Map<String, String> tags = new HashMap<>();
        facts.topology().all(Tag.class).forEach(tag -> facts.resources().meant(tag.name()).forEach(name -> facts.resources().find(name)
                .flatMap(resource -> graph.showing(resource.id())).ifPresent(vertex -> tags.putIfAbsent(vertex.key(), tag.name()))));
        return tags;
    }

    /// Returns the top-level resources, including all stacks of folds.
    public List<ElementId> ids() {
        return vertices.stream().flatMap(vertex -> vertex.resources().stream()).map(Resource::id).toList();
    }
}
