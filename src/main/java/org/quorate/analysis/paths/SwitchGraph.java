package org.quorate.analysis.paths;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.connectivity.ConnectivityInspector;
import org.jgrapht.graph.AsSubgraph;
import org.jgrapht.graph.SimpleGraph;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.PlaceTree;
import org.quorate.model.Site;
import org.quorate.model.SiteCable;
import org.quorate.model.SiteCables;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.Topology;

/// Finds the uplinks that traffic between two switches can use. The network itself is a vertex, its core: it joins the switches that name
/// no uplinks, and those of [SwitchPairs].
///
/// A [SiteCable] has no direction, so it does not count as the uplink of either switch. Each site with such a cable is the core of its
/// own switches, and its [Exit] joins it to the core of the network.
final class SwitchGraph {

    /// The traffic for which a graph is built.
    ///
    /// @param from        the site where it begins; empty: not known
    /// @param to          the site where it ends
    /// @param isRouted    whether it passes a gateway, or comes from clients
    /// @param withinSites whether it continues on a site link. Those end at the switches without uplinks in their own site
    record Trip(Optional<ElementId> from, Optional<ElementId> to, boolean isRouted, boolean withinSites) {

        static final Trip ANY = new Trip(Optional.empty(), Optional.empty(), true, false);

        static Trip between(ElementId from, ElementId to) {
            return new Trip(Optional.of(from), Optional.of(to), false, false);
        }
    }

    /// How traffic leaves some sites that cables join.
    enum Exit {
        /// It stays among them.
        NONE,
        /// by the site link between the sites of its two ends
        OWN_LINK,
        /// by the site links of any of them
        ANY_LINK,
        GATEWAY
    }

    private record GraphKey(ElementId network, Trip trip) {}

    private record Key(GraphKey graph, ElementId from, ElementId to) {}

    private record CrossingKey(ElementId from, ElementId to, List<ElementId> networks) {}

    private final Topology topology;
    private final SiteGraph sites;
    private final List<Switch> switches;
    private final SiteCables cables;
    private final boolean hasUplinks;
    private final Map<ElementId, SiteCables> cablesByNetwork = new ConcurrentHashMap<>();
    private final Map<GraphKey, Graph<Part, Segment.Cable>> graphs = new ConcurrentHashMap<>();
    private final Map<Key, Optional<Segment>> segments = new ConcurrentHashMap<>();
    private final Map<CrossingKey, Optional<Segment>> crossings = new ConcurrentHashMap<>();

    SwitchGraph(Topology topology, SiteGraph sites) {
        this.topology = topology;
        this.sites = sites;
        switches = topology.all(Switch.class).toList();
        cables = SiteCables.of(topology);
        hasUplinks = switches.stream().anyMatch(each -> !SwitchPairs.uplinks(topology, each).isEmpty());
    }

    /// Without uplinks, all switches are connected and no segment is needed.
    boolean hasUplinks() {
        return hasUplinks;
    }

    SiteCables cablesOf(ElementId network) {
        return cables.all().isEmpty() ? cables : cablesByNetwork.computeIfAbsent(network, cables::of);
    }

    /// Returns the segment between two switches, either of which may be a core; empty: no uplinks join them.
    Optional<Segment> between(ElementId network, ElementId from, ElementId to, Trip trip) {
        boolean ignoresSites = cablesOf(network).all().isEmpty();
        GraphKey key = new GraphKey(network, ignoresSites ? new Trip(Optional.empty(), Optional.empty(), true, trip.withinSites()) : trip);
        return segments.computeIfAbsent(new Key(key, from, to), _ -> segment(graph(key), from, to, lacking(network)));
    }

    private static Optional<Segment> segment(Graph<Part, Segment.Cable> graph, ElementId from, ElementId to, Set<Part> blocking) {
        if (!graph.containsVertex(Part.of(from)) || !graph.containsVertex(Part.of(to))) {
            return Optional.empty();
        }
        return Optional.of(new Segment(graph, Part.of(from), Part.of(to), blocking)).filter(each -> each.drawn().isPresent());
    }

    private Set<Part> lacking(ElementId network) {
        return switches.stream().filter(each -> !each.carries(network)).map(each -> Part.of(each.id())).collect(Collectors.toSet());
    }

    /// Returns the cables between two sites, for traffic that is routed or whose switches are not known. Empty: no cables join the sites,
    /// or the traffic may use a connection that is not drawn.
    ///
    /// @param networks those on which the traffic may cross; empty: not known
    Optional<Segment> overCables(ElementId from, ElementId to, List<ElementId> networks) {
        return cables.reach(from) ? crossings.computeIfAbsent(new CrossingKey(from, to, networks), this::findCrossing) : Optional.empty();
    }

    private Optional<Segment> findCrossing(CrossingKey key) {
        List<ElementId> possible = key.networks().isEmpty() ? topology.all(Network.class).map(Network::id).toList() : key.networks();
        if (possible.stream().anyMatch(network -> cables.omit(network, key.from(), key.to()))) {
            return Optional.empty();
        }
        List<SiteCable> carrying = key.networks().stream().flatMap(network -> cablesOf(network).all().stream()).distinct().toList();
        return over(new SiteCables(topology, carrying), key).or(() -> over(cables, key));
    }

    private Optional<Segment> over(SiteCables usable, CrossingKey key) {
        return segment(cabling(usable, Optional.empty(), true), key.from(), key.to(), Set.of());
    }

    /// Whether two switches with a network are joined only through switches without it.
    boolean divides(ElementId network) {
        return divides(network, graph(new GraphKey(network, Trip.ANY)))
                || (!cablesOf(network).all().isEmpty() && divides(network, cabling(cablesOf(network), Optional.of(network), false)));
    }

    private boolean divides(ElementId network, Graph<Part, Segment.Cable> drawn) {
        Set<Part> passable = new HashSet<>(drawn.vertexSet());
        passable.removeAll(lacking(network));
        Set<Part> ends = switches.stream().filter(each -> each.carries(network)).map(each -> Part.of(each.id()))
                .collect(Collectors.toCollection(HashSet::new));
        ends.add(Part.of(network));
        return islands(new AsSubgraph<>(drawn, passable), ends) > islands(drawn, ends);
    }

    private static long islands(Graph<Part, Segment.Cable> graph, Set<Part> ends) {
        return new ConnectivityInspector<>(graph).connectedSets().stream().filter(each -> !Collections.disjoint(each, ends)).count();
    }

    private Graph<Part, Segment.Cable> graph(GraphKey key) {
        return graphs.computeIfAbsent(key, _ -> {
            Graph<Part, Segment.Cable> graph = cabling(cablesOf(key.network()), Optional.of(key.network()), key.trip().withinSites());
            cablesOf(key.network()).sites().forEach(site -> addExit(graph, key, site));
            return graph;
        });
    }

    /// Returns a graph without exits.
    private Graph<Part, Segment.Cable> cabling(SiteCables usable, Optional<ElementId> network, boolean withinSites) {
        Graph<Part, Segment.Cable> graph = new SimpleGraph<>(null, () -> new Segment.Cable(Optional.empty()), false);
        network.ifPresent(core -> graph.addVertex(Part.of(core)));
        switches.forEach(each -> graph.addVertex(Part.of(each.id())));
        usable.sites().forEach(site -> graph.addVertex(Part.of(site)));
        for (Switch each : switches) {
            List<ElementId> uplinks = SwitchPairs.uplinks(topology, each).stream()
                    .filter(other -> !cables.join(each.id(), other) && (!withinSites || !areApart(each.id(), other))).toList();
            Optional<ElementId> core = PlaceTree.of(topology).site(each).filter(usable::reach).or(() -> network);
            boolean endsAtCore = uplinks.isEmpty() || (hasGateway(each) && uplinks.stream().allMatch(other -> areApart(each.id(), other)));
            for (ElementId other : Stream.concat(uplinks.stream(), core.filter(_ -> endsAtCore).stream()).toList()) {
                if (!other.equals(each.id()) && graph.containsVertex(Part.of(other))) {
                    graph.addEdge(Part.of(each.id()), Part.of(other), new Segment.Cable(crossing(each.id(), other, network)));
                }
            }
        }
        for (SiteCable cable : usable.all()) {
            Part part = Part.cable(cable.first().id(), cable.number());
            Graphs.addEdgeWithVertices(graph, Part.of(cable.first().id()), part);
            graph.addEdge(part, Part.of(cable.second().id()));
        }
        return graph;
    }

    private void addExit(Graph<Part, Segment.Cable> graph, GraphKey key, ElementId site) {
        Trip trip = key.trip();
        Part core = Part.of(key.network());
        switch (exit(key.network(), site, trip)) {
            case NONE -> {
            }
            case OWN_LINK -> {
                if (trip.from().equals(Optional.of(site)) || trip.to().equals(Optional.of(site))) {
                    graph.addEdge(Part.of(site), core);
                }
            }
            case ANY_LINK -> farEnd(key.network(), site, trip).flatMap(far -> sites.between(site, far, List.of(key.network())))
                    .ifPresent(links -> graph.addEdge(Part.of(site), core, new Segment.Cable(Optional.of(links))));
            case GATEWAY -> {
                if (cablesOf(key.network()).possibleGateways(site).contains(site)) {
                    Graphs.addEdgeWithVertices(graph, Part.of(site), Part.gateway(site));
                    graph.addEdge(Part.gateway(site), core);
                }
            }
        }
    }

    /// Returns the exit from a site that has cables, and from those that they join to it.
    Exit exit(ElementId network, ElementId site, Trip trip) {
        Set<ElementId> joined = cablesOf(network).joinedTo(site);
        ElementId from = trip.from().orElse(null);
        ElementId to = trip.to().orElse(null);
        if (from == null || to == null || Collections.disjoint(joined, List.of(from, to))) {
            return Exit.GATEWAY;
        }
        if (!sites.direct(from, to).isEmpty()) {
            return Exit.OWN_LINK;
        }
        ElementId far = farEnd(network, site, trip).orElse(null);
        if (far == null) {
            return trip.isRouted() ? Exit.GATEWAY : Exit.NONE;
        }
        return joined.stream().anyMatch(each -> sites.between(each, far, List.of(network)).isPresent()) ? Exit.ANY_LINK : Exit.GATEWAY;
    }

    /// Returns the site of a trip that no cables join to a site.
    private Optional<ElementId> farEnd(ElementId network, ElementId site, Trip trip) {
        Set<ElementId> joined = cablesOf(network).joinedTo(site);
        return trip.to().filter(each -> !joined.contains(each)).or(() -> trip.from().filter(each -> !joined.contains(each)));
    }

    private boolean hasGateway(Switch device) {
        return topology.find(PlaceTree.of(topology).site(device), Site.class).flatMap(Site::gateway).orElse(false);
    }

    private boolean areApart(ElementId one, ElementId other) {
        Optional<ElementId> from = PlaceTree.of(topology).site(one);
        Optional<ElementId> to = PlaceTree.of(topology).site(other);
        return from.isPresent() && to.isPresent() && !from.equals(to);
    }

    private Optional<Segment> crossing(ElementId one, ElementId other, Optional<ElementId> network) {
        Optional<ElementId> from = PlaceTree.of(topology).site(one);
        Optional<ElementId> to = PlaceTree.of(topology).site(other);
        return from.isEmpty() || to.isEmpty() || from.equals(to) ? Optional.empty()
                : sites.between(from.get(), to.get(), network.stream().toList());
    }
}
