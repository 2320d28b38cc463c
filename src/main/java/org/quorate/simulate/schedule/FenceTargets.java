package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.schedule.FenceTarget.Cause;

/// Finds the nodes that a cluster status requires to be fenced, and why.
///
/// Source: lib/pacemaker/pcmk_sched_allocate.c (`schedule_fencing`), lib/pengine/unpack.c (`pe_fence_node`)
final class FenceTargets {

    private final Work work;
    private final FencingReach reach;
    private final List<FailedOperation> failures;

    /// @param work the finished run of the scheduler on the status
    FenceTargets(Work work, List<FailedOperation> failures) {
        this.work = work;
        this.failures = failures;
        reach = new FencingReach(work, new Feasibility(work));
    }

    List<FenceTarget> all() {
        List<FenceTarget> targets = new ArrayList<>();
        for (SchedulerNode node : work.problem.nodes) {
            int index = node.index();
            boolean isGuest = work.standing.isGuest(index);
            if (isGuest ? work.standing.reset[index] : work.standing.unclean[index] || reach.isStranded(index) || isOutOfTouch(node)) {
                Optional<FailedOperation> failure = failures.stream()
                        .filter(each -> each.isCurrent() && each.fences() && each.node().equals(node.name())).findFirst();
                Cause cause = isGuest ? ofGuest(index, failure.isPresent())
                        : node.isRemote() ? ofRemote(index, failure.isPresent()) : ofClusterNode(index, failure.isPresent());
                Optional<String> host = isGuest ? hosts(index).mapToObj(work.problem.nodes::get).map(SchedulerNode::name).findFirst()
                        : Optional.empty();
                Node.Kind kind = isGuest ? Node.Kind.GUEST : node.kind();
                targets.add(new FenceTarget(node.name(), kind, cause, failure.filter(_ -> cause == Cause.OPERATION), host,
                        isGuest ? reach.canFenceGuest(container(index)) : reach.canFence(index)));
            }
        }
        return targets;
    }

    /// Whether the connection of a remote node cannot be recovered, and Pacemaker does not know what runs on the node.
    ///
    /// Source: lib/pacemaker/pcmk_sched_remote.c (`get_remote_node_state`), pcmk_sched_probes.c (`pcmk__schedule_probes`)
    private boolean isOutOfTouch(SchedulerNode node) {
        Item item = work.problem.connections[node.index()];
        if (item == null || !work.options.fencing()) {
            return false;
        }
        Rsc connection = work.rsc(item);
        NodeState state = work.state.node(node.index());
        boolean hasLostHolder = connection.isActive() && work.standing.unclean[connection.runningOn[0]];
        boolean awaitsReconnection = item.reconnectMillis > 0 && state.fenced() && !state.shutdown();
        boolean isUnrecoverable = connection.managed && connection.assigned < 0
                && (hasLostHolder || (work.marks(connection).contains(Activity.Mark.FAILED) && !awaitsReconnection));
        return isUnrecoverable && (!state.online() || StartProbes.areDue(work.state, node));
    }

    private Cause ofClusterNode(int index, boolean hasFailure) {
        NodeState node = work.state.node(index);
        if (!node.unclean()) {
            return Cause.TICKET;
        } else if (!node.online()) {
            return node.unseen() ? Cause.UNSEEN : Cause.LOST;
        } else if (hasFailure) {
            return Cause.OPERATION;
        } else if (OnlineStatus.terminates(work.problem.attributes.value(index, "terminate"))) {
            return Cause.REQUESTED;
        }
        boolean fencesItself = !work.state.hasQuorum() && work.options.noQuorumPolicy() == ClusterOptions.NoQuorumPolicy.SUICIDE;
        return fencesItself ? Cause.NO_QUORUM : Cause.UNRESPONSIVE;
    }

    private Cause ofRemote(int index, boolean hasFailure) {
        NodeState node = work.state.node(index);
        if (!node.unclean()) {
            return work.standing.unclean[index] ? Cause.TICKET : node.online() ? Cause.STRANDED : Cause.CONNECTION;
        }
        return hasFailure ? Cause.OPERATION : node.reset() ? Cause.CONNECTION : Cause.UNSEEN;
    }

    private Cause ofGuest(int index, boolean hasFailure) {
        if (hosts(index).anyMatch(host -> work.standing.unclean[host])) {
            return Cause.HOST;
        }
        return hasFailure ? Cause.OPERATION : work.state.node(index).reset() ? Cause.GUEST : Cause.TICKET;
    }

    private IntStream hosts(int guest) {
        return IntStream.of(container(guest).runningOn);
    }

    private Rsc container(int guest) {
        return work.rsc(Optional.ofNullable(work.problem.connections[guest].container).orElseThrow());
    }
}
