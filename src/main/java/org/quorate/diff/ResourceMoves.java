package org.quorate.diff;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.Lazy;
import org.quorate.cib.XmlElement;
import org.quorate.diff.ResourceMove.Kind;
import org.quorate.export.change.AttributeStages;
import org.quorate.export.pcs.ChangeScript;
import org.quorate.export.pcs.CorosyncChange;
import org.quorate.export.pcs.ScsiDeviceUpdates;
import org.quorate.model.ClusterNode;
import org.quorate.model.Primitive;
import org.quorate.simulate.Status;
import org.quorate.simulate.schedule.ChangedDefinitions;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.FreshStart;
import org.quorate.simulate.schedule.LiveClusterState;
import org.quorate.simulate.schedule.NodeState;
import org.quorate.simulate.schedule.Role;
import org.quorate.simulate.schedule.Scheduler;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.Startup;
import org.quorate.simulate.schedule.StoppedByFailure;

/// What Pacemaker does when everything runs as one design says, and the change script leads to another one: the nodes and resources that it
/// removes are stopped first, then the new configuration is pushed in its [AttributeStages].
///
/// Source: held against crm_simulate
public final class ResourceMoves {

    private final Facts before;
    private final Facts after;
    private final Set<String> reloaded = new HashSet<>();
    private final InPlaceRestarts restarts;

    ResourceMoves(Facts before, Facts after) {
        this(before, after, ScsiDeviceUpdates.NONE);
    }

    /// @param disks are changed apart from the push, without a restart
    ResourceMoves(Facts earlier, Facts later, ScsiDeviceUpdates disks) {
        before = disks.isEmpty() ? earlier : Facts.of(disks.duringPush(earlier.topology()), earlier.observed());
        after = disks.isEmpty() ? later : Facts.of(disks.duringPush(later.topology()), later.observed());
        restarts = new InPlaceRestarts(before, after);
    }

    /// Returns the last node of each resource that moves.
    public static Map<String, String> destinations(Facts before, Facts after) {
        Map<String, String> destinations = new HashMap<>();
        new ResourceMoves(before, after).all().stream().filter(move -> move.kind() == Kind.MOVE || move.kind() == Kind.MIGRATE)
                .forEach(move -> destinations.put(move.resource(), move.to().getFirst()));
        return destinations;
    }

    /// Where a resource runs.
    private static final class Places {
        /// A node is listed once for each instance.
        private final List<String> nodes = new ArrayList<>();
        private final Set<String> promoted = new TreeSet<>();

        /// Returns the nodes that have more instances here.
        List<String> beyond(Places other) {
            List<String> surplus = new ArrayList<>(nodes);
            other.nodes.forEach(surplus::remove);
            return surplus.stream().distinct().sorted().toList();
        }
    }

    List<ResourceMove> all() {
        Optional<LiveClusterState> live = live();
        Optional<Startup> reported = live.map(LiveClusterState::start).or(this::withPermanentScores);
        List<String> down = live.map(this::stayingDown).orElse(List.of());
        boolean isReported = reported.isPresent();
        AttributeStages stages = new AttributeStages(before, after);
        Startup initial = reported.orElseGet(() -> FreshStart.unblocked(before).startup());
        Map<String, Places> from = places(initial.state());
        Optional<Facts> withLeavingNodes = CorosyncChange.pushedWithLeavingNodes(before, after).map(Facts::of);
        Optional<ClusterState> draining = draining(initial.state()).filter(_ -> withLeavingNodes.isEmpty());
        Startup drained = draining.map(state -> settled(state, isReported)).orElse(initial);
        Startup started = withAttributes(drained, stages::withCopies);
        Optional<ClusterState> disabled = ChangeScript.beforeThePush(stages.held(), after.topology())
                .map(topology -> given(started, SchedulingProblem.of(Facts.of(topology)), down));
        Optional<Startup> cleared = disabled.map(state -> settled(state, isReported));
        Map<String, Places> meanwhile = cleared.or(() -> draining.map(_ -> drained)).map(rest -> places(rest.state())).orElse(from);
        SchedulingProblem last = FreshStart.unblocked(withLeavingNodes.orElse(after)).problem();
        Optional<SchedulingProblem> early = stages.early().map(topology -> SchedulingProblem.of(Facts.of(topology)));
        Startup prepared = cleared.orElse(started);
        ClusterState pushed = withChangedDefinitions(prepared, given(prepared, early.orElse(last), down).with(joinedNodes()));
        Startup applied = settled(pushed, isReported);
        Map<String, Places> between = places(applied.state());
        Optional<ClusterState> released = stages.changesAttributes() && stages.isPredictable()
                ? Optional.of(withChangedDefinitions(applied, given(withAttributes(applied, stages::withoutUnwritten), last, down)))
                : Optional.empty();
        Map<String, Places> to = released.map(state -> places(settled(state, isReported).state())).orElse(between);
        List<ClusterState> transitions = Stream.of(draining, disabled, Optional.of(pushed), released).flatMap(Optional::stream).toList();
        Lazy<Set<String>> migrating = new Lazy<>(() -> LiveMigrations.in(transitions));
        Stream.of(Optional.of(pushed), draining, disabled, released).flatMap(Optional::stream).forEach(restarts::addPlanned);
        cleared.ifPresent(rest -> addTakenAlong(rest, from, meanwhile));
        addTakenAlong(applied, from, between);
        Set<String> names = new LinkedHashSet<>(to.keySet());
        names.addAll(from.keySet());
        List<ResourceMove> moves = new ArrayList<>();
        names.forEach(name -> moves.addAll(moves(name, of(from, name), of(meanwhile, name), of(to, name), migrating)));
        return moves;
    }

    /// The resources of cluster nodes that leave before the push move under the earlier configuration. Empty if none leaves.
    private Optional<ClusterState> draining(ClusterState state) {
        Map<String, UnaryOperator<NodeState>> leaving = new HashMap<>();
        for (Node node : before.nodes().clusterNodes()) {
            if (after.nodes().find(node.name()).filter(Node::isClusterNode).isEmpty()) {
                leaving.put(node.name(), present -> present.resting(true, false));
            }
        }
        return leaving.isEmpty() ? Optional.empty() : Optional.of(state.with(leaving));
    }

    /// New cluster nodes join before the push. One that becomes a remote or guest node loses its state.
    private Map<String, UnaryOperator<NodeState>> joinedNodes() {
        ClusterState fresh = ClusterState.fresh(FreshStart.unblocked(after).problem());
        Map<String, UnaryOperator<NodeState>> joined = new HashMap<>();
        for (Node node : after.nodes().all()) {
            if (node.isClusterNode() != before.nodes().find(node.name()).filter(Node::isClusterNode).isPresent()) {
                joined.put(node.name(), _ -> fresh.node(node.name()));
            }
        }
        return joined;
    }

    /// Marks the instances that restart. One that migrates live takes its new parameters along instead.
    private ClusterState withChangedDefinitions(Startup earlier, ClusterState pushed) {
        ChangedDefinitions definitions = new ChangedDefinitions(earlier.state(), pushed);
        reloaded.addAll(definitions.reloaded());
        Map<String, String> causes = new LinkedHashMap<>(definitions.restarted());
        if (causes.keySet().stream().anyMatch(pushed.problem()::isMigratable)) {
            causes.keySet().removeAll(LiveMigrations.in(List.of(pushed)));
        }
        restarts.explain(causes);
        return pushed.restarting(causes.keySet());
    }

    private static Optional<String> guestVm(Facts facts, String node) {
        return facts.nodes().find(node).filter(found -> found.kind() == Node.Kind.GUEST)
                .flatMap(found -> facts.topology().find(found.element(), Primitive.class)).map(Primitive::name);
    }

    private static Startup settled(ClusterState state, boolean isReported) {
        return isReported ? Startup.asReported(state) : Startup.from(state);
    }

    private static Startup withAttributes(Startup cluster, UnaryOperator<Map<String, String>> change) {
        Map<String, UnaryOperator<NodeState>> changes = new HashMap<>();
        for (String node : cluster.state().problem().nodeNames()) {
            Map<String, String> present = cluster.state().node(node).attributes();
            Map<String, String> changed = change.apply(present);
            if (!changed.equals(present)) {
                changes.put(node, state -> state.with(changed));
            }
        }
        return changes.isEmpty() ? cluster : new Startup(cluster.state().with(changes), cluster.assignment());
    }

    /// The cluster with the scores and attributes that its agents have really set; empty if there is no status.
    private Optional<LiveClusterState> live() {
        return before.observed().orElse(null) instanceof Status(XmlElement cib, _, _) ? Optional.of(LiveClusterState.asReported(before,
                cib))
                : Optional.empty();
    }

    /// Returns the connections and VMs whose failure keeps a node down. New parameters make Pacemaker try again.
    private List<String> stayingDown(LiveClusterState live) {
        List<String> down = live.stopped().stream().filter(each -> each.node().isPresent()).map(StoppedByFailure::resource).toList();
        if (down.isEmpty()) {
            return down;
        }
        ChangedDefinitions definitions =
                new ChangedDefinitions(live.start().state(), live.start().given(FreshStart.unblocked(after).problem()));
        return down.stream().filter(resource -> !definitions.needsRestart(resource)).toList();
    }

    /// A new configuration gets the placement, but not the history of failures.
    private static ClusterState given(Startup cluster, SchedulingProblem configuration, List<String> down) {
        ClusterState state = cluster.given(configuration);
        return down.isEmpty() ? state : state.banning(down);
    }

    /// Empty if the usual promotion scores must be assumed.
    private Optional<Startup> withPermanentScores() {
        return permanentScores(after).containsAll(permanentScores(before)) ? Optional.empty()
                : Optional.of(Startup.asReported(ClusterState.fresh(FreshStart.unblocked(before).problem())));
    }

    private static Set<List<Object>> permanentScores(Facts facts) {
        Set<List<Object>> scores = new HashSet<>();
        facts.topology().all(ClusterNode.class).forEach(node -> node.attributes().stream().flatMap(set -> set.pairs().stream())
                .filter(pair -> pair.name().startsWith("master-"))
                .forEach(pair -> scores.add(List.of(node.name(), pair.name(), pair.value()))));
        return scores;
    }

    private static Places of(Map<String, Places> places, String resource) {
        return places.getOrDefault(resource, new Places());
    }

    /// Adds what leaves a node during a stage and comes back there, with the resource that it needed.
    private void addTakenAlong(Startup stage, Map<String, Places> from, Map<String, Places> meanwhile) {
        SchedulingProblem problem = stage.state().problem();
        Map<String, String> needs = new HashMap<>();
        stage.assignment().places().forEach((instance, placed) -> placed.obstacle().needed()
                .ifPresent(needed -> needs.putIfAbsent(problem.owner(instance), problem.owner(needed))));
        for (String name : from.keySet()) {
            for (String node : of(from, name).beyond(of(meanwhile, name))) {
                restarts.add(name, node, needs.getOrDefault(name, name));
            }
        }
    }

    /// A bundle runs where its containers do.
    private Map<String, Places> places(ClusterState state) {
        SchedulingProblem problem = state.problem();
        Map<String, Places> places = new LinkedHashMap<>();
        Scheduler.assign(problem, state).places().forEach((instance, placed) -> {
            boolean isContainer = problem.replicaOf(instance).filter(replica -> replica.container().equals(instance)).isPresent();
            String resource = isContainer ? problem.owner(instance) : problem.configured(instance);
            boolean known = problem.isImplied(instance) ? guestVm(before, resource).or(() -> guestVm(after, resource)).isPresent()
                    : before.resources().exists(resource) || after.resources().exists(resource);
            if (known && placed.runs()) {
                Places own = places.computeIfAbsent(resource, _ -> new Places());
                placed.runsOn().ifPresent(node -> {
                    own.nodes.add(node);
                    if (placed.role() == Role.PROMOTED) {
                        own.promoted.add(node);
                    }
                });
            }
        });
        return places;
    }

    /// what runs on several nodes and ought to run on one is stopped everywhere before it starts there (`multiple-active`)
    private boolean isSingle(String name) {
        return after.resources().cloneOf(name).isEmpty() && after.resources().find(name).filter(Primitive.class::isInstance).isPresent();
    }

    private List<ResourceMove> moves(String name, Places from, Places meanwhile, Places to, Lazy<Set<String>> migrating) {
        List<String> started = to.beyond(from);
        List<String> stopped = from.beyond(to);
        if (from.nodes.size() == 1 && to.nodes.size() == 1 && !started.isEmpty()) {
            // The connection of a guest node follows its VM.
            Kind kind = migrating.get().contains(guestVm(after, name).orElse(name)) ? Kind.MIGRATE : Kind.MOVE;
            List<String> halfway = List.copyOf(meanwhile.nodes);
            boolean movesTwice = halfway.size() == 1 && !halfway.equals(stopped) && !halfway.equals(started);
            return !movesTwice ? List.of(new ResourceMove(name, kind, stopped, started, Optional.empty()))
                    : List.of(new ResourceMove(name, kind, stopped, halfway, Optional.empty()),
                            new ResourceMove(name, kind, halfway, started, Optional.empty()));
        }
        List<ResourceMove> moves = new ArrayList<>();
        if (!started.isEmpty()) {
            moves.add(new ResourceMove(name, Kind.START, List.of(), started, Optional.empty()));
        }
        if (!stopped.isEmpty()) {
            moves.add(new ResourceMove(name, Kind.STOP, stopped, List.of(), Optional.empty()));
        }
        List<String> kept = to.nodes.stream().filter(from.nodes::contains).distinct().sorted().toList();
        boolean wasCloned = from.nodes.size() > 1 && to.nodes.size() == 1 && stopped.size() == from.nodes.size() - 1 && isSingle(name);
        List<String> restarted = wasCloned ? kept
                : kept.stream().filter(node -> restarts.cause(name, node).isPresent() && !stopped.contains(node)).toList();
        if (!restarted.isEmpty()) {
            Optional<String> cause = restarts.cause(name, restarted.getFirst()).filter(other -> !wasCloned && !other.equals(name));
            moves.add(new ResourceMove(name, Kind.RESTART, restarted, restarted, cause));
        } else if (reloaded.contains(name) && !kept.isEmpty()) {
            moves.add(new ResourceMove(name, Kind.RELOAD, kept, kept, Optional.empty()));
        }
        List<String> changing =
                kept.stream().filter(node -> !Stream.of(from, meanwhile, to).allMatch(each -> each.promoted.contains(node))).toList();
        List<String> demoted = changing.stream().filter(from.promoted::contains).toList();
        List<String> promoted = changing.stream().filter(to.promoted::contains).toList();
        if (!demoted.isEmpty()) {
            moves.add(new ResourceMove(name, Kind.DEMOTE, demoted, demoted, Optional.empty()));
        }
        if (!promoted.isEmpty()) {
            moves.add(new ResourceMove(name, Kind.PROMOTE, promoted, promoted, Optional.empty()));
        }
        return moves;
    }
}
