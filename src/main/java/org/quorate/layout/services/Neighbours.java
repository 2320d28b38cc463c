package org.quorate.layout.services;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.layout.Rect;
import org.quorate.model.ElementId;

/// Finds the vertex to which a key leads. A step is -1 for left or up, and 1 for right or down.
public record Neighbours(ServiceOutline outline, ServiceLayout layout) {

    /// Returns an end of the selected edge, or else the first box.
    public Optional<Vertex> start(Collection<ElementId> selected, int step) {
        return outline.graph().keysOf(selected).stream().max(Comparator.comparingInt(key -> step * outline.layer(key)))
                .map(outline.graph()::vertex)
                .or(() -> outline.lanes().stream().findFirst().flatMap(this::first));
    }

    /// Follows the shortest edge in a direction. A box without edges leads to the next box in its row.
    public Optional<Vertex> along(Vertex from, int step) {
        List<Edge> edges = outline.graph().at(from.key());
        if (edges.isEmpty()) {
            return nearest(from, (own, other) -> other.y() == own.y() && step * (other.x() - own.x()) > 0);
        }
        return edges.stream().flatMap(edge -> Stream.of(edge.from(), edge.to()))
                .filter(key -> step * (outline.layer(key) - outline.layer(from.key())) > 0)
                .min(Comparator.comparingInt((String key) -> step * outline.layer(key))
                        .thenComparingDouble(key -> distance(from.key(), key)))
                .map(outline.graph()::vertex);
    }

    public Optional<Vertex> inColumn(Vertex from, int step) {
        return nearest(from, (own, other) -> other.x() < own.right() && own.x() < other.right() && step * (other.y() - own.y()) > 0);
    }

    public Optional<Vertex> inNextLane(Vertex from, int step) {
        return outline.laneOf(from.key()).map(lane -> outline.lanes().indexOf(lane) + step)
                .filter(next -> next >= 0 && next < outline.lanes().size())
                .flatMap(next -> first(outline.lanes().get(next)));
    }

    private Optional<Vertex> first(Lane lane) {
        return lane.vertices().stream().min(Comparator.comparingInt(vertex -> outline.layer(vertex.key())));
    }

    private Optional<Vertex> nearest(Vertex from, java.util.function.BiPredicate<Rect, Rect> counts) {
        return layout.box(from.key()).flatMap(own -> layout.boxes().entrySet().stream().filter(other -> counts.test(own, other.getValue()))
                .map(Map.Entry::getKey).min(Comparator.comparingDouble(key -> distance(from.key(), key)))).map(outline.graph()::vertex);
    }

    private double distance(String one, String other) {
        return layout.box(one)
                .flatMap(own -> layout.box(other).map(box -> Math.hypot(box.centerX() - own.centerX(), box.centerY() - own.centerY())))
                .orElse(Double.MAX_VALUE);
    }
}
