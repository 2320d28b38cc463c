package org.quorate.analysis.paths;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jgrapht.Graph;
import org.jgrapht.GraphPath;
import org.jgrapht.alg.shortestpath.BFSShortestPath;
import org.jgrapht.graph.MaskSubgraph;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.work.Lazy;

/// The stretch of a path between two switches or two sites, for which any chain of working parts is enough.
///
/// The vertices of its graph are parts. Results are cached by the parts that are down, because many flows share a segment.
public final class Segment {

    /// An edge of the graph. An uplink between two sites needs their site links, if they have some.
    static final class Cable {

        private final Optional<Segment> crossing;

        Cable(Optional<Segment> crossing) {
            this.crossing = crossing;
        }
    }

    private final Graph<Part, Cable> graph;
    private final Part from;
    private final Part to;
    private final Set<Part> blocking;
    private final Set<Part> parts = new LinkedHashSet<>();
    private final Map<Set<Part>, Optional<List<Part>>> chains = new ConcurrentHashMap<>();
    private final Lazy<List<List<Part>>> usual = new Lazy<>(() -> chain(_ -> true).isPresent() ? alternatives() : List.of());

    /// @param blocking the parts that do not carry the network
    Segment(Graph<Part, Cable> graph, Part from, Part to, Set<Part> blocking) {
        this.graph = graph;
        this.from = from;
        this.to = to;
        this.blocking = new HashSet<>(blocking);
        parts.addAll(graph.vertexSet());
        graph.edgeSet().stream().flatMap(cable -> cable.crossing.stream()).forEach(crossing -> {
            parts.addAll(crossing.parts);
            this.blocking.addAll(crossing.blocking);
        });
    }

    /// Returns every part that a chain may use.
    public Set<Part> parts() {
        return parts;
    }

    /// Returns the chain of an open segment while nothing has failed.
    List<Part> shortest() {
        return usual.get().getFirst();
    }

    /// Tries the usual chains first, because a search reads every switch.
    public boolean isOpen(Predicate<Part> works) {
        for (List<Part> chain : usual.get()) {
            if (NetworkPath.all(chain, works)) {
                return true;
            }
        }
        return chain(works).isPresent();
    }

    /// Returns the shortest chain of working parts.
    Optional<List<Part>> chain(Predicate<Part> works) {
        Set<Part> down = new HashSet<>(blocking);
        parts.stream().filter(works.negate()).forEach(down::add);
        return without(down);
    }

    /// Returns the shortest chain that the design draws, whichever networks its parts carry.
    Optional<List<Part>> drawn() {
        return without(Set.of());
    }

    /// Returns the shortest chain, and the detour around each of its parts.
    public List<List<Part>> alternatives() {
        List<Part> shortest = chain(_ -> true).or(this::drawn).orElse(List.of());
        Stream<List<Part>> detours = shortest.stream().flatMap(avoided -> chain(part -> !part.equals(avoided)).stream());
        return Stream.concat(Stream.of(shortest), detours).distinct().toList();
    }

    /// Returns parts that together leave no chain; empty: a chain works.
    List<Part> cutBy(Predicate<Part> works) {
        if (chain(works).isPresent()) {
            return List.of();
        }
        Set<Part> cut = new LinkedHashSet<>();
        Set<Part> ignored = chain(_ -> true).isPresent() ? blocking : Set.of();
        parts.stream().filter(part -> blocking.contains(part) || !works.test(part)).forEach(cut::add);
        for (Part candidate : List.copyOf(cut).reversed()) {
            if (!ignored.contains(candidate) && cut.remove(candidate) && without(Set.copyOf(cut)).isPresent()) {
                cut.add(candidate);
            }
        }
        return parts.stream().filter(part -> cut.contains(part) && !ignored.contains(part)).toList();
    }

    private Optional<List<Part>> without(Set<Part> down) {
        return chains.computeIfAbsent(down, this::search);
    }

    private Optional<List<Part>> search(Set<Part> down) {
        if (down.contains(from) || down.contains(to)) {
            return Optional.empty();
        }
        Graph<Part, Cable> working =
                new MaskSubgraph<>(graph, down::contains, cable -> cable.crossing.filter(each -> each.without(down).isEmpty()).isPresent());
        GraphPath<Part, Cable> path = BFSShortestPath.findPathBetween(working, from, to);
        if (path == null) {
            return Optional.empty();
        }
        List<Part> chain = new ArrayList<>(List.of(from));
        List<Part> vertices = path.getVertexList();
        for (int i = 0; i < path.getLength(); i++) {
            path.getEdgeList().get(i).crossing.flatMap(crossing -> crossing.without(down)).ifPresent(chain::addAll);
            chain.add(vertices.get(i + 1));
        }
        return Optional.of(List.copyOf(chain));
    }
}
