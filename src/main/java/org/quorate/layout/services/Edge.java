package org.quorate.layout.services;

import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.model.ElementId;

/// A dependency between two vertices. It leads from the resource that starts first, or from the primary of a colocation.
///
/// @param labels      the differences from a plain mandatory constraint, such as `optional`
/// @param constraints the constraints that the edge shows
public record Edge(String from, String to, Set<Kind> kinds, List<String> labels, List<ElementId> constraints) {

    /// Describes how an edge is drawn.
    public enum Kind {
        ORDER, COLOCATION, ANTI_COLOCATION,
        /// from the resource of a guest or remote node to a resource that is located only there
        HOSTS,
        /// the ordering constraint that closes an ordering loop
        LOOP,
        /// a part of a resource set
        SET
    }

    public Edge {
        kinds = Collections.unmodifiableSet(EnumSet.copyOf(kinds));
        labels = labels.stream().distinct().toList();
        constraints = constraints.stream().distinct().toList();
    }

    public boolean is(Kind kind) {
        return kinds.contains(kind);
    }

    public String label() {
        return String.join(", ", labels);
    }

    /// Returns whether the edge determines columns.
    boolean isSequence() {
        return (is(Kind.ORDER) || is(Kind.HOSTS)) && !is(Kind.LOOP);
    }

    Edge between(String newFrom, String newTo) {
        return new Edge(newFrom, newTo, kinds, labels, constraints);
    }

    /// Joins the edges with the same ends and direction. An anti-colocation keeps its own edge.
    static List<Edge> merged(Stream<Edge> edges) {
        Map<List<Object>, Edge> merged = new LinkedHashMap<>();
        edges.filter(edge -> !edge.from.equals(edge.to))
                .forEach(edge -> merged.merge(List.of(edge.from, edge.to, edge.is(Kind.ANTI_COLOCATION)), edge, Edge::with));
        return List.copyOf(merged.values());
    }

    private Edge with(Edge other) {
        Set<Kind> both = EnumSet.copyOf(kinds);
        both.addAll(other.kinds);
        if (both.contains(Kind.ORDER)) {
            both.remove(Kind.HOSTS);
        }
        return new Edge(from, to, both, Stream.concat(labels.stream(), other.labels.stream()).toList(),
                Stream.concat(constraints.stream(), other.constraints.stream()).toList());
    }
}
