package org.quorate.simulate.schedule;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.connectivity.KosarajuStrongConnectivityInspector;
import org.jgrapht.graph.DefaultDirectedGraph;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.traverse.BreadthFirstIterator;

/// Blocks the starts that wait for each other, and all starts after them. A loop can also pass through a guest node, if the guest's VM
/// is ordered after a clone or group that starts inside it.
final class StartLoops {

    private final Work work;
    private final Feasibility feasibility;
    private final Restarts restarts;
    private final Graph<Rsc, DefaultEdge> graph = new DefaultDirectedGraph<>(DefaultEdge.class);

    StartLoops(Work work, Feasibility feasibility, Restarts restarts) {
        this.work = work;
        this.feasibility = feasibility;
        this.restarts = restarts;
    }

    void block() {
        if (work.problem.circles.isEmpty() && work.problem.orderings.stream().noneMatch(each -> hasGuest(each.then()))) {
            return;
        }
        work.problem.orderings.stream().filter(each -> OrderingLoops.isOfStarts(each) && !OrderingLoops.isIgnored(work, each))
                .forEach(each -> link(work.rsc(each.firsts().getFirst()), work.rsc(each.then())));
        Stream.of(work.rscs).forEach(rsc -> Orders.implied(work, rsc, this::link));
        List<Rsc> looping = new KosarajuStrongConnectivityInspector<>(graph).stronglyConnectedSets().stream()
                .filter(set -> set.size() > 1).flatMap(Set::stream).sorted(Comparator.comparingInt(rsc -> rsc.item.index)).toList();
        looping.forEach(rsc -> feasibility.block(rsc, Reason.CIRCLE, Obstacle.NONE));
        if (!looping.isEmpty()) {
            new BreadthFirstIterator<>(graph, looping).forEachRemaining(first -> Graphs.successorListOf(graph, first)
                    .forEach(then -> feasibility.block(then, Reason.ORDER, Obstacle.of(first.item))));
        }
    }

    private static boolean hasGuest(Item item) {
        return item.guestConnection() != null || item.children.stream().anyMatch(StartLoops::hasGuest);
    }

    private void link(Rsc first, Rsc then) {
        starting(first).forEach(one -> starting(then).forEach(other -> Graphs.addEdgeWithVertices(graph, one, other)));
    }

    private Stream<Rsc> starting(Rsc rsc) {
        return OrderingLoops.instances(rsc).filter(each -> feasibility.runs(each) && restarts.starts(each));
    }
}
