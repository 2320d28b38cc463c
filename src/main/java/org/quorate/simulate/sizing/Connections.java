package org.quorate.simulate.sizing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.Startup;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Assigns the connection of each remote, guest and bundle node to the corosync member that holds it.
public final class Connections {

    /// The origin of the placement.
    public enum Source {
        PREDICTED, IMPORTED, WHAT_IF
    }

    private final Source source;
    private final Map<String, Connection> byNode = new LinkedHashMap<>();
    private final Map<String, List<Connection>> byMember = new LinkedHashMap<>();

    private Connections(Facts facts, SchedulingProblem problem, Source source, Function<String, Optional<String>> nodeOfInstance) {
        this.source = source;
        facts.nodes().clusterNodes().forEach(member -> byMember.put(member.name(), new ArrayList<>()));
        for (Connection connection : configured(facts, problem)) {
            Optional<String> holder = nodeOfInstance.apply(connection.instance()).filter(byMember::containsKey);
            byNode.putIfAbsent(connection.node(), connection.heldBy(holder));
        }
        byNode.values().forEach(connection -> connection.holder().map(byMember::get).ifPresent(held -> held.add(connection)));
    }

    /// Returns the connections in the start state. A design without fence devices is placed as if it had them.
    public static Connections of(Facts facts) {
        return facts.keep(Connections.class, () -> {
            StartState state = StartState.of(Placement.startable(facts));
            Startup start = state.startup();
            Assignment placed = state.showsFound() ? state.recovery().orElseThrow().status().present() : start.assignment();
            return new Connections(facts, start.state().problem(), state.isImported() ? Source.IMPORTED : Source.PREDICTED,
                    instance -> Optional.ofNullable(placed.place(instance)).flatMap(Placed::runsOn));
        });
    }

    /// Returns the connections at a what-if step. A connection that is starting belongs to its new holder.
    public static Connections at(Snapshot step) {
        Map<String, String> nodes = new HashMap<>();
        step.runs().forEach(run -> run.node().ifPresent(node -> nodes.put(run.fate().instance(), node)));
        return new Connections(step.facts(), step.outcome().after().running().problem(), Source.WHAT_IF,
                instance -> Optional.ofNullable(nodes.get(instance)));
    }

    /// Returns the connections of a stable cluster before or after what-if events.
    public static Connections in(Facts facts, ClusterCondition condition) {
        return new Connections(facts, condition.running().problem(), Source.WHAT_IF,
                instance -> Optional.ofNullable(condition.placement().get(instance)));
    }

    private static List<Connection> configured(Facts facts, SchedulingProblem problem) {
        List<Connection> all = new ArrayList<>();
        for (Remote remote : facts.remotes()) {
            Node node = remote.node();
            Connection.Kind kind = node.kind() == Node.Kind.GUEST ? Connection.Kind.GUEST : Connection.Kind.REMOTE;
            all.add(new Connection(node.name(), kind, node.element(), remote.resource().name(), Optional.empty()));
        }
        for (String node : problem.nodeNames()) {
            problem.container(node).flatMap(problem::replicaOf).flatMap(replica -> facts.resources().find(replica.bundle()))
                    .ifPresent(bundle -> all.add(new Connection(node, Connection.Kind.BUNDLE, bundle.id(), node, Optional.empty())));
        }
        return all;
    }

    public Source source() {
        return source;
    }

    /// Returns remote nodes, then guest nodes, then bundle nodes, each in document order.
    public List<Connection> all() {
        return List.copyOf(byNode.values());
    }

    public Optional<Connection> find(String node) {
        return Optional.ofNullable(byNode.get(node));
    }

    /// Returns the names of all cluster nodes in document order.
    public List<String> members() {
        return List.copyOf(byMember.keySet());
    }

    public List<Connection> heldBy(String member) {
        return List.copyOf(byMember.getOrDefault(member, List.of()));
    }

    public List<Connection> notConnected() {
        return byNode.values().stream().filter(connection -> connection.holder().isEmpty()).toList();
    }

    /// Returns the highest number of connections that one member holds.
    public int most() {
        return byMember.values().stream().mapToInt(List::size).max().orElse(0);
    }
}
