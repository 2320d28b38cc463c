package org.quorate.drawing.services;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.finding.Finding;
import org.quorate.layout.Rect;
import org.quorate.layout.services.ServiceLayout;
import org.quorate.model.Diagram.Point;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Draws the ground and the title of a lane. A collapsed lane also shows its size and its worst finding.
final class LaneLook {

    static final double AXIS = 30;

    private LaneLook() {
    }

    /// @param needs the names of the lanes on which a collapsed lane depends
    static Group draw(ServiceLayout.Row row, List<Finding> findings, List<String> needs, boolean interactive) {
        Sketch sketch = new Sketch();
        Rect bounds = row.bounds();
        sketch.card(bounds, 6, Token.SITE, Token.LINE, 1);
        double baseline = bounds.y() + 21;
        double right = bounds.right() - ServiceLayout.PADDING;
        double x = bounds.x() + ServiceLayout.PADDING;
        if (interactive) {
            sketch.icon(x - 4, baseline - 12, 16, row.collapsed() ? Icon.FOLDED : Icon.UNFOLDED, Token.MUTED);
            x += 14;
        }
        x = sketch.text(x, baseline, row.lane().name(), Sketch.HEADING, Token.INK, row.collapsed() ? x + bounds.width() / 2 : right);
        String count = Count.of(row.lane().ids().size(), "resource");
        if (row.collapsed()) {
            x = sketch.text(x + 12, baseline, count, Sketch.TEXT, Token.MUTED, right) + 12;
            Optional<Finding> worst = findings.stream().min(Comparator.comparing(Finding::severity));
            BoxLook.badge(sketch, x, baseline - 14, findings);
            String more = worst.map(Finding::message).orElse(needs.isEmpty() ? "" : "Depends on " + Names.listed(needs, 3));
            sketch.text(x + (worst.isPresent() ? 23 : 0), baseline, more, Sketch.TEXT, Token.MUTED, right);
        }
        return sketch.group("lane " + row.lane().vertices().getFirst().key(), row.lane().name() + ", " + count, Group.Layer.GROUND, bounds);
    }

    /// Draws the arrow above the lanes.
    static Group axis(double width) {
        Sketch sketch = new Sketch();
        double left = sketch.text(ServiceLayout.PADDING, -12, "Starts earlier", Sketch.SMALL, Token.MUTED, width) + 12;
        double right = sketch.textBefore(width - ServiceLayout.PADDING, -12, "Starts later", Sketch.SMALL, Token.MUTED) - 12;
        sketch.add(Shape.Line.solid(left, -16, right - 1, -16, Token.LINE_STRONG, 1));
        sketch.add(new Shape.Polyline(List.of(new Point(right - 6, -20), new Point(right, -16), new Point(right - 6, -12)), Token.DIM, 1,
                Shape.Dash.SOLID));
        return sketch.group("start order", "Start order, from left to right", Group.Layer.GROUND, new Rect(0, -AXIS, width, AXIS));
    }
}
