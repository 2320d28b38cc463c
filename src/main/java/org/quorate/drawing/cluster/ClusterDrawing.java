package org.quorate.drawing.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.sketch.LegendRows;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.ClusterChoices;
import org.quorate.layout.cluster.ClusterLayout;
import org.quorate.layout.cluster.ClusterLayout.Spot;
import org.quorate.layout.cluster.NodeActivity;
import org.quorate.layout.cluster.NodeBox;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.text.Count;

/// Creates the display list of the Cluster view.
public final class ClusterDrawing {

    private final ClusterDiagram diagram;
    private final Set<ElementId> selection;
    private final Set<String> selectedMembers;

    public ClusterDrawing(ClusterDiagram diagram, Set<ElementId> selection) {
        this.diagram = diagram;
        this.selection = selection;
        selectedMembers =
                diagram.boxes().filter(box -> box.kind() == Node.Kind.CLUSTER && box.shows(selection)).map(box -> box.first().name())
                        .collect(Collectors.toSet());
    }

    public DisplayList list() {
        List<Group> groups = new ArrayList<>();
        ClusterLayout layout = diagram.layout();
        layout.frames().forEach(frame -> groups.add(frame(frame, groups.size())));
        layout.bands().stream().skip(1).forEach(band -> groups.add(divider(band, groups.size())));
        layout.captions().forEach(caption -> groups.add(heading(caption, groups.size())));
        groups.addAll(diagram.linkLines().draw(selection));
        diagram.connected().sorted(Comparator.comparing(spot -> !isCut(spot.box()))).forEach(spot -> groups.add(connection(spot)));
        diagram.device().ifPresent(card -> groups.add(card.draw(selection.contains(card.device().id()))));
        groups.addAll(PartitionFrames.draw(diagram));
        layout.spots().forEach(spot -> groups.add(new NodeLook(diagram, spot).draw(isSelected(spot.box()), isRelated(spot.box()))));
        return new DisplayList(View.at(1), diagram.bounds(), groups);
    }

    /// Returns the legend for a width, at the origin; empty if the design has no nodes.
    public Optional<Group> legend(double width, String title) {
        return diagram.layout().spots().isEmpty() ? Optional.empty() : Optional.of(new ClusterLegend(diagram, width, title).draw());
    }

    /// Returns the list with a title and the legend below it.
    public DisplayList withLegend(String title) {
        DisplayList list = list();
        return legend(Math.max(list.bounds().width(), 420), title).map(legend -> LegendRows.below(list, legend)).orElse(list);
    }

    private boolean isSelected(NodeBox box) {
        return box.nodes().stream().allMatch(node -> node.isAmong(selection));
    }

    private boolean isRelated(NodeBox box) {
        return box.first().holder().filter(selectedMembers::contains).isPresent() || (box.isFold() && box.shows(selection));
    }

    private static boolean isCut(NodeBox box) {
        NodeActivity activity = box.first().activity();
        return activity.isFailed() || activity == NodeActivity.WAITING || activity == NodeActivity.UNREACHABLE;
    }

    private Group frame(ClusterLayout.Frame frame, int number) {
        Sketch sketch = new Sketch();
        Rect title = frame.title();
        boolean selected = frame.place().id().filter(selection::contains).isPresent();
        sketch.card(frame.bounds(), 8, Token.RACK, selected ? Token.ACCENT : Token.LINE, selected ? 2 : 1);
        sketch.icon(title.x(), title.centerY() - 7, 14, diagram.choices().groupBy() == ClusterChoices.GroupBy.SITE ? Icon.SITE : Icon.RACK,
                Token.MUTED);
        sketch.text(title.x() + 19, title.centerY() + 4, frame.place().name(), Sketch.HEADING, Token.MUTED, frame.bounds().right() - 4);
        return sketch.group("place " + number, frame.place().name(), Group.Layer.GROUND, frame.bounds());
    }

    private static Group divider(Rect band, int number) {
        Sketch sketch = new Sketch();
        sketch.add(Shape.Line.solid(band.x(), band.y(), band.right(), band.y(), Token.LINE_STRONG, 1));
        return sketch.group("divider " + number, "Divider", Group.Layer.LINKS, new Rect(band.x(), band.y() - 1, band.width(), 2));
    }

    private Group heading(ClusterLayout.Caption caption, int number) {
        Sketch sketch = new Sketch();
        String title = caption.kind().map(kind -> switch (kind) {
            case CLUSTER -> "Cluster nodes";
            case REMOTE -> "Remote nodes";
            case GUEST -> "Guest nodes";
        }).orElse("Not connected");
        Rect bounds =
                caption(sketch, caption.y(), title, caption.kind().map(kind -> kind == Node.Kind.CLUSTER ? votes() : "no vote").orElse(""),
                        caption.kind().map(NodeSigns::ink).orElse(Token.MUTED));
        return sketch.group("caption " + number, title, Group.Layer.LABELS, bounds);
    }

    private String votes() {
        List<Integer> votes = List.copyOf(diagram.facts().votes().nodes().values());
        if (votes.isEmpty()) {
            return "no votes";
        }
        return Set.copyOf(votes).size() > 1 ? "unequal votes" : Count.of(votes.getFirst(), "vote") + (votes.size() > 1 ? " each" : "");
    }

    /// Writes a caption at the left edge, and returns its area.
    static Rect caption(Sketch sketch, double y, String title, String detail, Token ink) {
        sketch.text(2, detail.isEmpty() ? y + 4 : y - 3, title, Sketch.HEADING, ink, ClusterLayout.LEFT - 2);
        sketch.text(2, y + 12, detail, Sketch.SMALL, Token.MUTED, ClusterLayout.LEFT - 2);
        return new Rect(0, y - 20, ClusterLayout.LEFT, 40);
    }

    private Group connection(Spot spot) {
        Sketch sketch = new Sketch();
        NodeBox box = spot.box();
        Wire wire = new Wire(spot.wire(), box.elements());
        boolean strong = isSelected(box) || isRelated(box);
        wire.draw(sketch, isCut(box) ? Token.DIM : NodeSigns.ink(box.kind()), strong ? 3 : box.isFold() ? 2 : 1, Shape.Dash.SOLID);
        Point end = spot.wire().getLast();
        boolean straight = spot.wire().size() == 2;
        double beside = end.y() + (end.y() > spot.bounds().centerY() ? 10 : -10);
        if (isCut(box)) {
            LinkLines.cross(sketch, straight ? end.x() : end.x() - 7, straight ? beside : end.y());
        } else if (strong && straight) {
            sketch.text(end.x() + 8, beside + 5, ClusterLegend.ports(diagram.facts(), Stream.of(box)), Sketch.SMALL, Token.REMOTE,
                    spot.bounds().right());
        }
        return sketch.group("connection " + box.key(), "Connection of " + diagram.title(box), Group.Layer.LINKS,
                wire.bounds().union(spot.bounds()).grown(8));
    }
}
