package org.quorate.simulate.schedule;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.connectivity.KosarajuStrongConnectivityInspector;
import org.jgrapht.graph.DefaultDirectedGraph;
import org.jgrapht.graph.DefaultEdge;

/// Finds resources whose starts wait for each other. Pacemaker schedules them but cannot execute the transition, so none starts, and
/// none that already runs is stopped.
///
/// Source: crm_simulate ("An invalid transition was produced")
final class OrderingLoops {

    private OrderingLoops() {
    }

    /// Those among primitives and clones, each once.
    static List<Set<Item>> among(List<Item> top, List<Ordering> orderings) {
        Graph<Item, DefaultEdge> graph = new DefaultDirectedGraph<>(DefaultEdge.class);
        orderings.stream().filter(OrderingLoops::isOfStarts).forEach(ordering -> Graphs.addEdgeWithVertices(graph,
                members(ordering.firsts().getFirst()).getLast(), members(ordering.then()).getFirst()));
        if (!graph.edgeSet().isEmpty()) {
            top.stream().map(OrderingLoops::members).forEach(members -> IntStream.range(1, members.size())
                    .forEach(at -> Graphs.addEdgeWithVertices(graph, members.get(at - 1), members.get(at))));
        }
        return graph.edgeSet().size() < 2 ? List.of()
                : new KosarajuStrongConnectivityInspector<>(graph).stronglyConnectedSets().stream().filter(set -> set.size() > 1).toList();
    }

    static boolean isOfStarts(Ordering ordering) {
        return (ordering.firstAction() == Ordering.Action.START || ordering.firstAction() == Ordering.Action.PROMOTE)
                && ordering.thenAction() == Ordering.Action.START
                && ordering.firsts().size() == 1
                && !members(ordering.firsts().getFirst()).isEmpty() && !members(ordering.then()).isEmpty()
                && ordering.firsts().getFirst() != ordering.then();
    }

    /// Returns the members of an ordered group, or else the resource itself.
    private static List<Item> members(Item item) {
        return item.variant == Variant.GROUP && item.ordered ? item.children : List.of(item);
    }

    /// Pacemaker ignores an ordering that makes the VM of a guest node wait for a start inside that guest.
    ///
    /// Source: lib/pacemaker/pcmk_sched_ordering.c (`ordering_is_invalid`)
    static boolean isIgnored(Work work, Ordering ordering) {
        return ordering.firsts().stream().filter(Item::isPrimitive).mapToInt(first -> work.rsc(first).assigned)
                .anyMatch(node -> node >= 0 && work.standing.isGuest(node) && work.problem.connections[node].container == ordering.then());
    }

    static Stream<Rsc> instances(Rsc rsc) {
        return rsc.children.isEmpty() ? Stream.of(rsc) : rsc.children.stream().flatMap(OrderingLoops::instances);
    }
}
