package org.quorate.drawing.cluster;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.drawing.state.Shield;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.ClusterLayout;
import org.quorate.layout.cluster.NodeActivity;
import org.quorate.layout.cluster.NodeBox;
import org.quorate.text.Count;

/// Draws one box of the Cluster view.
final class NodeLook {

    private final ClusterDiagram diagram;
    private final NodeBox box;
    private final Rect at;
    private final NodeActivity activity;
    private final Shield shield;
    private final Sketch sketch = new Sketch();

    NodeLook(ClusterDiagram diagram, ClusterLayout.Spot spot) {
        this.diagram = diagram;
        box = spot.box();
        at = spot.bounds();
        activity = box.first().activity();
        shield = diagram.shield(box);
    }

    /// Returns the area of the shield and the fencing levels.
    static Rect shieldArea(ClusterLayout.Spot spot) {
        Rect box = spot.bounds();
        return spot.box().kind() == Node.Kind.GUEST ? new Rect(box.right() - 22, box.y(), 22, box.height())
                : new Rect(box.x(), box.centerY() + 1, box.width(), box.height() / 2 - 1);
    }

    /// @param related whether its holder is selected
    Group draw(boolean selected, boolean related) {
        if (box.isOutline()) {
            sketch.dashedFrame(at, Token.FAINT);
            sketch.name(at.x() + 9, at.centerY() + 4, title(), diagram.names(), Sketch.TEXT, Token.MUTED, at.right() - 4);
        } else {
            ground(selected, related);
            if (box.kind() == Node.Kind.GUEST) {
                oneLine();
            } else {
                twoLines();
            }
            finding();
        }
        return sketch.group(box.key(), diagram.title(box), Group.Layer.ELEMENTS, at.grown(12));
    }

    private String title() {
        if (!box.isFold()) {
            return box.first().name();
        }
        double room = at.width() - (box.kind() == Node.Kind.GUEST ? 38 : 30);
        Font font = box.kind() == Node.Kind.GUEST ? Sketch.TEXT : Sketch.NAME;
        return Stream.of(box.kind().term(), "node").map(noun -> Count.of(box.nodes().size(), noun))
                .filter(text -> Sketch.width(text, font) <= room).findFirst().orElse("× " + box.nodes().size());
    }

    private void ground(boolean selected, boolean related) {
        boolean stopped = activity == NodeActivity.STOPPED;
        boolean red = activity.isFailed() || stopped || (shield.state() == Shield.State.NONE && box.kind() != Node.Kind.GUEST);
        Ink usual = box.kind() == Node.Kind.CLUSTER ? Token.HOST_LINE : Ink.faded(NodeSigns.ink(box.kind()), Token.HOST, 0.6);
        Ink border = red ? Token.ERROR : related ? Token.ACCENT : usual;
        if (selected) {
            NodeSigns.selection(sketch, at);
        } else if (box.form() == NodeBox.Form.COLLAPSED) {
            sketch.card(at.moved(3, -3), 3, Token.HOST, border, 1);
        }
        boolean changed = activity != NodeActivity.NORMAL && activity != NodeActivity.DISABLED && !activity.isFailed();
        Token tint = activity.hasMoved() ? Token.RECOVER_SOFT : stopped ? Token.ERROR_SOFT : Token.WARNING_SOFT;
        sketch.card(at, 3, changed ? tint : related ? Token.SEL_ROW : Token.HOST, border, 1);
        if (activity.isFailed()) {
            NodeSigns.hatch(sketch, at);
        }
    }

    private Icon icon() {
        return switch (box.form()) {
            case COLLAPSED -> Icon.FOLDED;
            case EXPANDED -> Icon.UNFOLDED;
            case NODE -> box.kind() == Node.Kind.CLUSTER ? Icon.HOST : Icon.REMOTE_HOST;
        };
    }

    private void oneLine() {
        if (box.isFold()) {
            sketch.icon(at.x() + 2, at.centerY() - 7, 14, icon(), Token.GUEST);
        }
        sketch.name(at.x() + (box.isFold() ? 17 : 9), at.centerY() + 4, title(), diagram.names(), Sketch.TEXT, Token.INK,
                at.right() - 20);
        boolean normal = activity == NodeActivity.NORMAL;
        sketch.icon(at.right() - 19, at.centerY() - 7, 14, normal ? shield.state().icon : NodeSigns.icon(activity),
                normal ? shield.state().ink : NodeSigns.ink(activity));
    }

    private void twoLines() {
        boolean member = box.kind() == Node.Kind.CLUSTER;
        double top = at.y() + (member ? 10 : activity == NodeActivity.NORMAL ? 6 : 7);
        NodeSigns.bar(sketch, at, NodeSigns.ink(box.kind()));
        sketch.icon(at.x() + 8, top, 16, icon(), NodeSigns.ink(box.kind()));
        int votes = member ? diagram.votes(box.first()) : 0;
        double end = !member ? at.right()
                : NodeSigns.votes(sketch, at.right() - 6, top, Integer.toString(votes), votes == 0 ? Token.MUTED : Token.MEMBER);
        sketch.name(at.x() + 28, top + 13, title(), diagram.names(), Sketch.NAME, Token.INK, end - 2);
        fencing(top + (member ? 23 : 19));
        if (activity != NodeActivity.NORMAL) {
            NodeSigns.chip(sketch, at.right() - 10 - NodeSigns.width(activity.label()), at.y() - (member ? 10 : 11), activity.label(),
                    NodeSigns.ink(activity), NodeSigns.ink(activity), Token.HOST);
        }
    }

    private void fencing(double top) {
        Shield.State state = shield.state();
        sketch.icon(at.x() + 8, top, 16, state.icon, state.ink);
        double x = at.x() + 28;
        if (box.isFold() || state == Shield.State.NONE || shield.levels().isEmpty()) {
            long alike = box.nodes().stream().filter(node -> diagram.shield(node).state() == state).count();
            String label = state == Shield.State.UNKNOWN && box.nodes().size() > 1 ? "Fencing unknown" : state.label;
            sketch.text(x, top + 12, alike == box.nodes().size() ? label : alike + " of " + box.nodes().size(), Sketch.SMALL,
                    state.ink,
                    at.right() - 2);
            return;
        }
        List<Shield.Level> levels = shield.levels();
        double room = (at.width() - 30) / levels.size() - 12;
        List<Shield.Level> unordered = levels.stream()
                .filter(level -> level.way().level().isEmpty() && !level.way().uses(Fencing.WATCHDOG)).toList();
        if (unordered.size() > 1 && unordered.stream().anyMatch(level -> Sketch.width(level.devices().getFirst(), Sketch.SMALL) > room)) {
            String count = Count.of(unordered.size(), "device");
            if (x + NodeSigns.width(count) + (levels.size() > unordered.size() ? 27 : 2) <= at.right()) {
                NodeSigns.level(sketch, x, top, count, Collections.max(unordered.stream().map(Shield.Level::mark).toList()));
                x += NodeSigns.width(count) + 3;
                levels = levels.stream().filter(level -> !unordered.contains(level)).toList();
            }
        }
        for (int i = 0; i < levels.size(); i++) {
            String label = label(levels.get(i), room);
            boolean last = i == levels.size() - 1;
            if (!last && x + NodeSigns.width(label) + 27 > at.right()) {
                NodeSigns.level(sketch, x, top, "+" + (levels.size() - i),
                        Collections.max(levels.stream().skip(i).map(Shield.Level::mark).toList()));
                return;
            }
            NodeSigns.level(sketch, x, top, label, levels.get(i).mark());
            x += NodeSigns.width(label) + 3;
        }
    }

    /// A device outside the levels has no number, because Pacemaker tries such devices in any order.
    private static String label(Shield.Level level, double room) {
        return level.way().level().map(each -> Sketch.fitted(each.index(), Sketch.SMALL, NodeSigns.CHIP))
                .orElseGet(() -> Stream.of(level.devices().getFirst(), level.way().uses(Fencing.WATCHDOG) ? "SBD" : "device")
                        .filter(text -> Sketch.width(text, Sketch.SMALL) <= room).findFirst().orElse("•"));
    }

    private void finding() {
        box.nodes().stream().flatMap(node -> node.findings().stream()).map(Finding::severity).min(Comparator.naturalOrder())
                .ifPresent(worst -> {
                    boolean error = worst == Severity.ERROR;
                    sketch.add(new Shape.Fill(new Rect(at.right() - 4, at.y() - 3, 4, 7), Token.HOST));
                    sketch.icon(at.right() - 9, at.y() - 7, 14, error ? Icon.ERROR : Icon.WARNING, error ? Token.ERROR : Token.WARNING);
                });
    }
}
