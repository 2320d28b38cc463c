package org.quorate.analysis;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.graph.SimpleGraph;
import org.quorate.model.ElementId;
import org.quorate.model.SiteLink;
import org.quorate.model.Topology;

/// Finds the site links that traffic between two sites can use: direct links if there are any, and otherwise chains.
final class SiteGraph {

    private record Key(ElementId from, ElementId to, List<ElementId> networks) {}

    private final List<SiteLink> links;
    private final Map<Key, Optional<Segment>> segments = new ConcurrentHashMap<>();

    SiteGraph(Topology topology) {
        links = topology.all(SiteLink.class).filter(link -> !link.from().equals(link.to())).toList();
    }

    List<SiteLink> direct(ElementId from, ElementId to) {
        return links.stream().filter(link -> joins(link, from, to) || joins(link, to, from)).toList();
    }

    /// Returns the segment between two different sites; empty: no links join them.
    ///
    /// @param networks the networks on which the traffic may cross, the preferred one first; empty: not known
    Optional<Segment> between(ElementId from, ElementId to, List<ElementId> networks) {
        return links.isEmpty() ? Optional.empty() : segments.computeIfAbsent(new Key(from, to, networks), this::find);
    }

    /// Whether two sites are joined only by links without a network.
    boolean divides(ElementId network) {
        return links.stream().filter(link -> !link.carries(network))
                .flatMap(link -> between(link.from(), link.to(), List.of(network)).stream())
                .anyMatch(each -> each.chain(_ -> true).isEmpty());
    }

    private Optional<Segment> find(Key key) {
        for (ElementId network : key.networks()) {
            Optional<Segment> carrying = over(link -> link.carries(network), key, Set.of());
            if (carrying.isPresent()) {
                return carrying;
            }
        }
        if (key.networks().isEmpty()) {
            return over(link -> link.networks().isEmpty(), key, Set.of()).or(() -> over(_ -> true, key, Set.of()));
        }
        return over(_ -> true, key, links.stream().filter(link -> key.networks().stream().noneMatch(link::carries))
                .map(link -> Part.of(link.id())).collect(Collectors.toSet()));
    }

    private Optional<Segment> over(Predicate<SiteLink> usable, Key key, Set<Part> blocking) {
        List<SiteLink> direct = direct(key.from(), key.to()).stream().filter(usable).toList();
        Graph<Part, Segment.Cable> graph = new SimpleGraph<>(null, () -> new Segment.Cable(Optional.empty()), false);
        graph.addVertex(Part.of(key.from()));
        graph.addVertex(Part.of(key.to()));
        for (SiteLink link : direct.isEmpty() ? links.stream().filter(usable).toList() : direct) {
            Graphs.addEdgeWithVertices(graph, Part.of(link.from()), Part.of(link.id()));
            Graphs.addEdgeWithVertices(graph, Part.of(link.id()), Part.of(link.to()));
        }
        return Optional.of(new Segment(graph, Part.of(key.from()), Part.of(key.to()), blocking)).filter(each -> each.drawn().isPresent());
    }

    private static boolean joins(SiteLink link, ElementId from, ElementId to) {
        return link.from().equals(from) && link.to().equals(to);
    }
}
