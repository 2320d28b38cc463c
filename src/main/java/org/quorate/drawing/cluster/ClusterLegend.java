package org.quorate.drawing.cluster;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.sketch.LegendRows;
import org.quorate.drawing.state.Shield;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.NodeActivity;
import org.quorate.layout.cluster.NodeBox;
import org.quorate.simulate.StartState;
import org.quorate.simulate.quorum.state.QuorumState;
import org.quorate.simulate.sizing.Connections;
import org.quorate.simulate.whatif.membership.PartitionOutcome;

/// Explains the lines and signs that occur in a Cluster view.
final class ClusterLegend {

    private static final double SAMPLE = 22;

    private final ClusterDiagram diagram;
    private final LegendRows rows;

    ClusterLegend(ClusterDiagram diagram, double width, String title) {
        this.diagram = diagram;
        rows = new LegendRows(width, title);
    }

    /// Names the port of some connections, if they all use the same one.
    static String ports(Facts facts, Stream<NodeBox> boxes) {
        Set<String> names = boxes.flatMap(box -> box.names().stream()).collect(Collectors.toSet());
        List<String> ports = facts.remotes().stream().filter(remote -> names.contains(remote.node().name())).map(Remote::port).toList();
        return ports.size() == names.size() && Set.copyOf(ports).size() == 1 ? "TCP " + ports.getFirst() : "TCP";
    }

    Group draw() {
        states();
        rows.entry("Corosync links", SAMPLE, (sketch, x, y) -> {
            sketch.add(Shape.Line.solid(x, y - 3, x + SAMPLE, y - 3, Token.NET_BLUE, 2));
            sketch.add(new Shape.Line(x, y + 3, x + SAMPLE, y + 3, LinkLines.SECOND, 2, LinkLines.DASH, 0));
        });
        connection("Guest", Node.Kind.GUEST);
        connection("Remote", Node.Kind.REMOTE);
        rows.entry(QuorumState.of(diagram.facts()).isAssumed() ? "Votes (assumed)" : "Votes", NodeSigns.CHIP,
                (sketch, x, y) -> NodeSigns.votes(sketch, x + NodeSigns.CHIP, y - 8, "1", Token.MEMBER));
        fencing();
        for (int i = 0; i < diagram.partitions().size(); i++) {
            PartitionOutcome partition = diagram.partitions().get(i);
            rows.entry(PartitionFrames.description(i, partition), SAMPLE,
                    (sketch, x, y) -> sketch.add(new Shape.Frame(new Rect(x, y - 7, SAMPLE, 14), PartitionFrames.ink(partition), 2)));
        }
        boolean hasPlacement = diagram.boxes().anyMatch(box -> box.kind() != Node.Kind.CLUSTER);
        if (diagram.source() == Connections.Source.IMPORTED || (diagram.source() == Connections.Source.PREDICTED && hasPlacement)) {
            rows.entry("State: " + StartState.of(diagram.facts()).caption(), Icon.INFO, Token.MUTED);
        }
        return rows.group();
    }

    /// These come first, because a window may show only the first rows.
    private void states() {
        of(Node.Kind.GUEST).map(box -> box.first().activity()).filter(each -> each != NodeActivity.NORMAL && each != NodeActivity.LEFT)
                .distinct().sorted().forEach(each -> rows.entry(each.label(), NodeSigns.icon(each), NodeSigns.ink(each)));
        if (diagram.boxes().anyMatch(NodeBox::isOutline)) {
            rows.entry(NodeActivity.LEFT.label(), SAMPLE,
                    (sketch, x, y) -> sketch.dashedFrame(new Rect(x, y - 7, SAMPLE, 14), Token.FAINT));
        }
        if (of(Node.Kind.REMOTE).anyMatch(box -> box.first().activity() == NodeActivity.RECONNECTED)) {
            rows.entry("Reconnected: only the connection moved", SAMPLE,
                    (sketch, x, y) -> sketch.card(new Rect(x, y - 7, SAMPLE, 14), 3, Token.RECOVER, Token.RECOVER, 0));
        }
    }

    private Stream<NodeBox> of(Node.Kind kind) {
        return diagram.boxes().filter(box -> box.kind() == kind);
    }

    private void connection(String name, Node.Kind kind) {
        if (of(kind).findAny().isPresent()) {
            rows.entry(name + " connection, " + ports(diagram.facts(), of(kind)), SAMPLE,
                    (sketch, x, y) -> sketch.add(Shape.Line.solid(x, y, x + SAMPLE, y, NodeSigns.ink(kind), 2)));
        }
    }

    private void fencing() {
        List<Shield> shields = diagram.boxes().map(diagram::shield).toList();
        if (shields.stream().anyMatch(shield -> !shield.levels().isEmpty() && shield.state() == Shield.State.WORKS)) {
            rows.entry("Fencing levels", 54, (sketch, x, y) -> {
                sketch.icon(x, y - 8, 16, Icon.FENCING_WORKS, Token.OK);
                NodeSigns.level(sketch, x + 19, y - 8, "1", Shield.Mark.PLAIN);
                NodeSigns.level(sketch, x + 38, y - 8, "2", Shield.Mark.PLAIN);
            });
        } else if (shields.stream().flatMap(shield -> shield.levels().stream()).anyMatch(level -> level.way().level().isPresent())) {
            rows.entry("Fencing levels", NodeSigns.CHIP, (sketch, x, y) -> NodeSigns.level(sketch, x, y - 8, "1", Shield.Mark.PLAIN));
        }
        if (of(Node.Kind.GUEST).anyMatch(box -> diagram.shield(box).state() == Shield.State.WORKS)) {
            rows.entry("Guest: fenced by stopping its VM", Icon.FENCING_WORKS, Token.OK);
        }
        shields.stream().map(Shield::state).filter(state -> state != Shield.State.WORKS).distinct().sorted()
                .forEach(state -> rows.entry(meaning(state), state.icon, state.ink));
        mark(shields, Shield.Mark.OPEN, "Level is conditional or unknown");
        mark(shields, Shield.Mark.BROKEN, "Level cannot fence");
        mark(shields, Shield.Mark.FAILED, "Level failed");
        mark(shields, Shield.Mark.TRYING, "Level being tried");
        mark(shields, Shield.Mark.SUCCEEDED, "Level succeeded");
    }

    private static String meaning(Shield.State state) {
        return switch (state) {
            case NONE -> state.label;
            case HAS_DEVICE -> "Has a fence device; power or cabling not specified";
            case AS_HOST -> "Guest: fenced via its host";
            case WORKS, SINGLE, UNKNOWN, LIMITED -> "Fencing: " + state.label;
        };
    }

    private void mark(List<Shield> shields, Shield.Mark mark, String text) {
        if (shields.stream().filter(shield -> shield.state() != Shield.State.NONE).flatMap(shield -> shield.levels().stream())
                .anyMatch(level -> level.mark() == mark)) {
            rows.entry(text, NodeSigns.CHIP, (sketch, x, y) -> NodeSigns.level(sketch, x, y - 8, "1", mark));
        }
    }
}
