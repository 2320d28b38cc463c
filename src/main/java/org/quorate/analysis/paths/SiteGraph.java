package org.quorate.analysis.paths;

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
import org.quorate.analysis.hardware.Part;
import org.quorate.model.ElementId;
import org.quorate.model.SiteCable;
import org.quorate.model.SiteCables;
import org.quorate.model.SiteLink;
import org.quorate.model.Topology;

/// Finds the site links that traffic between two sites can use: direct links if there are any, and otherwise chains.
public final class SiteGraph {

    private record Key(ElementId from, ElementId to, List<ElementId> networks) {}

    private final List<SiteLink> links;
    private final SiteCables cables;
    private final Map<Key, Optional<Segment>> mixedChains = new ConcurrentHashMap<>();
    private final Map<Key, Optional<Segment>> segments = new ConcurrentHashMap<>();

    public SiteGraph(Topology topology) {
        links = topology.all(SiteLink.class).filter(link -> !link.from().equals(link.to())).toList();
        cables = SiteCables.of(topology);
    }

    public List<SiteLink> direct(ElementId from, ElementId to) {
        return links.stream().filter(link -> joins(link, from, to) || joins(link, to, from)).toList();
    }

    /// Returns the segment between two different sites; empty: no links join them.
    ///
    /// @param networks the networks on which the traffic may cross, the preferred one first; empty: not known
    public Optional<Segment> between(ElementId from, ElementId to, List<ElementId> networks) {
        return links.isEmpty() ? Optional.empty() : segments.computeIfAbsent(new Key(from, to, networks), this::find);
    }

    /// Returns the segment between two sites that only a chain of both links and cables joins; empty: there is none for the networks.
    Optional<Segment> overLinksAndCables(ElementId from, ElementId to, List<ElementId> networks) {
        return links.isEmpty() || cables.all().isEmpty() ? Optional.empty()
                : mixedChains.computeIfAbsent(new Key(from, to, networks), this::findMixedChain);
    }

    private Optional<Segment> findMixedChain(Key key) {
        if (cables.joinedTo(key.from()).contains(key.to())) {
            return Optional.empty();
        }
        List<ElementId> networks = key.networks();
        Graph<Part, Segment.Cable> graph =
                graph(key, links.stream().filter(link -> networks.isEmpty() || networks.stream().anyMatch(link::carries)).toList());
        for (SiteCable cable : cables.all()) {
            if (networks.isEmpty() || networks.stream().anyMatch(cable::carries)) {
                addChain(graph, List.of(Part.of(cable.sites().getFirst()), Part.of(cable.first().id()),
                        Part.cable(cable.first().id(), cable.number()), Part.of(cable.second().id()), Part.of(cable.sites().getLast())));
            }
        }
        return segment(graph, key, Set.of());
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
        return segment(graph(key, direct.isEmpty() ? links.stream().filter(usable).toList() : direct), key, blocking);
    }

    private static Graph<Part, Segment.Cable> graph(Key key, List<SiteLink> usable) {
        Graph<Part, Segment.Cable> graph = new SimpleGraph<>(null, () -> new Segment.Cable(Optional.empty()), false);
        graph.addVertex(Part.of(key.from()));
        graph.addVertex(Part.of(key.to()));
        usable.forEach(link -> addChain(graph, List.of(Part.of(link.from()), Part.of(link.id()), Part.of(link.to()))));
        return graph;
    }

    private static void addChain(Graph<Part, Segment.Cable> graph, List<Part> parts) {
        for (int i = 1; i < parts.size(); i++) {
            Graphs.addEdgeWithVertices(graph, parts.get(i - 1), parts.get(i));
        }
    }

    private static Optional<Segment> segment(Graph<Part, Segment.Cable> graph, Key key, Set<Part> blocking) {
        return Optional.of(new Segment(graph, Part.of(key.from()), Part.of(key.to()), blocking)).filter(each -> each.drawn().isPresent());
    }

    private static boolean joins(SiteLink link, ElementId from, ElementId to) {
        return link.from().equals(from) && link.to().equals(to);
    }
}
