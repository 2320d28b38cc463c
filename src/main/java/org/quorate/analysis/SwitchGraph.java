package org.quorate.analysis;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jgrapht.Graph;
import org.jgrapht.alg.connectivity.ConnectivityInspector;
import org.jgrapht.graph.AsSubgraph;
import org.jgrapht.graph.SimpleGraph;
import org.quorate.model.ElementId;
import org.quorate.model.PlaceTree;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// Finds the uplinks that traffic between two switches can use. The network itself is a vertex, its core: it joins the switches that name
/// no uplinks.
final class SwitchGraph {

    private record Key(ElementId network, ElementId from, ElementId to, boolean withinSites) {}

    private final Topology topology;
    private final SiteGraph sites;
    private final List<Switch> switches;
    private final boolean hasUplinks;
    private final Map<ElementId, Graph<Part, Segment.Cable>> graphs = new ConcurrentHashMap<>();
    private final Map<ElementId, Graph<Part, Segment.Cable>> localGraphs = new ConcurrentHashMap<>();
    private final Map<Key, Optional<Segment>> segments = new ConcurrentHashMap<>();

    SwitchGraph(Topology topology, SiteGraph sites) {
        this.topology = topology;
        this.sites = sites;
        switches = topology.all(Switch.class).toList();
        hasUplinks = switches.stream().anyMatch(each -> !each.uplinks().isEmpty());
    }

    /// Without uplinks, all switches are connected and no segment is needed.
    boolean hasUplinks() {
        return hasUplinks;
    }

    /// Returns the segment between two switches, either of which may be the network's core; empty: no uplinks join them.
    ///
    /// @param withinSites whether the traffic continues on a site link. Those end at the switches without uplinks in their own site
    Optional<Segment> between(ElementId network, ElementId from, ElementId to, boolean withinSites) {
        return segments.computeIfAbsent(new Key(network, from, to, withinSites), _ -> {
            Graph<Part, Segment.Cable> graph =
                    (withinSites ? localGraphs : graphs).computeIfAbsent(network, _ -> graph(network, withinSites));
            if (!graph.containsVertex(Part.of(from)) || !graph.containsVertex(Part.of(to))) {
                return Optional.empty();
            }
            Set<Part> blocking =
                    switches.stream().filter(each -> !each.carries(network)).map(each -> Part.of(each.id())).collect(Collectors.toSet());
            return Optional.of(new Segment(graph, Part.of(from), Part.of(to), blocking)).filter(each -> each.drawn().isPresent());
        });
    }

    /// Whether two switches with a network are joined only through switches without it.
    boolean divides(ElementId network) {
        Graph<Part, Segment.Cable> drawn = graphs.computeIfAbsent(network, _ -> graph(network, false));
        Set<Part> carriers = new HashSet<>(drawn.vertexSet());
        switches.stream().filter(each -> !each.carries(network)).forEach(each -> carriers.remove(Part.of(each.id())));
        long joined =
                new ConnectivityInspector<>(drawn).connectedSets().stream().filter(each -> !Collections.disjoint(each, carriers)).count();
        return new ConnectivityInspector<>(new AsSubgraph<>(drawn, carriers)).connectedSets().size() > joined;
    }

    private Graph<Part, Segment.Cable> graph(ElementId network, boolean withinSites) {
        Graph<Part, Segment.Cable> graph = new SimpleGraph<>(null, null, false);
        graph.addVertex(Part.of(network));
        switches.forEach(each -> graph.addVertex(Part.of(each.id())));
        for (Switch each : switches) {
            List<ElementId> uplinks = each.uplinks().stream().filter(other -> !withinSites || !areApart(each.id(), other)).toList();
            for (ElementId other : uplinks.isEmpty() ? List.of(network) : uplinks) {
                if (!other.equals(each.id()) && graph.containsVertex(Part.of(other))) {
                    graph.addEdge(Part.of(each.id()), Part.of(other), new Segment.Cable(crossing(each.id(), other, network)));
                }
            }
        }
        return graph;
    }

    private boolean areApart(ElementId one, ElementId other) {
        Optional<ElementId> from = PlaceTree.of(topology).site(one);
        Optional<ElementId> to = PlaceTree.of(topology).site(other);
        return from.isPresent() && to.isPresent() && !from.equals(to);
    }

    private Optional<Segment> crossing(ElementId one, ElementId other, ElementId network) {
        Optional<ElementId> from = PlaceTree.of(topology).site(one);
        Optional<ElementId> to = PlaceTree.of(topology).site(other);
        return from.isEmpty() || to.isEmpty() || from.equals(to) ? Optional.empty()
                : sites.between(from.get(), to.get(), List.of(network));
    }
}
