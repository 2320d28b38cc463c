package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.CibBoolean;
import org.quorate.model.Numbers;

/// What is up and what runs where, before the scheduler is asked. Immutable; belongs to one [SchedulingProblem].
public final class ClusterState {

    private final SchedulingProblem problem;
    private final boolean quorum;
    private final List<NodeState> nodes;
    private final List<Activity> activities;
    private final Set<String> granted;
    private final Set<String> standbyTickets;
    private final boolean hasRun;
    private final Lazy<List<SchedulerNode>> withFailures = new Lazy<>(this::findFailures);
    private final Set<String> beyondFencing;
    /// nothing more follows from nodes and activities
    private final boolean isComplete;
    private final PathLimits limits;

    ClusterState(SchedulingProblem problem, boolean quorum, List<NodeState> nodes, List<Activity> activities, Set<String> granted, Set<String> standbyTickets,
                 boolean hasRun) {
        this(problem, quorum, nodes, activities, granted, standbyTickets, hasRun, Set.of(), false, PathLimits.NONE);
    }

    private ClusterState(SchedulingProblem problem, boolean quorum, List<NodeState> nodes, List<Activity> activities, Set<String> granted,
                         Set<String> standbyTickets, boolean hasRun, Set<String> beyondFencing, boolean isComplete, PathLimits limits) {
        this.limits = limits;
        this.problem = problem;
        this.quorum = quorum;
        this.nodes = List.copyOf(nodes);
        this.activities = List.copyOf(activities);
        this.granted = Set.copyOf(granted);
        this.standbyTickets = Set.copyOf(standbyTickets);
        this.hasRun = hasRun;
        this.beyondFencing = Set.copyOf(beyondFencing);
        this.isComplete = isComplete;
    }

    /// All cluster nodes up, with quorum, and nothing running yet; tickets that constraints name are not granted.
    public static ClusterState fresh(SchedulingProblem problem) {
        List<NodeState> nodes = new ArrayList<>();
        for (SchedulerNode node : problem.nodes) {
            NodeState up = node.isRemote() || !node.usable() ? NodeState.DOWN : NodeState.UP;
            nodes.add(new NodeState(up.online(), false, false, !node.isRemote() && isOn(node, "standby"), !node.isRemote() && isOn(node, "maintenance"),
                    false, node.isRemote() && !node.listed(), node.listed(), false, false, Map.of()));
        }
        return new ClusterState(problem, true, nodes, none(problem), Set.of(), Set.of(), false);
    }

    private static boolean isOn(SchedulerNode node, String attribute) {
        return CibBoolean.isTrue(node.attributes().getOrDefault(attribute, "false"));
    }

    private static List<Activity> none(SchedulingProblem problem) {
        return Collections.nCopies(problem.items.size(), Activity.NONE);
    }

    /// Everything up and running where the scheduler wants it, with promotable clones promoted.
    public static ClusterState settled(SchedulingProblem problem) {
        return fresh(problem).settled();
    }

    /// What becomes of the state when the scheduler has its way, transition after transition.
    public ClusterState settled() {
        return new Settling(problem).settled(this).state();
    }

    /// The same nodes with what an assignment placed running in its place. Instances of promotable clones have the promotion
    /// scores that their agents set.
    public ClusterState running(Assignment assignment) {
        return new Settling(problem).running(this, assignment);
    }

    /// The same with other nodes and activities, and what follows from them.
    ClusterState consistent(List<NodeState> changedNodes, List<Activity> changedActivities) {
        if (isComplete && changedNodes.equals(nodes) && changedActivities.equals(activities)) {
            return new ClusterState(problem, quorum, nodes, activities, granted, standbyTickets, true, Set.of(), true, limits);
        }
        Consequences consequences = new Consequences(problem, changedNodes, changedActivities);
        List<NodeState> newNodes = consequences.nodes();
        List<Activity> newActivities = consequences.activities();
        boolean complete = newNodes.equals(changedNodes) && newActivities.equals(changedActivities);
        return new ClusterState(problem, quorum, newNodes, newActivities, granted, standbyTickets, true, Set.of(), complete, limits);
    }

    /// The state with some nodes changed; names that are none are ignored. What ran on a cluster node that is now down and need not
    /// be fenced does not run any more, and guests go with their VMs.
    public ClusterState with(Map<String, UnaryOperator<NodeState>> changes) {
        if (changes.isEmpty() && hasRun) {
            return consistent(nodes, activities);
        }
        List<NodeState> changed = new ArrayList<>(nodes);
        changes.forEach((name, change) -> problem.node(name).ifPresent(node -> changed.set(node.index(), change.apply(changed.get(node.index())))));
        if (isComplete && changes.keySet().stream().allMatch(name -> keepsAllButAttributes(name, changed))) {
            return new ClusterState(problem, quorum, changed, activities, granted, standbyTickets, true, Set.of(), true, limits);
        }
        return hasRun ? consistent(changed, activities) : new ClusterState(problem, quorum, changed, activities, granted, standbyTickets, false, Set.of(), false, limits);
    }

    /// Nothing follows from the attributes of an online node.
    private boolean keepsAllButAttributes(String name, List<NodeState> changed) {
        return problem.node(name).map(SchedulerNode::index)
                .filter(index -> node(index).online() && changed.get(index).with(node(index).attributes()).equals(node(index))).isPresent();
    }

    /// Cluster nodes vanish: where fencing is enabled they have to be fenced.
    public ClusterState losing(Collection<String> names) {
        return with(names, problem.options.fencing() ? NodeState.LOST : NodeState.DOWN);
    }

    /// Cluster nodes are gone and it is known: they left in order, or they have been fenced.
    public ClusterState without(Collection<String> names) {
        return with(names, NodeState.DOWN);
    }

    /// Cluster nodes ask to shut down. They still run their resources.
    public ClusterState shuttingDown(Collection<String> names) {
        return with(names, NodeState.SHUTTING_DOWN);
    }

    /// The cluster has just lost nodes, and has not fenced them yet. Remote nodes continue without the holder of their connection.
    public ClusterState missing(Collection<String> names) {
        Map<Boolean, List<String>> remote = names.stream()
                .collect(Collectors.partitioningBy(name -> problem.node(name).filter(SchedulerNode::isRemote).isPresent()));
        ClusterState lost = problem.options.fencing() ? losing(remote.get(false)) : handingOver(remote.get(false));
        return lost.failing(remote.get(true));
    }

    /// Without fencing, the scheduler ignores a lost node's history. It reconnects that node's remote nodes, and probes then find their
    /// resources. The result is that of a shutdown during which only the connections still run.
    private ClusterState handingOver(Collection<String> names) {
        List<Activity> remaining = new ArrayList<>(activities);
        for (Item item : problem.items) {
            boolean isLost = activity(item).nodes().stream().anyMatch(node -> names.contains(problem.nodes.get(node).name()));
            if (isLost && !(item.connection && item.container == null)) {
                remaining.set(item.index, Activity.NONE);
            }
        }
        return consistent(nodes, remaining).shuttingDown(names);
    }

    private ClusterState with(Collection<String> names, NodeState state) {
        Map<String, UnaryOperator<NodeState>> changes = new HashMap<>();
        names.forEach(name -> changes.put(name, before -> state.with(before.attributes())));
        return with(changes);
    }

    public ClusterState quorate(boolean now) {
        return new ClusterState(problem, now, nodes, activities, granted, standbyTickets, hasRun, Set.of(), false, limits);
    }

    public ClusterState granting(Collection<String> tickets) {
        return new ClusterState(problem, quorum, nodes, activities, Set.copyOf(tickets), standbyTickets, hasRun, Set.of(), isComplete, limits);
    }

    /// Resources that failed where they run: they are recovered.
    public ClusterState failing(Collection<String> resources) {
        if (resources.isEmpty()) {
            return consistent(nodes, activities);
        }
        List<Activity> changed = new ArrayList<>(activities);
        resources.forEach(id -> problem.item(id).filter(item -> !changed.get(item.index).nodes().isEmpty()).ifPresent(item -> changed.set(item.index,
                changed.get(item.index).marked(Activity.Mark.FAILED).marked(Activity.Mark.STOP))));
        List<NodeState> scored = new ArrayList<>(nodes);
        resources.forEach(id -> problem.item(id).ifPresent(item -> activity(item).nodes().stream()
                .filter(node -> givesWay(id, problem.nodes.get(node).name())).forEach(node -> scored.set(node, scored.get(node).with(
                        with(scored.get(node).attributes(), item.scoreAttribute(), item.scores.failed().orElseThrow()))))));
        return consistent(scored, changed);
    }

    /// The number that this state has for the instance on a node: the scheduler numbers those of a clone anew for each plan.
    public String numbered(String instance, String node) {
        return problem.item(instance).filter(item -> !item.unique).flatMap(item -> problem.node(node).flatMap(at -> problem.instances(item.base).stream()
                .filter(other -> problem.item(other).filter(each -> activity(each).nodes().contains(at.index())).isPresent()).findFirst())).orElse(instance);
    }

    /// Whether an instance is promoted on a node, and its agent has a replica take over when it fails.
    public boolean givesWay(String instance, String node) {
        return problem.item(instance).filter(item -> item.scores.failed().isPresent() && isPromoted(instance, node))
                .filter(item -> roles(item.base).entrySet().stream()
                        .anyMatch(other -> other.getValue() == Role.UNPROMOTED && promotionScore(item.base, other.getKey()) >= 0)).isPresent();
    }

    /// Returns the role of a primitive on each online node where it runs.
    public Map<String, Role> roles(String primitive) {
        Map<String, Role> roles = new TreeMap<>();
        problem.instances(primitive).stream().flatMap(instance -> problem.item(instance).stream()).map(this::activity).forEach(activity ->
                activity.nodes().stream().filter(node -> node(node).online()).forEach(node -> roles.put(problem.nodes.get(node).name(), activity.role())));
        return roles;
    }

    /// Returns the score that the agent has set on a node; 0 if there is none.
    public int promotionScore(String primitive, String node) {
        String score = node(node).attributes().get("master-" + primitive);
        return score == null ? permanentScore(primitive, node) : Scores.of(score);
    }

    /// Whether an instance has had a negative promotion score, or none, since the status was saved.
    public boolean isUnfit(String primitive, String node) {
        int index = problem.node(node).map(SchedulerNode::index).orElse(-1);
        return problem.instances(primitive).stream().flatMap(instance -> problem.item(instance).stream())
                .filter(item -> activity(item).marks().contains(Activity.Mark.UNFIT) && activity(item).nodes().contains(index))
                .anyMatch(item -> forbidsPromotion(item, index));
    }

    boolean forbidsPromotion(Item item, int node) {
        String permanent = problem.nodes.get(node).attributes().get(item.scoreAttribute());
        Map<String, String> attributes = node(node).attributes();
        String score = attributes.getOrDefault("master-" + activity(item).name().orElse(item.id),
                attributes.getOrDefault(item.scoreAttribute(), permanent));
        return score == null || Scores.of(score) < 0;
    }

    /// Returns the promotion score in the configuration of a node; 0 if there is none.
    public int permanentScore(String primitive, String node) {
        return problem.node(node).map(found -> found.attributes().get("master-" + primitive)).map(Scores::of).orElse(0);
    }

    /// Sets transient attributes of a node, and changes nothing else.
    public ClusterState withAttributes(String node, Map<String, String> values) {
        List<NodeState> changed = new ArrayList<>(nodes);
        Map<String, String> attributes = new HashMap<>(node(node).attributes());
        attributes.putAll(values);
        problem.node(node).ifPresent(found -> changed.set(found.index(), node(node).with(attributes)));
        return changed.equals(nodes) ? this
                : new ClusterState(problem, quorum, changed, activities, granted, standbyTickets, hasRun, beyondFencing, false, limits);
    }

    /// Replaces the effects of cut paths. Running agents update their attributes.
    public ClusterState limitedBy(PathLimits newLimits) {
        if (newLimits.equals(limits)) {
            return this;
        }
        List<NodeState> changed = new ArrayList<>(nodes);
        problem.items.stream().filter(item -> !item.sets.isEmpty()).forEach(item -> activity(item).nodes().forEach(node -> {
            String name = problem.nodes.get(node).name();
            Map<String, String> values = new HashMap<>(changed.get(node).attributes());
            ReplicaMeta.attributes(item, name).forEach((attribute, usual) -> {
                if (limits.attributes(name).containsKey(attribute) || newLimits.attributes(name).containsKey(attribute)) {
                    values.put(attribute, newLimits.attributes(name).getOrDefault(attribute, usual));
                }
            });
            changed.set(node, changed.get(node).with(values));
        }));
        return new ClusterState(problem, quorum, changed, activities, granted, standbyTickets, hasRun, beyondFencing, false, newLimits);
    }

    public PathLimits limits() {
        return limits;
    }

    /// The agent of a resource refuses to start it on a node.
    public ClusterState refusing(String resource, String node) {
        return withAttributes(node, Map.of("fail-count-" + resource + "#start_0", "INFINITY"));
    }

    /// Marks running instances that must stop and start again, such as those with new parameters.
    public ClusterState restarting(Collection<String> instances) {
        List<Activity> changed = new ArrayList<>(activities);
        problem.items.stream().filter(item -> instances.contains(item.id) && !changed.get(item.index).nodes().isEmpty())
                .forEach(item -> changed.set(item.index, changed.get(item.index).marked(Activity.Mark.STOP)));
        return consistent(nodes, changed);
    }

    /// An instance has failed to start on a node, until its `migration-threshold` was reached. No instance starts there any more; one that may not go
    /// elsewhere is [in vain][#startedInVain(Map, Predicate)].
    ///
    /// Source: daemons/controld/controld_te_callbacks.c (`update_failcount`)
    public ClusterState failingToStart(String instance, String node) {
        return problem.item(instance).map(item -> {
            String name = "fail-count-" + (item.unique ? item.id : item.base) + "#start_0";
            String count = problem.options.startFailureFatal() || problem.isKeptAfterStartFails(instance) ? "INFINITY" : String.valueOf(item.threshold);
            return with(Map.of(node, now -> now.with(with(now.attributes(), name, count))));
        }).orElse(this);
    }

    /// Remote connections have failed to start so often that they are banned.
    ///
    /// @param byNode the connections of each cluster node
    public ClusterState failingToConnect(Map<String, List<String>> byNode) {
        Map<String, UnaryOperator<NodeState>> changes = new HashMap<>();
        byNode.forEach((name, connections) -> {
            Map<String, String> attributes = new HashMap<>(node(name).attributes());
            connections.forEach(connection -> attributes.put("fail-count-" + connection + "#start_0", "INFINITY"));
            changes.put(name, now -> now.with(attributes));
        });
        return changes.isEmpty() ? this : with(changes);
    }

    /// Whether an online node has a fail count for the start of a primitive.
    public boolean hasFailedToStart(String primitive) {
        String attribute = "fail-count-" + primitive + "#start_0";
        return nodesWithFailures().stream().map(node -> node(node.index()))
                .anyMatch(node -> node.online() && node.attributes().containsKey(attribute));
    }

    /// A monitor of an instance has failed on a node once more.
    ///
    /// @param interval of the monitor, in ms
    public ClusterState failing(String instance, String node, long interval) {
        return problem.item(instance).map(item -> {
            String name = "fail-count-%s#monitor_%d".formatted(item.unique ? item.id : item.base, interval);
            return with(Map.of(node, now -> now.with(with(now.attributes(), name,
                    String.valueOf(1 + Numbers.integer(now.attributes().get(name)).orElse(0))))));
        }).orElse(this);
    }

    /// The instances that a node is to run and cannot start, since their start has failed there and they go nowhere else for it.
    ///
    /// @param places what runs where
    public Set<String> startedInVain(Map<String, String> places, Predicate<String> inService) {
        Set<String> found = new LinkedHashSet<>();
        for (SchedulerNode node : nodesWithFailures()) {
            Map<String, String> attributes = node(node.index()).attributes();
            String name = node.name();
            if (attributes.keySet().stream().noneMatch(attribute -> attribute.endsWith("#start_0")) || !inService.test(name)) {
                continue;
            }
            problem.items.stream().filter(item -> item.isPrimitive() && attributes.containsKey("fail-count-" + (item.unique ? item.id : item.base) + "#start_0"))
                    .map(item -> item.base).distinct().forEach(base -> problem.instances(base).stream().flatMap(id -> problem.item(id).stream())
                            .filter(item -> !found.contains(item.id) && problem.isKeptAfterStartFails(item.id))
                            .filter(item -> name.equals(places.getOrDefault(item.id, name)))
                            .min(Comparator.comparing(item -> !places.containsKey(item.id))).ifPresent(item -> found.add(item.id)));
        }
        return found;
    }

    /// The failed starts of a resource are cleaned up.
    public ClusterState cleanedUp(String resource) {
        Map<String, UnaryOperator<NodeState>> changes = new HashMap<>();
        for (SchedulerNode node : problem.nodes) {
            Map<String, String> left = new HashMap<>(node(node.index()).attributes());
            if (left.keySet().removeIf(name -> name.startsWith("fail-count-" + resource + "#") || name.startsWith("fail-count-" + resource + ":"))) {
                changes.put(node.name(), now -> now.with(left));
            }
        }
        return changes.isEmpty() ? this : with(changes);
    }

    /// An instance could not be stopped, and nothing more is done to it.
    public ClusterState blocking(String instance) {
        List<Activity> changed = new ArrayList<>(activities);
        problem.item(instance).ifPresent(item -> changed.set(item.index, changed.get(item.index).marked(Activity.Mark.BLOCKED)));
        return consistent(nodes, changed);
    }

    /// Whether [#blocking] holds for an instance.
    public boolean isBlocked(String instance) {
        return problem.item(instance).filter(item -> activity(item).marks().contains(Activity.Mark.BLOCKED)).isPresent();
    }

    /// After so long a time that failures with a `failure-timeout` count no more.
    public ClusterState later() {
        Map<String, UnaryOperator<NodeState>> changes = new HashMap<>();
        for (SchedulerNode node : problem.nodes) {
            Map<String, String> attributes = node(node.index()).attributes();
            if (attributes.isEmpty()) {
                continue;
            }
            Map<String, String> left = new HashMap<>(attributes);
            if (left.keySet().removeIf(this::isExpiring)) {
                changes.put(node.name(), now -> now.with(left));
            }
        }
        return changes.isEmpty() ? this : with(changes);
    }

    /// Returns the resources that have a fail count on any node.
    public Set<String> failedResources() {
        return nodesWithFailures().stream().flatMap(node -> node(node.index()).attributes().keySet().stream())
                .filter(attribute -> attribute.startsWith("fail-count-"))
                .map(attribute -> attribute.substring("fail-count-".length()).replaceFirst("[:#].*", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Whether an instance has failures that count no more [#later()].
    public boolean forgets(String instance) {
        return problem.item(instance).filter(item -> nodesWithFailures().stream()
                .flatMap(node -> node(node.index()).attributes().keySet().stream()).anyMatch(attribute -> expires(item, attribute))).isPresent();
    }

    private boolean isExpiring(String attribute) {
        return attribute.startsWith("fail-count-") && problem.items.stream().anyMatch(item -> expires(item, attribute));
    }

    private static boolean expires(Item item, String attribute) {
        return item.failureTimeoutMillis > 0 && !FailureHandling.blocks(item)
                && attribute.startsWith("fail-count-" + (item.unique ? item.id : item.base) + "#");
    }

    private static Map<String, String> with(Map<String, String> attributes, String name, String value) {
        Map<String, String> more = new HashMap<>(attributes);
        more.put(name, value);
        return more;
    }

    /// Resources that can run nowhere, whatever the configuration allows: their machine is dead.
    public ClusterState banning(Collection<String> resources) {
        List<Activity> changed = new ArrayList<>(activities);
        resources.forEach(id -> problem.item(id).ifPresent(item -> changed.set(item.index, changed.get(item.index).marked(Activity.Mark.NOWHERE))));
        return new ClusterState(problem, quorum, nodes, changed, granted, standbyTickets, hasRun, beyondFencing, false, limits);
    }

    /// Returns the resources that [#banning] has named.
    List<String> banned() {
        return problem.items.stream().filter(item -> activity(item).marks().contains(Activity.Mark.NOWHERE)).map(item -> item.id).toList();
    }

    /// Undoes [#banning] for resources that do not run.
    public ClusterState withoutBans() {
        List<Activity> changed = new ArrayList<>(activities);
        changed.replaceAll(each -> each.nodes().isEmpty() && each.marks().contains(Activity.Mark.NOWHERE) ? Activity.NONE : each);
        return changed.equals(activities) ? this : consistent(nodes, changed);
    }

    /// Lost nodes whose fencing fails: what may still run on them runs nowhere else, and starts wait for it. To be said last.
    public ClusterState beyondFencing(Collection<String> names) {
        return new ClusterState(problem, quorum, nodes, activities, granted, standbyTickets, hasRun, Set.copyOf(names), isComplete, limits);
    }

    /// The nodes that run what needs a ticket, with `loss-policy` fence, that is not among some that are granted.
    ///
    /// Source: lib/pacemaker/pcmk_sched_tickets.c (`constraints_for_ticket`)
    public Set<String> ticketless(Set<String> tickets) {
        Set<String> found = new LinkedHashSet<>();
        problem.tickets.stream().filter(use -> use.loss() == TicketUse.Loss.FENCE && !tickets.contains(use.ticket())).forEach(use -> ticketless(use.item(), use, found));
        return found;
    }

    /// The machines of guest nodes among them: to fence a guest is to start its machine anew, which happens only where the cluster manages that.
    ///
    /// Source: lib/pengine/unpack.c (`pe_fence_node`)
    ///
    /// @param maintenance the nodes that are in maintenance
    public Set<String> ticketlessMachines(Set<String> tickets, Set<String> maintenance) {
        Set<String> machines = new LinkedHashSet<>();
        for (String name : ticketless(tickets)) {
            problem.node(name).map(node -> problem.connections[node.index()]).map(connection -> connection.container)
                    .filter(machine -> machine.managed && activity(machine).nodes().stream().noneMatch(node -> maintenance.contains(problem.nodes.get(node).name())))
                    .ifPresent(machine -> machines.add(machine.id));
        }
        return machines;
    }

    private void ticketless(Item item, TicketUse use, Set<String> found) {
        item.children.forEach(child -> ticketless(child, use, found));
        Activity now = activity(item);
        if (item.isPrimitive() && (use.role() == Role.UNKNOWN || use.role() == now.role())) {
            now.nodes().forEach(node -> found.add(problem.nodes.get(node).name()));
        }
    }

    boolean isBeyondFencing(int node) {
        return !beyondFencing.isEmpty() && beyondFencing.contains(problem.nodes.get(node).name());
    }

    public SchedulingProblem problem() {
        return problem;
    }

    public boolean hasQuorum() {
        return quorum;
    }

    /// How a node stands; one that does not exist is down.
    public NodeState node(String name) {
        Optional<SchedulerNode> found = problem.node(name);
        return found.isPresent() ? nodes.get(found.get().index()) : NodeState.DOWN;
    }

    boolean hasRun() {
        return hasRun;
    }

    NodeState node(int index) {
        return nodes.get(index);
    }

    Activity activity(Item item) {
        return activities.get(item.index);
    }

    /// Whether an instance of a resource's clone or bundle, whatever its number, is promoted on a node.
    public boolean isPromoted(String instance, String node) {
        if (!problem.isPromotable(instance)) {
            return false;
        }
        Optional<SchedulerNode> found = problem.node(node);
        return found.isPresent() && problem.item(instance).stream()
                .flatMap(item -> problem.instances(item.base).stream()).flatMap(other -> problem.item(other).stream()).map(this::activity)
                .anyMatch(activity -> activity.role() == Role.PROMOTED && activity.nodes().contains(found.get().index()));
    }

    /// Whether an instance belongs to a promotable clone, and neither `target-role`, `promoted-max` nor a ticket asks for no primary.
    public boolean needsPrimary(String instance) {
        return problem.item(instance).filter(item -> item.top().promotedMax > 0 || item.top().meta.containsKey(AgentLimits.FEWER_PROMOTED))
                .filter(item -> !item.orphan && (item.targetRole == Role.UNKNOWN || item.refusal != null))
                .filter(item -> problem.tickets.stream()
                        .noneMatch(use -> item.isWithin(use.item().base) && (!isGranted(use.ticket()) || isStandby(use.ticket()))))
                .isPresent();
    }

    /// Whether a resource is managed, is not blocked, and does not run on a node in maintenance.
    boolean isManaged(Item item) {
        Activity now = activity(item);
        for (int node : now.nodes()) {
            if (node(node).maintenance()) {
                return false;
            }
        }
        return item.managed && !now.marks().contains(Activity.Mark.BLOCKED) && !now.marks().contains(Activity.Mark.UNMANAGED);
    }

    boolean isGranted(String ticket) {
        return granted.contains(ticket);
    }

    boolean isStandby(String ticket) {
        return standbyTickets.contains(ticket);
    }

    /// Returns the nodes that have a fail count.
    List<SchedulerNode> nodesWithFailures() {
        return withFailures.get();
    }

    private List<SchedulerNode> findFailures() {
        return problem.nodes.stream().filter(node -> !node(node.index()).attributes().isEmpty()
                && node(node.index()).attributes().keySet().stream().anyMatch(name -> name.startsWith("fail-count-"))).toList();
    }
}
