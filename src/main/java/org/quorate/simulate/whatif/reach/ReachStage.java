package org.quorate.simulate.whatif.reach;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.faults.KnownFaults;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Route;
import org.quorate.analysis.paths.Routes;
import org.quorate.model.ElementId;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.PathLimits;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.membership.Membership;
import org.quorate.simulate.whatif.outage.Failures;
import org.quorate.simulate.whatif.reach.Reach.User;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.PathEffects;
import org.quorate.simulate.whatif.state.Replication;

/// Finds the effects of cut paths for one step of a prediction.
///
/// Paths depend on the placement, and the placement on paths. The stage therefore begins with what holds for any placement, and then
/// checks each plan of the scheduler. Effects are only added, so this ends.
public final class ReachStage {

    /// The reason why a resource cannot start on a node.
    ///
    /// @param cut empty for a [known fault][KnownFaults]
    private record Obstacle(Optional<Route> cut, Supplier<String> text) {
    }

    private final Facts facts;
    private final Reach reach;
    private final KnownFaults faults;
    private final ClusterCondition before;
    private final Outage outage;
    private final Set<String> survivors;
    private final ConnectivityTests tests;
    private final ConnectionMoves connections;
    private final Set<Replication.Link> cutLinks;
    private final Map<String, Set<String>> refused = new HashMap<>();
    private final Set<String> stranded = new HashSet<>();
    private final Set<String> restarted = new HashSet<>();
    private final Set<String> lostRemotes = new HashSet<>();
    private final Map<String, Operation> failedMonitors = new HashMap<>();
    private final Map<String, Supplier<String>> causes = new HashMap<>();
    private Optional<Map<String, String>> placement = Optional.empty();

    /// @param earlier the effects after the previous step
    public ReachStage(Facts facts, PathEffects earlier, Failures failures, Membership membership) {
        this(facts, earlier, failures, membership, Reach.of(facts).users());
    }

    /// @param users the resources that may have lost a path or their node
    ReachStage(Facts facts, PathEffects earlier, Failures failures, Membership membership, Collection<User> users) {
        this.facts = facts;
        reach = Reach.of(facts);
        faults = KnownFaults.of(facts);
        before = failures.condition();
        outage = failures.outage();
        survivors = survivors(membership);
        survivors.addAll(failures.left());
        tests = new ConnectivityTests(facts, outage, earlier.limits());
        connections = new ConnectionMoves(before, earlier, survivors::contains);
        users.forEach(this::checkRunning);
        cutLinks = new ReplicationLinks(facts, outage, before.placement()).cut(before.replication(), this::isUp, earlier.cutLinks());
    }

    /// Returns the nodes of the partitions with quorum, or else of all partitions.
    private static Set<String> survivors(Membership membership) {
        boolean hasQuorum = membership.votes().stream().anyMatch(PartitionVotes::quorate);
        return membership.votes().stream().filter(partition -> partition.quorate() || !hasQuorum)
                .flatMap(partition -> partition.nodes().stream()).collect(Collectors.toCollection(HashSet::new));
    }

    /// Makes the remote connections fail that some events name, if a plan puts them on that node.
    public void expect(List<Event> events) {
        connections.expect(events);
    }

    public PathEffects effects() {
        Map<String, Supplier<String>> allCauses = tests.causes(before.placement());
        allCauses.putAll(causes);
        return new PathEffects(new PathLimits(refused, tests.attributes(), restarted), stranded, lostRemotes, failedMonitors,
                tests.changes(), cutLinks, allCauses, connections.failed());
    }

    /// Checks the paths of a plan, and returns whether the scheduler must plan again with the new effects.
    public boolean rejects(Assignment plan) {
        List<?> known = schedulerInput();
        Map<String, String> nodes = plan.nodes();
        placement = Optional.of(nodes);
        // A server that moves can restore the paths of its clients, so these are checked last.
        List<Runnable> later = new ArrayList<>();
        plan.places().forEach((instance, placed) -> {
            Node node = runningNode(nodes.get(instance));
            if (node != null && usesClusterService(instance, node)) {
                later.add(() -> checkPlanned(instance, placed, node));
            } else if (node != null && (placed.starts() || !placed.before().contains(node.name()))) {
                checkPlanned(instance, placed, node);
            }
        });
        if (known.equals(schedulerInput())) {
            later.forEach(Runnable::run);
        }
        return !known.equals(schedulerInput());
    }

    /// The same for a plan in which everything starts.
    ///
    /// @param known the limits with which it was planned
    public boolean rejectsFreshStart(Assignment plan, PathLimits known) {
        placement = Optional.of(plan.nodes());
        plan.places().forEach((instance, placed) -> reach.user(instance)
                .ifPresent(user -> placed.runsOn().flatMap(facts.nodes()::find).ifPresent(node -> check(user, node, true))));
        return !effects().limits().equals(known);
    }

    private List<?> schedulerInput() {
        return List.of(new PathLimits(refused, tests.attributes(), restarted), stranded.size(), lostRemotes.size(), failedMonitors.size());
    }

    private boolean usesClusterService(String instance, Node node) {
        Optional<User> user = reach.user(instance);
        return user.isPresent() && reach.dependsOnPlacement(user.get(), node);
    }

    private @Nullable Node runningNode(@Nullable String name) {
        Node node = name == null ? null : facts.nodes().find(name).orElse(null);
        return node != null && isUp(node) ? node : null;
    }

    private void checkRunning(User user) {
        Optional<ElementId> machine = user.primitive().machine();
        if (machine.isPresent() && !outage.works(machine.get())) {
            stranded.add(user.name());
            return;
        }
        boolean runs = false;
        for (String instance : before.running().problem().instances(user.name())) {
            Node node = runningNode(before.placement().get(instance));
            if (node != null) {
                check(user, node, false);
                runs = true;
            }
        }
        if (!runs) {
            eligible(user).findFirst().flatMap(node -> obstacle(user, node)).filter(_ -> hasNoPath(user))
                    .ifPresent(obstacle -> strand(user, obstacle));
        }
    }

    private void checkPlanned(String instance, Placed placed, Node node) {
        boolean moves = !placed.before().contains(node.name());
        Reconnection.of(facts, instance).ifPresent(reconnection -> checkConnection(reconnection, placed, node));
        if ((placed.starts() || moves) && faults.isFatal(Assignment.resource(instance), node.name())) {
            stranded.add(Assignment.resource(instance));
        }
        reach.user(instance).ifPresent(user -> check(user, node, placed.starts() || moves));
        if (moves && !placed.starts() && facts.resources().find(instance).orElse(null) instanceof Primitive migrating
                && !refused.getOrDefault(instance, Set.of()).contains(node.name())) {
            placed.before().stream().flatMap(name -> facts.nodes().find(name).stream()).filter(this::isUp)
                    .flatMap(from -> Flows.of(facts).liveMigration(migrating, from, node).stream()).map(Routes.of(facts)::of)
                    .filter(route -> !route.isOpen(outage)).findFirst().ifPresent(cut -> {
                        restarted.add(instance);
                        explain(migrating, obstacle(migrating, cut));
                    });
        }
    }

    private void checkConnection(Reconnection reconnection, Placed placed, Node node) {
        String name = reconnection.name();
        User user = reach.user(name).orElse(null);
        if (user == null || (!placed.starts() && placed.before().contains(node.name()))) {
            return;
        }
        if (connections.failsByEvent(name, node.name())) {
            Set<String> nodes = new HashSet<>(refused.getOrDefault(name, Set.of()));
            nodes.add(node.name());
            refused.put(name, Set.copyOf(nodes));
        } else if (obstacle(user, node).isEmpty()) {
            return;
        }
        connections.fail(name, placed, node.name(), lostRemotes.contains(name)).ifPresent(failure -> {
            if (failure.losesNode()) {
                lostRemotes.add(name);
            }
            if (ConnectionMoves.staysStopped(reconnection, failure)) {
                stranded.add(name);
            }
        });
    }

    private void check(User user, Node node, boolean starts) {
        if (user.has(Purpose.CONNECTIVITY_TEST) || faults.testFailure(user.name(), node.name()).isPresent()) {
            tests.run(user.primitive(), node, reach.routes(user, node, placement));
        }
        Obstacle obstacle = refused.getOrDefault(user.name(), Set.of()).contains(node.name()) ? null : obstacle(user, node).orElse(null);
        if (obstacle == null) {
            return;
        }
        boolean isDetected = !starts && obstacle.cut().isPresent() && detect(user, node, obstacle.cut().get());
        if (stranded.contains(user.name()) || hasNoPath(user)) {
            strand(user, obstacle);
        } else if (starts || isDetected) {
            refuse(user, node);
            explain(user.primitive(), obstacle);
        }
    }

    private Optional<Obstacle> obstacle(User user, Node node) {
        Optional<String> fault = faults.startFailure(user.name(), node.name());
        if (fault.isPresent()) {
            return Optional.of(new Obstacle(Optional.empty(), fault::get));
        }
        List<Route> routes = reach.routes(user, node, placement);
        for (Route route : routes) {
            Purpose purpose = route.flow().purpose();
            if (purpose != Purpose.CLIENTS && !route.isOpen(outage)
                    && (purpose != Purpose.CONNECTIVITY_TEST || tests.fails(user.primitive(), routes))) {
                return Optional.of(obstacle(user.primitive(), route));
            }
        }
        return Optional.empty();
    }

    private Obstacle obstacle(Primitive primitive, Route cut) {
        return new Obstacle(Optional.of(cut), () -> CutText.of(facts).chain(primitive, cut, outage));
    }

    /// Records the failure of a monitor, if one tests the route. A remote node is fenced even if another node can reach it.
    ///
    /// Source: lib/pengine/unpack.c (`action_fail_reset_remote`)
    private boolean detect(User user, Node node, Route cut) {
        Primitive primitive = user.primitive();
        if (before.maintenance().contains(node.name())) {
            return false;
        }
        if (facts.isRemoteConnection(primitive)) {
            lostRemotes.add(user.name());
            if (Reconnection.of(facts, user.name()).filter(each -> each.firstWait().isEmpty()).isPresent()) {
                stranded.add(user.name());
            }
            return true;
        }
        Optional<Operation> monitor = PathMonitors.of(facts, primitive, cut.flow().purpose());
        monitor.ifPresent(operation -> before.running().problem().instances(user.name()).stream()
                .filter(instance -> node.name().equals(before.placement().get(instance)))
                .forEach(instance -> failedMonitors.put(instance, operation)));
        return monitor.isPresent();
    }

    /// Bans a resource from a node, and from the other nodes where its start would fail.
    private void refuse(User user, Node node) {
        Set<String> nodes = new HashSet<>(refused.getOrDefault(user.name(), Set.of()));
        if (nodes.isEmpty()) {
            eligible(user).filter(other -> obstacle(user, other).isPresent() && !faults.isFatal(user.name(), other.name()))
                    .forEach(other -> nodes.add(other.name()));
            before.running().problem().instances(user.name()).stream().map(before.placement()::get).forEach(nodes::remove);
        }
        nodes.add(node.name());
        refused.put(user.name(), Set.copyOf(nodes));
    }

    private void strand(User user, Obstacle obstacle) {
        stranded.add(user.name());
        explain(user.primitive(), obstacle);
        if (facts.isRemoteConnection(user.primitive())) {
            lostRemotes.add(user.name());
        }
    }

    private void explain(Primitive primitive, Obstacle obstacle) {
        causes.putIfAbsent(primitive.name(), obstacle.text());
    }

    private boolean hasNoPath(User user) {
        return eligible(user).allMatch(node -> obstacle(user, node).isPresent());
    }

    private Stream<Node> eligible(User user) {
        return Flows.of(facts).places(user.primitive()).stream().filter(node -> isUp(node) && !before.standby().contains(node.name()));
    }

    private boolean isUp(Node node) {
        return node.isClusterNode() ? survivors.contains(node.name()) : outage.works(node);
    }
}
