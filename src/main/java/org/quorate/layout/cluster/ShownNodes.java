package org.quorate.layout.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Outage;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.simulate.DisabledResources;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.found.NodeCondition;
import org.quorate.simulate.sizing.Connection;
import org.quorate.simulate.sizing.Connections;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Lists the nodes of the Cluster view with their holders and activities.
public final class ShownNodes {

    private final Snapshot step;
    private final Outage outage;
    private final Map<String, Snapshot.Run> runs = new HashMap<>();
    private final Map<String, NodeActivity> fencing = new HashMap<>();
    private final Set<String> withUnavailableService = new HashSet<>();

    private ShownNodes(Snapshot step) {
        this.step = step;
        ClusterCondition after = step.outcome().after();
        outage = after.outage(step.facts());
        step.runs().forEach(run -> runs.put(run.fate().instance(), run));
        runs.values().forEach(run -> step.unavailable(run).ifPresent(each -> withUnavailableService.add(each.node())));
        step.past().stream().flatMap(outcome -> outcome.fenced().stream())
                .filter(each -> after.down().contains(each.node()) || after.stuck().contains(each.node()))
                .forEach(each -> fencing.put(each.node(), result(each)));
        step.targets().forEach(target -> fencing.put(target.fencing().node(), switch (target.progress()) {
            case UNTOUCHED, UNNOTICED -> step.facts().nodes().find(target.fencing().node()).filter(outage::works).isPresent()
                    ? NodeActivity.UNREACHABLE : NodeActivity.DOWN;
            case WAITING, STARTING -> NodeActivity.FENCING;
            case SETTLED -> result(target.fencing());
        }));
        step.stillUnclean().forEach(name -> fencing.put(name, NodeActivity.UNCLEAN));
    }

    /// Returns the members, then the other nodes, in normal operation or as the imported status specifies.
    public static List<ShownNode> of(Facts facts, List<Finding> findings) {
        Map<ElementId, List<Finding>> found = new HashMap<>();
        findings.stream().filter(finding -> finding.severity() != Severity.INFO)
                .forEach(finding -> finding.subjects().forEach(id -> found.computeIfAbsent(id, _ -> new ArrayList<>()).add(finding)));
        Optional<FoundState> status = FoundState.shown(facts);
        BiFunction<Node, Optional<String>, ShownNode> shown = (node, holder) -> new ShownNode(node, holder,
                status.flatMap(known -> known.condition(node.name())).map(condition -> activity(node, condition))
                        .orElseGet(() -> configured(facts, node)),
                Stream.concat(Stream.of(node.element()), node.machine().stream()).flatMap(id -> found.getOrDefault(id, List.of()).stream())
                        .toList());
        return Stream.concat(facts.nodes().clusterNodes().stream().map(node -> shown.apply(node, Optional.empty())),
                Connections.of(facts).all().stream().map(each -> orDisabled(facts, shown.apply(node(facts, each), each.holder()))))
                .toList();
    }

    private static ShownNode orDisabled(Facts facts, ShownNode shown) {
        boolean isCleanlyOff = shown.holder().isEmpty()
                && (shown.activity() == NodeActivity.NORMAL || shown.activity() == NodeActivity.OFFLINE);
        return isCleanlyOff && isDisabled(facts, shown.node())
                ? new ShownNode(shown.node(), shown.holder(), NodeActivity.DISABLED, shown.findings()) : shown;
    }

    private static boolean isDisabled(Facts facts, Node node) {
        return facts.topology().find(node.element(), Resource.class).filter(DisabledResources.of(facts)::contains).isPresent();
    }

    /// Returns the nodes at a what-if step. A node whose connection has moved is listed twice: as an outline, and at its new place.
    public static List<ShownNode> at(Snapshot step) {
        return new ShownNodes(step).list();
    }

    private static Node node(Facts facts, Connection connection) {
        return facts.nodes().find(connection.node()).filter(node -> node.element().equals(connection.element()))
                .orElseGet(
                        () -> new Node(connection.node(), connection.kind() == Connection.Kind.REMOTE ? Node.Kind.REMOTE : Node.Kind.GUEST,
                                connection.element(), Optional.empty()));
    }

    /// An offline guest node is a stopped VM, which the view lists as not connected.
    private static NodeActivity activity(Node node, NodeCondition condition) {
        return switch (condition) {
            case ONLINE -> NodeActivity.NORMAL;
            case STANDBY -> NodeActivity.STANDBY;
            case MAINTENANCE -> NodeActivity.MAINTENANCE;
            case PENDING -> NodeActivity.PENDING;
            case OFFLINE -> node.kind() == Node.Kind.GUEST ? NodeActivity.NORMAL : NodeActivity.OFFLINE;
            case UNCLEAN -> NodeActivity.UNCLEAN;
        };
    }

    private static NodeActivity configured(Facts facts, Node node) {
        return facts.nodes().isInMaintenance(node.name()) ? NodeActivity.MAINTENANCE
                : facts.nodes().isStandby(node.name()) ? NodeActivity.STANDBY : NodeActivity.NORMAL;
    }

    private static NodeActivity result(FencingOutcome fenced) {
        return fenced.possible() ? NodeActivity.FENCED : NodeActivity.NOT_FENCED;
    }

    private List<ShownNode> list() {
        List<ShownNode> nodes = new ArrayList<>();
        step.facts().nodes().clusterNodes().forEach(node -> nodes.add(new ShownNode(node, Optional.empty(), activity(node), List.of())));
        Connections connections = Connections.at(step);
        Set<String> members = Set.copyOf(connections.members());
        Map<String, String> origins = new HashMap<>();
        (step.past().isEmpty() ? step.outcome() : step.past().getFirst()).fates()
                .forEach(fate -> fate.from().filter(members::contains).ifPresent(from -> origins.put(fate.instance(), from)));
        for (Connection connection : connections.all()) {
            Node node = node(step.facts(), connection);
            Optional<String> origin = Optional.ofNullable(origins.get(connection.instance()));
            Optional<Snapshot.Run> run = Optional.ofNullable(runs.get(connection.instance()));
            // A lost connection stays at its holder until the cluster has decided where it goes.
            Optional<String> holder = connection.holder().or(() -> run.filter(each -> each.progress() != Snapshot.Progress.SETTLED)
                    .flatMap(each -> each.fate().from()).filter(members::contains));
            if (origin.isPresent() && !origin.equals(holder)) {
                nodes.add(new ShownNode(node, origin, NodeActivity.LEFT, List.of()));
            }
            nodes.add(new ShownNode(node, holder, connection.holder().isEmpty() ? disconnected(node, holder)
                    : connected(node, run, !origin.equals(holder)), List.of()));
        }
        return nodes;
    }

    /// A remote node outlives its holder. A guest node does not.
    private NodeActivity disconnected(Node node, Optional<String> lastHolder) {
        NodeActivity own = activity(node);
        if (own != NodeActivity.NORMAL) {
            return own;
        }
        if (lastHolder.isEmpty()) {
            return isDisabled(step.facts(), node) ? NodeActivity.DISABLED
                    : node.kind() == Node.Kind.GUEST ? NodeActivity.STOPPED : NodeActivity.DISCONNECTED;
        }
        boolean hostDown = lastHolder.flatMap(step.facts().nodes()::find)
                .filter(host -> !outage.works(host) || activity(host) == NodeActivity.FENCED).isPresent();
        return node.kind() == Node.Kind.GUEST && hostDown ? NodeActivity.DOWN : NodeActivity.WAITING;
    }

    private NodeActivity connected(Node node, Optional<Snapshot.Run> run, boolean moved) {
        if (run.filter(each -> each.progress() == Snapshot.Progress.STARTING).isPresent()) {
            return NodeActivity.STARTING;
        }
        NodeActivity own = run.filter(each -> each.progress() == Snapshot.Progress.SETTLED).isPresent() ? resting(node) : activity(node);
        if (own != NodeActivity.NORMAL || !moved) {
            return own;
        }
        return node.kind() == Node.Kind.GUEST ? NodeActivity.ARRIVED : NodeActivity.RECONNECTED;
    }

    private NodeActivity activity(Node node) {
        boolean down = step.outcome().after().down().contains(node.name()) || !outage.works(node);
        return fencing.getOrDefault(node.name(), down ? NodeActivity.DOWN : resting(node));
    }

    private NodeActivity resting(Node node) {
        if (withUnavailableService.contains(node.name())) {
            return NodeActivity.SERVICE_DOWN;
        }
        ClusterCondition after = step.outcome().after();
        return after.maintenance().contains(node.name()) ? NodeActivity.MAINTENANCE
                : after.standby().contains(node.name()) ? NodeActivity.STANDBY : configured(step.facts(), node);
    }
}
