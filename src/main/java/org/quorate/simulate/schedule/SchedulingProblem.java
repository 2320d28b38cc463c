package org.quorate.simulate.schedule;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.agents.AgentDescriptions;
import org.quorate.analysis.Facts;
import org.quorate.analysis.expressions.RuleEvaluator;
import org.quorate.analysis.nodes.NodeIds;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.cib.XmlElement;
import org.quorate.cib.outline.CibOutline;
import org.quorate.model.Cluster;
import org.quorate.model.NvSet;
import org.quorate.model.OptionHistory;
import org.quorate.model.Score;
import org.quorate.model.Topology;
import org.quorate.model.Value;

/// What a CIB's configuration asks of the scheduler: nodes, resources with their instances laid out, constraints resolved and
/// the scores that everything starts with. Immutable; any number of states are tried on one problem.
///
/// Source: lib/pacemaker/pcmk_sched_allocate.c (`pcmk__schedule_actions`) names the steps
public final class SchedulingProblem {

    /// what a state's names make of the problem is kept, within reason
    private static final int MOST_VARIANTS = 100;

    final ClusterOptions options;
    final PlacementRules rules;
    final List<SchedulerNode> nodes;
    final List<Item> items;
    /// highest priority first, else in document order
    final List<Item> top;
    final NodeAttributes attributes;
    final List<Ordering> orderings;
    final List<Ordering> optionalOrderings;
    final boolean canLoop;
    final List<TicketUse> tickets;
    /// the scores that each item starts with, location constraints included
    private final Table[] initial;
    /// capacity of each node, by amount
    final int[][] capacity;
    /// the rank of each node's name
    final int[] nameOrder;
    final List<SchedulerNode> nodesInNameOrder;
    /// the connection of each remote and guest node; null: there is none
    final Item[] connections;
    private final Map<String, Item> byId = new HashMap<>();
    private final Map<String, List<String>> instances;
    private final Map<String, SchedulerNode> nodesByName = new HashMap<>();
    /// when rules and failures are judged
    final java.time.Instant now;
    private final ProblemReading reading;
    private final Map<Variation, SchedulingProblem> variants = new ConcurrentHashMap<>();
    /// the node attributes that agents set where they run
    final Set<String> toldByAgents;

    /// What a state makes of names and attributes.
    private record Variation(Set<String> started, Set<String> seen, Map<String, Map<String, String>> attributes) {
    }

    SchedulingProblem(ProblemReading reading) {
        this.reading = reading;
        now = reading.now;
        options = reading.options;
        rules = PlacementRules.of(options.version());
        nodes = List.copyOf(reading.nodes);
        items = List.copyOf(reading.items);
        top = List.copyOf(reading.top);
        attributes = reading.attributes;
        orderings = List.copyOf(reading.orderings);
        optionalOrderings = List.copyOf(reading.optionalOrderings);
        List<Ordering> allOrderings = Stream.concat(orderings.stream(), optionalOrderings.stream()).toList();
        canLoop = !OrderingLoops.among(top, allOrderings).isEmpty() || StalledActions.canInvolveGuests(items, allOrderings);
        tickets = List.copyOf(reading.tickets);
        initial = reading.initial;
        instances = items.stream().filter(Item::isPrimitive)
                .collect(Collectors.groupingBy(item -> item.base, Collectors.mapping(item -> item.id, Collectors.toUnmodifiableList())));
        toldByAgents = items.stream().flatMap(item -> item.sets.keySet().stream()).collect(Collectors.toUnmodifiableSet());
        capacity = reading.capacity;
        connections = reading.connections;
        items.forEach(item -> byId.putIfAbsent(item.id, item));
        nameOrder = nameOrder(nodes);
        nodesInNameOrder = nodes.stream().sorted(Comparator.comparing(SchedulerNode::name, NodeNameOrder::compare)).toList();
        nodes.forEach(node -> nodesByName.putIfAbsent(node.name(), node));
    }

    private static int[] nameOrder(List<SchedulerNode> nodes) {
        List<SchedulerNode> sorted = nodes.stream().sorted(Comparator.comparing(SchedulerNode::name, ByteOrder.NAMES)).toList();
        int[] order = new int[nodes.size()];
        for (int i = 0; i < order.length; i++) {
            order[sorted.get(i).index()] = i;
        }
        return order;
    }

    /// What the CIB of a design asks: the prediction is made from what is exported.
    public static SchedulingProblem of(Facts facts) {
        return ProblemReading.fresh(cib(facts), facts.agents());
    }

    /// The CIB of a design as a running cluster has it, without a status.
    static XmlElement cib(Facts facts) {
        return cib(facts, Map.of());
    }

    static XmlElement cib(Facts facts, Map<String, Reason> blocked) {
        return cib(facts, blocked, Set.of());
    }

    /// @param started the primitives that are known to run, although their agent is expected to refuse
    static XmlElement cib(Facts facts, Map<String, Reason> blocked, Set<String> started) {
        XmlElement configuration = CibOutline.of(withVersion(running(facts, AgentLimits.in(facts, blocked, started)), facts.version()), NodeIds.of(facts.topology())).configuration();
        Map<String, String> attributes = new HashMap<>();
        facts.topology().cluster().validateWith().ifPresent(name -> attributes.put("validate-with", name));
        attributes.put("crm_feature_set", facts.version().isAtLeast("3") ? "3.20.0" : "3.16.0");
        // some node is always the DC, for which rules can ask; it counts as the first one
        CibTree.children(configuration, "nodes").flatMap(nodes -> CibTree.children(nodes, "node"))
                .flatMap(node -> node.attribute("id").stream()).findFirst().ifPresent(id -> attributes.put("dc-uuid", id));
        return new XmlElement("cib", attributes, List.of(configuration));
    }

    /// Records the Pacemaker version where a running cluster has it, and uses the property names that every crm_simulate reads.
    private static Topology withVersion(Topology topology, PacemakerVersion version) {
        Cluster cluster = topology.cluster();
        List<NvSet> sets = cluster.properties().stream().map(set -> set.withPairs(set.pairs().stream()
                .filter(pair -> cluster.spelling(pair.name()).equals(pair.name())).map(OptionHistory::common).toList())).toList();
        return topology.withCluster(cluster.withProperties(
                version.isKnown() ? NvSet.with(sets, "dc-version", Optional.of(Value.of(version.toString()))) : sets));
    }

    /// A DC with sbd on its node tells the scheduler that nodes have watchdogs, which are as good as a fence device. Devices that are
    /// not known are taken as working in the same way. The DC also sets `cluster-name`.
    ///
    /// Source: daemons/controld/controld_schedulerd.c (`force_local_option`), lib/pengine/unpack.c (`unpack_config`)
    private static Topology running(Facts facts, Topology topology) {
        Cluster cluster = topology.cluster();
        List<NvSet> properties = NvSet.with(cluster.properties(), "cluster-name", Optional.of(Value.of(cluster.name())));
        if (cluster.sbd().isPresent() || !facts.fencing().isKnown()) {
            properties = NvSet.with(properties, "have-watchdog", Optional.of(Value.of("true")));
        }
        return topology.withCluster(cluster.withProperties(properties));
    }

    /// Returns the scores that each item starts with in a state. The node type restricts only resources that are managed in that state.
    Table[] initialIn(ClusterState state) {
        for (Item item : items) {
            if ((item.connection || item.fenceDevice || item.container != null) && item.managed && !state.isManaged(item)) {
                return recording(state, _ -> false);
            }
        }
        return initial;
    }

    /// Whether the configuration alone lets an item run on a node.
    boolean allows(Item item, int node) {
        return initial[item.index].at(node) >= 0;
    }

    /// Returns [#initialIn] with recording tables for some items.
    Table[] recording(ClusterState state, Predicate<Item> recorded) {
        return new InitialScores(items, nodes, connections).record(top, reading.locations, state::isManaged, recorded);
    }

    AgentDescriptions agents() {
        return reading.agents;
    }

    /// The problem as it is in a state: guest nodes without an entry have names for rules only while they are up, ids within anonymous clones
    /// name the clones only while an instance is active, and rules ask for attributes that agents set.
    SchedulingProblem in(ClusterState state) {
        Set<String> started = new HashSet<>();
        Set<String> seen = new HashSet<>();
        if (reading.dependsOnInstances) {
            items.stream().filter(item -> item.isInAnonymousClone() && !state.activity(item).nodes().isEmpty()).forEach(item -> started.add(item.base));
        }
        if (reading.dependsOnNames) {
            nodes.stream().filter(node -> node.isRemote() && state.node(node.index()).known()).forEach(node -> seen.add(node.name()));
        }
        Map<String, Map<String, String>> told = told(state, _ -> true);
        if (started.isEmpty() && seen.isEmpty() && told.isEmpty()) {
            return this;
        }
        if (variants.size() > MOST_VARIANTS) {
            variants.clear();
        }
        return variants.computeIfAbsent(new Variation(started, seen, told), _ -> reading.again(started, seen, told));
    }

    /// Whether what agents say of the nodes that are up changes when a plan is carried out, as far as constraints ask for it.
    private boolean isToldOtherwise(ClusterState before, Assignment plan) {
        return !reading.asked.isEmpty() && !told(before, NodeState::online).equals(told(before.running(plan), NodeState::online));
    }

    /// Whether a plan starts something away from the guest node on which it has to be, or leaves it stopped to keep it from one. The
    /// scheduler can do so while it recovers the guest, which has no name for constraints then, and its next plan puts that right.
    private boolean misjudgesGuests(Assignment plan) {
        for (Item item : items) {
            for (Colocation tie : item.thisWith) {
                if (Math.abs(tie.score()) >= Score.LIMIT && tie.attribute() == null && runsOn(tie.primary(), plan)
                        .filter(there -> node(there).filter(SchedulerNode::isRemote).isPresent()
                                && (tie.score() < 0 ? runsOn(item, plan).isEmpty() : !runsOn(item, plan).orElse(there).equals(there))).isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }

    private static Optional<String> runsOn(Item item, Assignment plan) {
        Item first = item.variant == Variant.GROUP && !item.children.isEmpty() ? item.children.getFirst() : item;
        return Optional.ofNullable(plan.place(first.id)).flatMap(Placed::runsOn);
    }

    private Map<String, Map<String, String>> told(ClusterState state, Predicate<NodeState> which) {
        Map<String, Map<String, String>> told = new HashMap<>();
        for (SchedulerNode node : reading.asked.isEmpty() ? List.<SchedulerNode>of() : nodes) {
            Map<String, String> values = new HashMap<>(state.node(node.index()).attributes());
            values.keySet().retainAll(reading.asked);
            if (!values.isEmpty() && which.test(state.node(node.index()))) {
                told.put(node.name(), values);
            }
        }
        return told;
    }

    /// The names of the nodes in the order in which they are read.
    public List<String> nodeNames() {
        return nodes.stream().map(SchedulerNode::name).toList();
    }

    /// The CIB that it was read from.
    public XmlElement cib() {
        return reading.cib();
    }

    Optional<Item> item(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    Optional<SchedulerNode> node(String name) {
        return Optional.ofNullable(nodesByName.get(name));
    }

    /// The instances of a primitive, itself when it is in no clone, in the order in which they are read.
    public List<String> instances(String primitive) {
        return instances.getOrDefault(primitive, List.of());
    }

    /// The primitive instances of a primitive, group, clone or bundle.
    public List<String> instancesWithin(String resource) {
        return items.stream().filter(item -> item.isPrimitive() && item.isWithin(resource)).map(item -> item.id).toList();
    }

    /// Returns the instances that fail if a resource does: those of its primitives, or the containers of a bundle without a primitive.
    public List<String> serviceInstances(String resource) {
        Item item = byId.get(resource);
        if (item != null && item.variant == Variant.BUNDLE) {
            return item.replicas.stream().map(replica -> replica.described(item, 0))
                    .map(replica -> replica.service().orElse(replica.container())).toList();
        }
        return instances.containsKey(resource) ? instances(resource) : instancesWithin(resource);
    }

    /// Returns the bundle replica that an instance is a part of.
    public Optional<BundleReplica> replicaOf(String instance) {
        Item part = byId.get(instance);
        if (part == null || !part.isBundled()) {
            return Optional.empty();
        }
        return Stream.iterate(part, Objects::nonNull, each -> each.parent)
                .flatMap(bundle -> IntStream.range(0, bundle.replicas.size()).filter(number -> bundle.replicas.get(number).has(part))
                        .mapToObj(number -> bundle.replicas.get(number).described(bundle, number)))
                .findFirst();
    }

    /// The configured resource that an instance is of: the bundle for what Pacemaker makes of one.
    public String configured(String instance) {
        return item(instance).map(item -> item.top().variant == Variant.BUNDLE && !item.isBundled() ? item.top().base : item.base).orElse(instance);
    }

    /// Whether an instance is neither a fence device nor a connection. A bundle replica is represented by its service, or else by its
    /// container.
    public boolean isWorkload(String instance) {
        return replicaOf(instance).map(replica -> replica.service().orElse(replica.container()).equals(instance))
                .orElseGet(() -> item(instance).filter(item -> item.fenceDevice || item.connection).isEmpty());
    }

    /// The name by which the configuration knows an instance: the bundle for its containers, addresses and connections.
    public String owner(String instance) {
        return replicaOf(instance).filter(replica -> !replica.service().equals(Optional.of(instance))).map(BundleReplica::bundle)
                .orElseGet(() -> configured(instance));
    }

    /// What follows when a `start` or `stop` of an instance fails.
    public FailureResponse response(String instance, String task) {
        return response(instance, task, 0);
    }

    /// The same for one that recurs.
    ///
    /// @param interval in ms
    public FailureResponse response(String instance, String task, long interval) {
        CibTree cib = new CibTree(cib());
        FailureHandling handling = new FailureHandling(cib, new NameValues(cib, new RuleEvaluator(now)), options);
        Operation operation = Operation.of(new XmlElement("lrm_rsc_op", Map.of("operation", task, "rc-code", "1", "interval", String.valueOf(interval)), List.of()));
        return item(instance).map(item -> FailureResponse.of(handling.response(new Found(item), operation).onFail())).orElse(FailureResponse.IGNORED);
    }

    /// Whether a start that fails is tried on the same node for ever: `start-failure-is-fatal` is false, and there is no `migration-threshold`.
    public boolean isTriedForEver(String instance) {
        return !options.startFailureFatal() && item(instance).filter(item -> item.threshold == 0 || item.threshold >= Scores.INFINITY).isPresent();
    }

    /// Returns how often an operation fails on one node before the instance must leave it; empty if there is no limit.
    public OptionalInt attempts(String instance, String task) {
        if (task.equals("start") && options.startFailureFatal()) {
            return OptionalInt.of(1);
        }
        int threshold = item(instance).map(item -> item.threshold).orElse(0);
        return threshold > 0 && threshold < Scores.INFINITY ? OptionalInt.of(threshold) : OptionalInt.empty();
    }

    /// Whether an instance goes nowhere else once its start has failed on a node.
    boolean isKeptAfterStartFails(String instance) {
        return switch (response(instance, "start")) {
            case RECOVERED -> isTriedForEver(instance);
            case BLOCKED, STOPPED -> true;
            case STANDBY, IGNORED, FENCED -> false;
        };
    }

    /// Whether a resource is one that Pacemaker makes itself: the connection to a guest node.
    public boolean isImplied(String instance) {
        return item(instance).filter(item -> item.connection && item.parent == null && item.meta.containsKey("internal-rsc")).isPresent();
    }

    /// Whether only the status has an instance.
    public boolean isOrphan(String instance) {
        return item(instance).filter(item -> item.orphan).isPresent();
    }

    public boolean isConnection(String instance) {
        return item(instance).filter(item -> item.connection).isPresent();
    }

    /// The instance in which a guest node or a bundle's node runs; empty for other nodes.
    public Optional<String> container(String node) {
        return item(node).filter(item -> item.connection).map(item -> item.container).map(container -> container.id);
    }

    /// The primitive instances of the clone that an instance belongs to, those of other members of a cloned group aside; empty: it belongs to none.
    public List<String> cloneOf(String instance) {
        return item(instance).filter(item -> item.top().variant == Variant.CLONE && item.top().parent == null)
                .map(item -> instances(item.base)).orElse(List.of());
    }

    /// Whether a resource starts only when all nodes that are lost have been fenced: `requires`, `fencing` for most.
    public boolean requiresFencing(String instance) {
        return item(instance).filter(item -> item.requires == Item.Requires.FENCING).isPresent();
    }

    /// Whether a start waits for the fencing of any of some nodes. With `requires=quorum`, it waits only for a node
    /// where the resource was not probed.
    ///
    /// Source: lib/pacemaker/pcmk_sched_fencing.c (`order_start_vs_fencing`)
    public boolean startAwaitsFencing(String instance, Stream<String> fenced) {
        return item(instance).filter(item -> startAwaitsFencing(item, fenced.flatMap(name -> node(name).stream()))).isPresent();
    }

    boolean startAwaitsFencing(Item item, Stream<SchedulerNode> fenced) {
        return switch (item.requires) {
            case NOTHING -> false;
            case FENCING -> true;
            case QUORUM ->
                    fenced.anyMatch(node -> initial[item.index].at(node.index()) != Scores.ABSENT && !StartProbes.isProbed(item, node));
        };
    }

    /// Whether a guest node counts as fenced only after its lost host. It is fenced once its container counts as stopped, which may not
    /// require fencing. The scheduler processes nodes by name, and also waits for a host that it has processed earlier.
    ///
    /// Source: lib/pacemaker/pcmk_sched_fencing.c (`pcmk__fence_guest`)
    public boolean isFencedAfterHost(String guest, String host) {
        return container(guest).filter(container -> requiresFencing(container) || host.compareToIgnoreCase(guest) < 0).isPresent();
    }

    /// Whether a partition without quorum may fence a remote node that it is connected to.
    public boolean fencesWithoutQuorum(String remote, List<String> partition) {
        return node(remote).filter(target -> fencesWithoutQuorum(target.index(),
                other -> nodes.get(other).isRemote() || partition.contains(nodes.get(other).name()))).isPresent();
    }

    /// The same for any node. Without `fence-remote-without-quorum`, each node with a score for the connection must be online.
    ///
    /// Source: Pacemaker 3.0.1, lib/pengine/utils.c (`pe_can_fence`)
    boolean fencesWithoutQuorum(int node, IntPredicate isOnline) {
        Item connection = connections[node];
        return isOnline.test(node) && (connection == null || connection.container != null
                || options.version().fencesRemotesWithoutQuorum(options.value(PacemakerVersion.FENCE_REMOTE))
                || IntStream.range(0, nodes.size()).filter(other -> initial[connection.index].at(other) != Scores.ABSENT).allMatch(isOnline));
    }

    /// Whether an instance belongs to a promotable clone.
    public boolean isPromotable(String instance) {
        Item item = byId.get(instance);
        return item != null && item.top().promotable;
    }

    /// Whether a resource moves between living nodes without being stopped: `allow-migrate`.
    public boolean isMigratable(String instance) {
        return item(instance).filter(item -> item.migratable).isPresent();
    }

    /// Whether an instance that does not run is one of a clone that has others, or not its first.
    public boolean isSpare(String instance, Assignment assignment) {
        Optional<Item> found = item(instance);
        Optional<Item> clone = found.map(Item::top).filter(top -> top.variant == Variant.CLONE && top.parent == null);
        return clone.isPresent() && (!instance.endsWith(":0") || clone.get().children.stream()
                .map(other -> other.isPrimitive() ? other : other.children.getFirst()).map(other -> assignment.place(other.id))
                .anyMatch(placed -> placed != null && placed.runs()));
    }

    /// Whether a plan's execution changes the scheduler's input, so that the next plan can differ.
    public boolean needsAnotherPlan(ClusterState before, Assignment plan) {
        return plan.places().entrySet().stream().anyMatch(each -> each.getValue().starts() && isPromotable(each.getKey()))
                || isToldOtherwise(before, plan) || misjudgesGuests(plan);
    }

    /// Whether a running instance stays on its node when another node with the same score has fewer resources.
    public boolean isSticky(String instance) {
        return item(instance).filter(item -> item.stickiness > 0 || item.container != null).isPresent();
    }
}
