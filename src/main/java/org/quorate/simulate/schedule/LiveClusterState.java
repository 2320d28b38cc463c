package org.quorate.simulate.schedule;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.cib.XmlElement;
import org.quorate.model.CibBoolean;

/// The state of a running cluster, read from the `<status>` section of its CIB, after the scheduler's pending actions.
/// Actions that wait for a fencing that fails are not carried out.
///
/// @param start   what is up, and what runs where
/// @param off     cluster nodes that are down, fenced or lost
/// @param granted the tickets that the cluster has
/// @param stopped the resources that a failure keeps stopped, with their remote and guest nodes
/// @param connecting the remote nodes and failed guest nodes that are up only if the pending actions succeed
/// @param blocked the resources that Pacemaker neither stops nor recovers
/// @param stuck   the nodes that stay unclean, because their fencing fails
public record LiveClusterState(Startup start, Set<String> off, Set<String> standby, Set<String> maintenance, Set<String> granted,
        List<StoppedByFailure> stopped, List<String> connecting, List<String> blocked, List<FenceTarget> stuck) {

    /// Counts all lost nodes as fenced.
    public static LiveClusterState asReported(Facts facts, XmlElement cib) {
        return of(ReportedStatus.of(facts, cib), List.of());
    }

    /// Running resources keep the scores and attributes that their agents have reported.
    ///
    /// @param stuck the cluster and remote nodes whose fencing fails
    public static LiveClusterState of(ReportedStatus status, List<FenceTarget> stuck) {
        ClusterState read = withLastingBans(status.state());
        SchedulingProblem problem = read.problem();
        List<String> unfenced = stuck.stream().map(FenceTarget::node).toList();
        List<String> fenced = status.targets().stream().filter(target -> target.kind() == Node.Kind.CLUSTER && !stuck.contains(target))
                .map(FenceTarget::node).toList();
        ClusterState known = read.without(fenced);
        List<String> forbidden = StoppedByFailure.forbidden(known);
        Startup start = stuck.isEmpty() ? Startup.asReported(known.banning(forbidden)) : stalled(read.banning(forbidden), fenced, unfenced);
        return new LiveClusterState(start,
                set(problem, node -> !node.isRemote() && !known.node(node.index()).online()),
                set(problem, node -> known.node(node.index()).standby() || isSetWhileAway(known, node, "standby")),
                set(problem, node -> known.node(node.index()).maintenance() || isSetWhileAway(known, node, "maintenance")),
                problem.tickets.stream().map(TicketUse::ticket).filter(known::isGranted).collect(Collectors.toSet()),
                StoppedByFailure.in(known, start.assignment()),
                names(problem, node -> isDisconnected(read, node) && start.state().node(node.index()).online()), blocked(known), stuck);
    }

    /// A hard error, such as a missing agent, bans a resource until a cleanup. Later states have no history, so this adds a fail count.
    /// A bundle overrides such a ban inside its containers.
    private static ClusterState withLastingBans(ClusterState status) {
        List<String> handled = Stream.concat(StoppedByFailure.forbidden(status).stream(), blocked(status).stream()).toList();
        ClusterState state = status;
        for (Item item : status.problem().items) {
            for (int node : status.activity(item).bans().keySet()) {
                boolean lasts = !status.node(node).unclean() && !status.problem().nodes.get(node).ofBundle();
                if (item.isPrimitive() && item.container == null && !handled.contains(item.base) && lasts) {
                    String failCount = "fail-count-%s#monitor_0".formatted(item.historyName());
                    state = state.withAttributes(status.problem().nodes.get(node).name(), Map.of(failCount, "INFINITY"));
                }
            }
        }
        return state;
    }

    /// A fencing that fails aborts its transition. Each retry is planned anew, and can stop a resource for a move that never completes.
    private static Startup stalled(ClusterState status, List<String> fenced, List<String> unfenced) {
        ClusterState state = status.beyondFencing(unfenced);
        Assignment plan = Scheduler.assign(state.problem(), state);
        while (true) {
            ClusterState after = new Settling(state.problem(), Optional.of(new ReportedAttributes(state))).running(state, plan)
                    .without(fenced);
            ClusterState retry = after.losing(unfenced).banning(status.banned()).beyondFencing(unfenced);
            Assignment reduced = plan.withStopsOf(Scheduler.assign(state.problem(), retry));
            if (reduced.equals(plan)) {
                return new Startup(after.beyondFencing(unfenced), plan);
            }
            plan = reduced;
        }
    }

    private static List<String> blocked(ClusterState status) {
        return status.problem().items.stream()
                .filter(item -> item.isPrimitive() && status.activity(item).marks().contains(Activity.Mark.BLOCKED))
                .map(item -> item.base).distinct().toList();
    }

    /// The scheduler may not read the attributes of a remote or guest node until it is connected.
    private static boolean isSetWhileAway(ClusterState status, SchedulerNode node, String attribute) {
        return node.isRemote() && !status.node(node.index()).online()
                && CibBoolean.isTrue(node.attributes().getOrDefault(attribute, "false"));
    }

    /// A guest node whose VM has not started yet is an ordinary pending action.
    private static boolean isDisconnected(ClusterState status, SchedulerNode node) {
        NodeState state = status.node(node.index());
        return !state.online() && (node.kind() == Node.Kind.REMOTE || (node.kind() == Node.Kind.GUEST && state.reset()));
    }

    /// What the CIB says in `have-quorum`. The scheduler takes a missing value as false.
    public Optional<Boolean> reportedQuorum() {
        return problem().cib().attribute("have-quorum").map(CibBoolean::isTrue);
    }

    /// Returns the nodes of all kinds that are down.
    public List<String> down() {
        return Stream.concat(off.stream(), stopped.stream().flatMap(each -> each.node().stream())).toList();
    }

    private static List<String> names(SchedulingProblem problem, Predicate<SchedulerNode> which) {
        return problem.nodes.stream().filter(which).map(SchedulerNode::name).toList();
    }

    private static Set<String> set(SchedulingProblem problem, Predicate<SchedulerNode> which) {
        return new LinkedHashSet<>(names(problem, which));
    }

    public SchedulingProblem problem() {
        return start.state().problem();
    }
}
