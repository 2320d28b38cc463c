package org.quorate.drawing.services;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.sketch.LegendRows;
import org.quorate.layout.Rect;
import org.quorate.layout.services.Edge.Kind;
import org.quorate.layout.services.ServiceGraph;
import org.quorate.layout.services.Vertex;
import org.quorate.model.Diagram.Point;
import org.quorate.text.Count;

/// Explains the edges and chips of the Services view, in as many rows as a width requires.
final class ServicesLegend {

    private static final double SAMPLE = 44;

    private final LegendRows rows;

    ServicesLegend(double width, String title) {
        rows = new LegendRows(width, title);
    }

    /// @param related the text for the frame of related boxes; empty: nothing is selected
    Group draw(ServiceGraph graph, Optional<String> related, List<String> notes) {
        edge("Order", Kind.ORDER);
        edge("Colocation", Kind.COLOCATION);
        edge("Order and colocation", Kind.ORDER, Kind.COLOCATION);
        edge("Anti-colocation", Kind.ANTI_COLOCATION);
        if (graph.edges().stream().anyMatch(edge -> edge.is(Kind.SET)) || graph.vertices().stream().anyMatch(Vertex::isJunction)) {
            edge("Resource set", Kind.ORDER, Kind.SET);
        }
        if (graph.edges().stream().anyMatch(edge -> edge.is(Kind.LOOP))) {
            edge("Ordering loop", Kind.ORDER, Kind.LOOP);
        }
        Chip promoted = Chip.of("node", Chip.Tone.PROMOTED);
        rows.entry("Promoted", promoted.width(), (sketch, left, y) -> promoted.draw(sketch, left, y - Chip.HEIGHT / 2));
        related.ifPresent(text -> rows.entry(text, 26,
                (sketch, left, y) -> sketch.card(new Rect(left, y - 8, 26, 16), 3, Token.SEL_ROW, Token.ACCENT, 2)));
        long omitted = graph.omitted().stream().flatMap(edge -> edge.constraints().stream()).distinct().count();
        if (omitted > 0) {
            rows.entry("Not drawn: %s that other arrows imply".formatted(Count.of(omitted, "constraint")), Icon.INFO, Token.MUTED);
        }
        notes.forEach(note -> rows.entry(note, Icon.INFO, Token.MUTED));
        return rows.group();
    }

    private void edge(String text, Kind... kinds) {
        rows.entry(text, SAMPLE, (sketch, left, y) -> {
            EdgeLook look =
                    new EdgeLook(Set.of(kinds), List.of(new Point(left, y), new Point(left + SAMPLE, y)), true, true, EdgeLook.Tone.PLAIN);
            look.band(sketch);
            look.line(sketch);
            look.sign(sketch, new Point(left + SAMPLE / 2, y));
        });
    }
}
