package org.quorate.drawing.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.ClusterLayout;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.text.Count;

/// Draws the corosync links: one line per link and band, and a line from each member to each of its links.
record LinkLines(List<CorosyncLink> links, ClusterLayout layout) {

    static final Shape.Dash DASH = new Shape.Dash(6, 3);
    static final Ink SECOND = Token.NET_VIOLET;
    private static final double JOIN_PITCH = 5;

    /// @param member empty for the line along a band
    private record Line(int index, Wire wire, Optional<Node> member) {}

    /// Returns where the lines end. Several bands are joined at the right.
    double right() {
        return layout.right() + (layout.rows().size() > 2 ? links.size() * JOIN_PITCH : 0);
    }

    Stream<Wire> wires() {
        return lines().stream().map(Line::wire);
    }

    private List<Line> lines() {
        List<Line> lines = new ArrayList<>();
        for (ClusterLayout.Row row : layout.rows()) {
            for (int i = 0; i < links.size(); i++) {
                CorosyncLink link = links.get(i);
                double y = row.firstLink() + i * ClusterLayout.LINK_PITCH;
                if (row.above()) {
                    double end = right() - (layout.rows().size() > 2 ? i * JOIN_PITCH : 0);
                    double first = y - row.firstLink() + layout.rows().getFirst().firstLink();
                    lines.add(new Line(i, new Wire(Stream.of(new Point(ClusterLayout.LEFT, y), new Point(end, y), new Point(end, first))
                            .distinct().toList(), link.ids(link.members())), Optional.empty()));
                }
                for (ClusterLayout.Spot spot : row.members()) {
                    Node node = spot.box().first().node();
                    double x = spot.bounds().x() + (row.above() ? 22 : 58) + i * Math.min(12, 34.0 / links.size());
                    if (link.members().contains(node)) {
                        lines.add(new Line(i, Wire.between(x, y, x, row.above() ? spot.bounds().bottom() : spot.bounds().y(),
                                link.ids(List.of(node))), Optional.of(node)));
                    }
                }
            }
        }
        return lines;
    }

    List<Group> draw(Set<ElementId> selection) {
        List<Group> groups = new ArrayList<>();
        for (Line line : lines()) {
            CorosyncLink link = links.get(line.index());
            boolean broken = line.member().map(link.broken()::contains).orElse(link.broken().containsAll(link.members()));
            boolean selected =
                    selection.containsAll(line.wire().ids()) || line.member().map(Node::element).filter(selection::contains).isPresent();
            boolean solid = line.index() % 2 == 0 && link.number().isPresent();
            Ink ink = broken || link.number().isEmpty() ? Token.DIM : solid ? Token.NET_BLUE : SECOND;
            Sketch sketch = new Sketch();
            line.wire().draw(sketch, ink, (line.member().isEmpty() ? 2 : 1) + (selected ? 2 : 0), solid ? Shape.Dash.SOLID : DASH);
            Point start = line.wire().points().getFirst();
            Rect bounds = line.wire().bounds().grown(8);
            if (line.member().isEmpty()) {
                bounds = bounds.union(label(sketch, link, start.y()));
            } else if (broken) {
                cross(sketch, start.x(), start.y());
            } else {
                sketch.rounded(new Rect(start.x() - 3, start.y() - 3, 6, 6), 3, ink);
            }
            groups.add(sketch.group("link " + groups.size(), link.name() + line.member().map(node -> " of " + node.name()).orElse("")
                    + (broken ? ", down" : ""), Group.Layer.LINKS, bounds));
        }
        return groups;
    }

    private Rect label(Sketch sketch, CorosyncLink link, double y) {
        Rect caption = ClusterDrawing.caption(sketch, y, link.name(), link.detail(), Token.INK);
        String switches =
                link.switches().size() > 2 ? Count.of(link.switches().size(), "switch", "switches") : String.join(", ", link.switches());
        String shown = Sketch.fitted(switches, Sketch.SMALL, 110);
        double width = Sketch.width(shown, Sketch.SMALL);
        sketch.add(new Shape.Fill(new Rect(layout.right() - width, y - 18, width, 14), Token.CANVAS));
        sketch.textBefore(layout.right(), y - 7, shown, Sketch.SMALL, Token.MUTED);
        return caption;
    }

    static void cross(Sketch sketch, double x, double y) {
        for (int slope : List.of(-5, 5)) {
            sketch.add(new Shape.Polyline(List.of(new Point(x - 5, y - slope), new Point(x + 5, y + slope)), Token.ERROR, 2,
                    Shape.Dash.SOLID));
        }
    }
}
