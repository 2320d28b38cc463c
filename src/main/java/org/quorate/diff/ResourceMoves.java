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
import org.quorate.model.ClusterNode;
import org.quorate.model.Primitive;
import org.quorate.simulate.Status;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.FreshStart;
import org.quorate.simulate.schedule.LiveClusterState;
import org.quorate.simulate.schedule.NodeState;
import org.quorate.simulate.schedule.Placed;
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
    private final ChangedDefinitions definitions;

    ResourceMoves(Facts before, Facts after) {
        this.before = before;
        this.after = after;
        definitions = new ChangedDefinitions(before, after);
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
        private final Set<String> nodes = new TreeSet<>();
        private final Set<String> promoted = new TreeSet<>();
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
        ClusterState given = given(cleared.orElse(started), early.orElse(last), down).with(joinedNodes());
        Set<String> changed = restarted(given);
        ClusterState pushed = given.restarting(changed);
        Map<String, String> restarts = restarts(pushed, changed);
        Startup applied = settled(pushed, isReported);
        Map<String, Places> between = places(applied.state());
        Optional<ClusterState> released = stages.changesAttributes() && stages.isPredictable()
                ? Optional.of(given(withAttributes(applied, stages::withoutUnwritten), last, down)) : Optional.empty();
        Map<String, Places> to = released.map(state -> places(settled(state, isReported).state())).orElse(between);
        List<ClusterState> transitions = Stream.of(draining, disabled, Optional.of(pushed), released).flatMap(Optional::stream).toList();
        Lazy<Set<String>> migrating = new Lazy<>(() -> LiveMigrations.in(transitions));
        Stream.of(draining, disabled, released).flatMap(Optional::stream)
                .forEach(state -> restarts(state, Set.of()).forEach(restarts::putIfAbsent));
        cleared.ifPresent(rest -> takenAlong(rest, from, meanwhile, to).forEach(restarts::putIfAbsent));
        takenAlong(applied, from, between, to).forEach(restarts::putIfAbsent);
        Set<String> names = new LinkedHashSet<>(to.keySet());
        names.addAll(from.keySet());
        List<ResourceMove> moves = new ArrayList<>();
        names.forEach(name -> moves.addAll(moves(name, of(from, name), of(meanwhile, name), of(to, name), restarts, migrating)));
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

    /// A resource that migrates live takes its new parameters along, without a restart.
    private Set<String> restarted(ClusterState pushed) {
        Set<String> names = new HashSet<>(definitions.restarted());
        if (names.stream().anyMatch(pushed.problem()::isMigratable)) {
            names.removeAll(LiveMigrations.in(List.of(pushed)));
        }
        return names;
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
        return live.stopped().stream().filter(each -> each.node().isPresent()).map(StoppedByFailure::resource)
                .filter(resource -> !definitions.restarted().contains(resource)).toList();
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

    /// What leaves a node when the removed resources stop and comes back there, with what it needed; itself when that is not known.
    private Map<String, String> takenAlong(Startup cleared, Map<String, Places> from, Map<String, Places> meanwhile,
            Map<String, Places> to) {
        SchedulingProblem problem = cleared.state().problem();
        Map<String, String> needs = new HashMap<>();
        cleared.assignment().places().forEach((instance, placed) -> placed.obstacle().needed()
                .ifPresent(needed -> needs.putIfAbsent(problem.configured(instance), needed)));
        Map<String, String> taken = new LinkedHashMap<>();
        from.forEach((name, own) -> {
            if (own.nodes.stream().anyMatch(node -> of(to, name).nodes.contains(node) && !of(meanwhile, name).nodes.contains(node))) {
                taken.put(name, needs.getOrDefault(name, name));
            }
        });
        return taken;
    }

    private Map<String, Places> places(ClusterState state) {
        SchedulingProblem problem = state.problem();
        Map<String, Places> places = new LinkedHashMap<>();
        Scheduler.assign(problem, state).places().forEach((instance, placed) -> {
            String resource = problem.configured(instance);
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

    /// each resource that starts anew where it runs, with what does so before it; itself when it is the first
    private Map<String, String> restarts(ClusterState state, Set<String> changed) {
        SchedulingProblem problem = state.problem();
        Assignment plan = Scheduler.assign(problem, state);
        Map<String, String> restarts = new LinkedHashMap<>();
        changed.forEach(name -> restarts.put(name, name));
        plan.places().forEach((instance, placed) -> {
            if (placed.runs() && !placed.before().isEmpty()) {
                placed.obstacle().needed().ifPresent(needed -> restarts.putIfAbsent(problem.configured(instance), needed));
            }
        });
        Map<String, String> guests = new HashMap<>();
        after.topology().all(Primitive.class)
                .filter(vm -> restarts.containsKey(vm.name()) || isHeir(vm) || rebootsElsewhere(vm, plan))
                .forEach(vm -> vm.guestNode().ifPresent(node -> guests.put(node, vm.name())));
        plan.places().forEach(
                (instance, placed) -> guest(placed, guests).ifPresent(vm -> restarts.putIfAbsent(problem.configured(instance), vm)));
        return restarts;
    }

    private static boolean rebootsElsewhere(Primitive vm, Assignment plan) {
        Placed placed = plan.places().get(vm.name());
        return placed != null && !placed.before().isEmpty() && placed.runsOn().filter(node -> !placed.before().contains(node)).isPresent()
                && placed.starts();
    }

    /// whether it starts a guest node that another resource started before, which Pacemaker stops
    private boolean isHeir(Primitive vm) {
        return vm.guestNode().isPresent() && before.topology().all(Primitive.class)
                .anyMatch(old -> old.guestNode().equals(vm.guestNode()) && !old.name().equals(vm.name()));
    }

    private static Optional<String> guest(Placed placed, Map<String, String> guests) {
        return placed.runsOn().flatMap(node -> Optional.ofNullable(guests.get(node)));
    }

    /// what runs on several nodes and ought to run on one is stopped everywhere before it starts there (`multiple-active`)
    private boolean isSingle(String name) {
        return after.resources().cloneOf(name).isEmpty() && after.resources().find(name).filter(Primitive.class::isInstance).isPresent();
    }

    private List<ResourceMove> moves(String name, Places from, Places meanwhile, Places to, Map<String, String> restarts,
            Lazy<Set<String>> migrating) {
        List<String> started = to.nodes.stream().filter(node -> !from.nodes.contains(node)).toList();
        List<String> stopped = from.nodes.stream().filter(node -> !to.nodes.contains(node)).toList();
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
        List<String> kept = to.nodes.stream().filter(from.nodes::contains).toList();
        boolean wasCloned = from.nodes.size() > 1 && to.nodes.size() == 1 && stopped.size() == from.nodes.size() - 1 && isSingle(name);
        String cause = wasCloned ? name : restarts.get(name);
        if (cause != null && !kept.isEmpty()) {
            moves.add(new ResourceMove(name, Kind.RESTART, kept, kept, Optional.of(cause).filter(other -> !other.equals(name))));
        } else if (definitions.reloaded().contains(name) && !kept.isEmpty()) {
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
