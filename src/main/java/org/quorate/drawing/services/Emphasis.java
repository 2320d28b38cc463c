package org.quorate.drawing.services;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.layout.services.Edge;
import org.quorate.layout.services.ServiceGraph;
import org.quorate.layout.services.Vertex;
import org.quorate.model.ElementId;

/// The selected vertices and edges, and the vertices that are upstream or downstream of the selection.
record Emphasis(Set<ElementId> ids, Set<String> selected, Set<String> upstream, Set<String> downstream) {

    static Emphasis of(ServiceGraph graph, Set<ElementId> ids) {
        Set<String> selected = ids.stream().flatMap(id -> graph.showing(id).stream()).map(Vertex::key).collect(Collectors.toSet());
        Set<String> boxes = selected.stream().filter(key -> !graph.vertex(key).isJunction()).collect(Collectors.toSet());
        return new Emphasis(ids, selected, graph.upstream(boxes), graph.downstream(boxes));
    }

    boolean isRelated(String key) {
        return upstream.contains(key) || downstream.contains(key);
    }

    EdgeLook.Tone tone(Edge edge, boolean dimmed) {
        if (edge.constraints().stream().anyMatch(ids::contains)) {
            return EdgeLook.Tone.SELECTED;
        }
        boolean related = !edge.is(Edge.Kind.ANTI_COLOCATION) && (upstream.contains(edge.to()) || downstream.contains(edge.from()));
        return related ? EdgeLook.Tone.RELATED : dimmed ? EdgeLook.Tone.DIMMED : EdgeLook.Tone.PLAIN;
    }

    /// Returns the legend's text for related boxes.
    Optional<String> text(ServiceGraph graph) {
        List<Vertex> boxes = selected.stream().map(graph::vertex).filter(vertex -> !vertex.isJunction()).toList();
        return boxes.isEmpty() ? Optional.empty() : Optional.of("Upstream (%d) and downstream (%d) of %s"
                .formatted(count(graph, upstream), count(graph, downstream),
                        boxes.size() == 1 ? boxes.getFirst().name() : "the selection"));
    }

    private int count(ServiceGraph graph, Set<String> keys) {
        return keys.stream().filter(key -> !selected.contains(key)).mapToInt(key -> graph.vertex(key).resources().size()).sum();
    }
}
