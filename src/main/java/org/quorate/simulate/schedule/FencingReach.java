package org.quorate.simulate.schedule;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What can be fenced, and what stays where it is because its node cannot be. Where all devices of a lost node fail, the scheduler does not know: it plans
/// its fencing again and again, and what needs no fencing goes on meanwhile.
///
/// Source: lib/pengine/utils.c (`pe_can_fence`), lib/pacemaker/pcmk_sched_fencing.c (`order_start_vs_fencing`, `order_stop_vs_fencing`); seen on real clusters
final class FencingReach {

    private final Work work;
    private final Feasibility feasibility;
    /// the nodes that run a primitive
    private final BitSet inUse = new BitSet();
    /// The nodes whose fencing is planned and never completes.
    private final List<SchedulerNode> neverFenced;

    FencingReach(Work work, Feasibility feasibility) {
        this.work = work;
        this.feasibility = feasibility;
        for (Rsc rsc : work.rscs) {
            if (rsc.item.isPrimitive() && rsc.isActive()) {
                inUse.set(rsc.runningOn[0]);
            }
        }
        neverFenced = work.problem.nodes.stream().filter(node -> isNeverFenced(node.index())).toList();
    }

    /// A node where the resource may still run and that cannot be fenced; -1: none.
    int unfenced(Rsc rsc) {
        for (int node : rsc.runningOn) {
            // A connection that has the name of its VM also gets the VM's node, which can be its own.
            boolean isOwnNode = work.problem.connections[node] == rsc.item;
            if (rsc.item.requires == Item.Requires.FENCING && isFencedInVain(node) || !isOwnNode && isOutOfReach(node)) {
                return node;
            }
        }
        return -1;
    }

    private boolean isOutOfReach(int node) {
        Item connection = work.problem.connections[node];
        if (isCutOff(node)) {
            return true;
        }
        return connection == null ? work.standing.unclean[node] && !canFence(node)
                : connection.container != null ? isInBlockedContainer(node) || !canFenceGuest(work.rsc(connection.container))
                : !feasibility.runs(work.rsc(connection)) && unfenced(work.rsc(connection)) >= 0;
    }

    /// A guest node whose VM has failed and is blocked executes no action, and cannot be fenced.
    boolean isInBlockedContainer(int node) {
        Item connection = work.problem.connections[node];
        return connection != null && connection.container != null
                && work.marks(work.rsc(connection.container)).contains(Activity.Mark.BLOCKED);
    }

    /// Whether the start of a resource waits for a fencing that fails. Its state is known on the nodes where it runs.
    boolean holdsUp(Rsc rsc) {
        return !neverFenced.isEmpty() && work.problem.startAwaitsFencing(rsc.item,
                neverFenced.stream().filter(node -> IntStream.of(rsc.runningOn).noneMatch(own -> own == node.index())));
    }

    /// Whether a healthy node has lost the holder of its connection, and the new connection waits for a fencing that fails.
    boolean isCutOff(int node) {
        Item item = work.problem.connections[node];
        if (item == null || !work.standing.online[node]) {
            return false;
        }
        Rsc connection = work.rsc(item);
        return connection.managed && connection.assigned >= 0 && connection.isActive() && work.standing.unclean[connection.runningOn[0]]
                && holdsUp(connection);
    }

    private boolean isNeverFenced(int node) {
        Item connection = work.problem.connections[node];
        if (connection == null || connection.container == null) {
            return isFencedInVain(node) && !isNoticedLate(node);
        }
        List<SchedulerNode> nodes = work.problem.nodes;
        return work.standing.reset[node] && IntStream.of(work.rsc(connection.container).runningOn)
                .anyMatch(host -> !work.standing.isGuest(host) && isNeverFenced(host)
                        && work.problem.isFencedAfterHost(nodes.get(node).name(), nodes.get(host).name()));
    }

    /// A remote node that fails together with cluster nodes or resources is noticed only when those have been recovered. A status
    /// shows only what has been noticed.
    private boolean isNoticedLate(int node) {
        Item item = work.problem.connections[node];
        if (item == null || !work.state.hasRun() || !work.rsc(item).isActive()) {
            return false;
        }
        if (isStranded(node) && !work.marks(work.rsc(item)).contains(Activity.Mark.NOWHERE)) {
            return false;
        }
        return IntStream.range(0, work.nodes).anyMatch(other -> work.problem.connections[other] == null && work.standing.unclean[other])
                || Stream.of(work.rscs).anyMatch(rsc -> rsc.item.isPrimitive() && !rsc.item.connection && hasFailedElsewhere(rsc, node));
    }

    private boolean hasFailedElsewhere(Rsc rsc, int node) {
        return rsc.isActive() && rsc.runningOn[0] != node && work.marks(rsc).contains(Activity.Mark.FAILED);
    }

    /// a remote node stays lost also when nothing is connected to it any more
    private boolean isFencedInVain(int node) {
        Item connection = work.problem.connections[node];
        boolean lost = work.standing.unclean[node] || connection != null && connection.container == null;
        return lost && work.state.isBeyondFencing(node) && canFence(node);
    }

    /// Whether a remote node runs resources, has lost the holder of its connection, and gets no other.
    ///
    /// Source: lib/pacemaker/pcmk_sched_remote.c (`get_remote_node_state`)
    boolean isStranded(int node) {
        Item item = work.problem.connections[node];
        if (item == null || item.container != null) {
            return false;
        }
        Rsc connection = work.rsc(item);
        return connection.assigned < 0 && connection.isActive() && work.standing.unclean[connection.runningOn[0]]
                && inUse.get(node);
    }

    boolean canFence(int node) {
        return work.options.fencing() && work.options.hasDevice() && (work.state.hasQuorum()
                || work.options.noQuorumPolicy() == ClusterOptions.NoQuorumPolicy.IGNORE
                || work.problem.fencesWithoutQuorum(node, other -> work.standing.online[other]));
    }

    /// A guest is fenced by stopping its VM, which needs the VM's host up or fenced. What will be connected counts as up.
    boolean canFenceGuest(Rsc vm) {
        for (int host : vm.runningOn) {
            Item connection = work.problem.connections[host];
            boolean fenceable = connection != null && connection.container != null ? canFenceGuest(work.rsc(connection.container)) : canFence(host) && !isFencedInVain(host);
            if (!work.standing.online[host] && !fenceable) {
                return false;
            }
        }
        return true;
    }
}
