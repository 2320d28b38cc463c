package org.quorate.simulate.schedule;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.cib.XmlElement;
import org.quorate.model.CibBoolean;

/// The state of a running cluster, read from the `<status>` section of its CIB, after the scheduler's pending actions.
///
/// @param start   what is up, and what runs where
/// @param off     cluster nodes that are down; one that is lost counts as fenced
/// @param granted the tickets that the cluster has
/// @param placedAnew the resources that come to run on a node where the status does not have them
/// @param stopped the resources that a failure keeps stopped, with their remote and guest nodes
/// @param connecting the remote nodes and failed guest nodes that are up only if the pending actions succeed
/// @param blocked the resources that Pacemaker neither stops nor recovers
public record LiveClusterState(Startup start, Set<String> off, Set<String> standby, Set<String> maintenance, Set<String> granted,
        Set<String> placedAnew, List<StoppedByFailure> stopped, List<String> connecting, List<String> blocked) {

    /// what a CIB says of itself, and not of its configuration
    private static final List<String> OF_THE_MOMENT = List.of("have-quorum", "dc-uuid", "execution-date");

    /// @param cib with the status; the configuration is that of the design, with the state that agents have written into this CIB
    public static LiveClusterState of(Facts facts, XmlElement cib) {
        return of(facts, cib, known -> Startup.from(known.banning(StoppedByFailure.forbidden(known))));
    }

    /// The same, but running resources keep the scores and attributes that their agents have reported.
    public static LiveClusterState asReported(Facts facts, XmlElement cib) {
        return of(facts, cib, known -> Startup.asReported(known.banning(StoppedByFailure.forbidden(known))));
    }

    private static LiveClusterState of(Facts facts, XmlElement cib, Function<ClusterState, Startup> settling) {
        XmlElement configured = SchedulingProblem.cib(AgentState.applied(facts, cib));
        Map<String, String> attributes = new HashMap<>(configured.attributes());
        OF_THE_MOMENT.forEach(name -> cib.attribute(name).ifPresent(value -> attributes.put(name, value)));
        XmlElement status = new CibTree(cib).status().orElseThrow(() -> new IllegalArgumentException("the CIB has no status"));
        ClusterState read = StatusReading.of(new XmlElement("cib", attributes, List.of(configured.children().getFirst(), status)),
                facts.agents());
        SchedulingProblem problem = read.problem();
        List<String> lost = names(problem, node -> !node.isRemote() && read.node(node.index()).unclean());
        ClusterState known = read.without(lost);
        Startup start = settling.apply(known);
        return new LiveClusterState(start,
                set(problem, node -> !node.isRemote() && !known.node(node.index()).online()),
                set(problem, node -> known.node(node.index()).standby() || isSetWhileAway(known, node, "standby")),
                set(problem, node -> known.node(node.index()).maintenance() || isSetWhileAway(known, node, "maintenance")),
                problem.tickets.stream().map(TicketUse::ticket).filter(known::isGranted).collect(Collectors.toSet()),
                placedAnew(known, start.assignment()), StoppedByFailure.in(known, start.assignment()),
                names(problem, node -> isDisconnected(read, node) && start.state().node(node.index()).online()), blocked(known));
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

    /// Returns the nodes of all kinds that are down.
    public List<String> down() {
        return Stream.concat(off.stream(), stopped.stream().flatMap(each -> each.node().stream())).toList();
    }

    private static Set<String> placedAnew(ClusterState seen, Assignment atRest) {
        SchedulingProblem problem = seen.problem();
        Set<List<String>> places = new HashSet<>();
        for (Item item : problem.items) {
            seen.activity(item).nodes().forEach(node -> places.add(List.of(item.base, problem.nodes.get(node).name())));
        }
        Set<String> anew = new HashSet<>();
        atRest.places().forEach((instance, placed) -> placed.runsOn().map(node -> List.of(problem.configured(instance), node))
                .filter(place -> !places.contains(place)).ifPresent(place -> anew.add(place.getFirst())));
        return anew;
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
