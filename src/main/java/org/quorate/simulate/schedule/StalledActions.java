package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.connectivity.KosarajuStrongConnectivityInspector;
import org.jgrapht.graph.DefaultDirectedGraph;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.traverse.BreadthFirstIterator;

/// Blocks the stops and starts that Pacemaker schedules but cannot execute: those in a loop, those ordered after a stop on a node that
/// cannot be fenced, and all that follow them. A loop can pass through a guest node, if its VM waits for a resource inside it.
///
/// Source: crm_simulate ("An invalid transition was produced"), lib/pacemaker/pcmk_sched_remote.c
final class StalledActions {

    private final Work work;
    private final Feasibility feasibility;
    private final FencingReach fencing;
    private final Restarts restarts;
    private final Graph<Step, DefaultEdge> graph = new DefaultDirectedGraph<>(DefaultEdge.class);
    private final List<Step> afterUnfenced = new ArrayList<>();

    private record Step(Rsc rsc, boolean isStop) {
    }

    StalledActions(Work work, Feasibility feasibility, FencingReach fencing, Restarts restarts) {
        this.work = work;
        this.feasibility = feasibility;
        this.fencing = fencing;
        this.restarts = restarts;
    }

    /// Whether the constraints can make the VM of a guest node wait for a resource inside that guest.
    static boolean canInvolveGuests(List<Item> items, List<Ordering> orderings) {
        return orderings.stream().anyMatch(each -> hasGuest(each.then())) || items.stream().flatMap(item -> item.thisWith.stream())
                .anyMatch(each -> ordersOnAllNodes(each) && (hasGuest(each.dependent()) || hasGuest(each.primary())));
    }

    private static boolean hasGuest(Item item) {
        return item.variant == Variant.GROUP ? item.children.stream().anyMatch(StalledActions::hasGuest) : item.guestConnection() != null;
    }

    private static boolean isAntiColocation(Colocation colocation) {
        return colocation.score() <= -Scores.INFINITY && colocation.primaryRole() != Role.PROMOTED
                && colocation.dependentRole() != Role.PROMOTED;
    }

    /// Anti-colocation orders one resource's stop before the other's start. Between primitives, that applies only on the same node.
    private static boolean ordersOnAllNodes(Colocation colocation) {
        return isAntiColocation(colocation) && !(colocation.dependent().isPrimitive() && colocation.primary().isPrimitive());
    }

    private boolean movesIntoGuest(Rsc rsc) {
        return rsc.assigned >= 0 && rsc.isActive() && work.standing.isGuest(rsc.assigned) && !feasibility.isHere(rsc);
    }

    void block() {
        boolean canLoop = work.problem.canLoop || Stream.of(work.rscs).anyMatch(this::movesIntoGuest);
        if (!canLoop && (work.state.hasQuorum() || work.problem.orderings.isEmpty())) {
            return;
        }
        work.problem.orderings.stream().filter(OrderingLoops::isOfStarts).forEach(this::addOrdering);
        if (work.state.hasQuorum()) {
            // An optional ordering does not wait for a stop on an unfenced node.
            work.problem.optionalOrderings.stream().filter(OrderingLoops::isOfStarts).forEach(this::addOrdering);
        }
        Stream.of(work.rscs).forEach(this::addImplied);
        List<Step> stalled = new ArrayList<>();
        new KosarajuStrongConnectivityInspector<>(graph).stronglyConnectedSets().stream().filter(set -> set.size() > 1)
                .forEach(stalled::addAll);
        stalled.sort(Comparator.comparingInt(step -> step.rsc().item.index));
        stalled.forEach(step -> block(step, step.isStop() ? Reason.DEADLOCK : Reason.CIRCLE, Obstacle.NONE));
        afterUnfenced.forEach(step -> block(step, Reason.HELD, Obstacle.NONE));
        stalled.addAll(afterUnfenced);
        if (!stalled.isEmpty()) {
            Graphs.addAllVertices(graph, stalled);
            new BreadthFirstIterator<>(graph, stalled).forEachRemaining(first -> Graphs.successorListOf(graph, first)
                    .forEach(then -> block(then, then.isStop() ? Reason.HELD : Reason.ORDER, Obstacle.of(first.rsc().item))));
        }
    }

    private void block(Step step, Reason reason, Obstacle obstacle) {
        Rsc rsc = step.rsc();
        if (step.isStop() && rsc.reason != Reason.DEADLOCK) {
            rsc.reason = reason;
        }
        feasibility.block(rsc, reason, obstacle);
        OrderingLoops.instances(rsc.top()).filter(each -> each.role != Role.PROMOTED || restarts.starts(each))
                .forEach(feasibility::blockPromotion);
    }

    private void addOrdering(Ordering ordering) {
        Rsc first = work.rsc(ordering.firsts().getFirst());
        Rsc then = work.rsc(ordering.then());
        if (!OrderingLoops.isIgnored(work, ordering)) {
            link(starts(first), starts(then));
        }
        if (ordering.symmetrical() && ordering.firstAction() == Ordering.Action.START) {
            link(stops(then), stops(first));
            if (!work.state.hasQuorum() && !Orders.isInterleaved(first, then) && isUnfenced(then)) {
                afterUnfenced.addAll(stops(first));
            }
        }
    }

    private boolean isUnfenced(Rsc rsc) {
        return rsc.isActive()
                && OrderingLoops.instances(rsc).filter(Rsc::isActive).allMatch(each -> restarts.stops(each) && fencing.unfenced(each) >= 0);
    }

    private void addImplied(Rsc rsc) {
        link(stops(rsc), starts(rsc));
        Orders.implied(work, rsc, (first, then) -> {
            link(starts(first), starts(then));
            if (rsc.isGroup() || rsc.item.connection) {
                link(stops(then), stops(first));
            }
        });
        rsc.item.replicas.stream().filter(replica -> replica.ip() != null).forEach(
                replica -> link(stops(work.rsc(replica.container())), stops(work.rsc(Objects.requireNonNull(replica.ip())))));
        rsc.item.thisWith.stream().filter(StalledActions::isAntiColocation).forEach(each -> {
            addAntiColocation(each, rsc, work.rsc(each.primary()));
            addAntiColocation(each, work.rsc(each.primary()), rsc);
        });
        if (rsc.item.isPrimitive() && rsc.isActive()) {
            connection(rsc.runningOn[0]).ifPresent(source -> link(stops(rsc), stops(source)));
            // A resource stops only when the node to which it moves is connected.
            connection(rsc.assigned).filter(_ -> !feasibility.isHere(rsc)).ifPresent(target -> link(starts(target), stops(rsc)));
        }
    }

    private void addAntiColocation(Colocation colocation, Rsc leaving, Rsc arriving) {
        if (ordersOnAllNodes(colocation) || (leaving.isActive() && leaving.runningOn[0] == arriving.assigned)) {
            link(stops(leaving), starts(arriving));
        }
    }

    private Optional<Rsc> connection(int node) {
        return node < 0 ? Optional.empty() : Optional.ofNullable(work.problem.connections[node]).map(work::rsc);
    }

    private void link(List<Step> firsts, List<Step> thens) {
        firsts.forEach(first -> thens.forEach(then -> Graphs.addEdgeWithVertices(graph, first, then)));
    }

    /// The IP addresses of a bundle do not wait for the bundle's start.
    private List<Step> starts(Rsc rsc) {
        return OrderingLoops.instances(rsc).filter(each -> feasibility.runs(each) && restarts.starts(each))
                .filter(each -> rsc.item.replicas.stream().noneMatch(replica -> replica.ip() == each.item))
                .map(each -> new Step(each, false)).toList();
    }

    /// Fencing replaces the stops on a lost node.
    private List<Step> stops(Rsc rsc) {
        return OrderingLoops.instances(rsc).filter(each -> restarts.stops(each) && work.state.node(each.runningOn[0]).online())
                .map(each -> new Step(each, true)).toList();
    }
}
