package org.quorate.drawing.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.paths.Outage;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.ClusterLayout;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.model.QuorumDevice;
import org.quorate.text.Count;

/// Draws the quorum device beside the links, with a line to each row of members.
public record DeviceCard(QuorumDevice device, Rect bounds, int votes, List<String> details, boolean down, List<Wire> wires) {

    private static final double HEIGHT = 90;
    private static final double GAP = 16;

    static Optional<DeviceCard> of(Facts facts, ClusterLayout layout, LinkLines links, Optional<Outage> outage) {
        return facts.topology().all(QuorumDevice.class).findFirst().filter(_ -> !layout.rows().isEmpty()).map(device -> {
            double middle = layout.rows().getFirst().firstLink() + (links.links().size() - 1) * ClusterLayout.LINK_PITCH / 2;
            List<String> details = List.of(device.algorithm().orElse(device.isFfsplit() ? "ffsplit" : device.model()),
                    "Site: " + FailureDomains.of(facts).site(device.id()).map(FailureDomain::name).orElse("Unknown"));
            double width = Math.max(Sketch.width(device.name(), Sketch.NAME) + 44, Sketch.width(details.getLast(), Sketch.SMALL) + 18);
            Rect bounds = new Rect(links.right() + GAP, middle - HEIGHT / 2, Math.clamp(Math.ceil(width), 112, 200), HEIGHT);
            List<ElementId> ids = List.of(device.id());
            List<Wire> wires = new ArrayList<>();
            for (ClusterLayout.Row row : layout.rows()) {
                Rect last = row.members().getLast().bounds();
                double x = last.right() + 10;
                wires.add(new Wire(List.of(new Point(x, last.centerY()), new Point(bounds.centerX(), last.centerY()),
                        new Point(bounds.centerX(), middle)), ids));
                wires.add(Wire.between(x, last.y(), x, last.bottom(), ids));
            }
            return new DeviceCard(device, bounds, facts.votes().device(), details,
                    outage.filter(now -> !now.works(device.id())).isPresent(), wires);
        });
    }

    String description() {
        return "Quorum device " + device.name() + ", " + (down ? "down" : Count.of(votes, "vote"));
    }

    Group draw(boolean selected) {
        Sketch sketch = new Sketch();
        wires.forEach(wire -> wire.draw(sketch, down ? Token.DIM : Token.QDEVICE, 2, Shape.Dash.SOLID));
        double y = wires.getFirst().points().getFirst().y();
        sketch.text(bounds.x() - 6, y - 23, "TCP " + device.net().getOrDefault("port", "5403"), Sketch.HEADING, Token.QDEVICE,
                bounds.right());
        sketch.text(bounds.x() - 6, y - 8, "from all members", Sketch.SMALL, Token.MUTED, bounds.right());
        if (selected) {
            NodeSigns.selection(sketch, bounds);
        }
        sketch.card(bounds, 3, Token.HOST, down ? Token.ERROR : Token.HOST_LINE, 1);
        if (down) {
            NodeSigns.hatch(sketch, bounds);
            LinkLines.cross(sketch, bounds.centerX(), y);
        }
        NodeSigns.bar(sketch, bounds, Token.QDEVICE);
        double x = bounds.x() + 11;
        double end = NodeSigns.votes(sketch, bounds.right() - 7, bounds.y() + 10, down ? "0" : Integer.toString(votes), Token.QDEVICE);
        sketch.text(x, bounds.y() + 23, device.name(), Sketch.NAME, Token.INK, end - 2);
        sketch.text(x, bounds.y() + 44, "Quorum device", Sketch.SMALL, Token.QDEVICE, bounds.right());
        for (int i = 0; i < details.size(); i++) {
            sketch.text(x, bounds.y() + 62 + i * 17, details.get(i), Sketch.SMALL, Token.MUTED, bounds.right() - 4);
        }
        return sketch.group("quorum device", description(), Group.Layer.ELEMENTS,
                wires.stream().map(Wire::bounds).reduce(bounds, Rect::union).grown(8));
    }
}
