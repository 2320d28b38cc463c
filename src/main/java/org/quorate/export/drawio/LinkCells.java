package org.quorate.export.drawio;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.xml.stream.XMLStreamException;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.Legend;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Arrangement;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.cables.CableLine;
import org.quorate.model.Diagram.Point;

/// Writes links as edges that are attached to both ends. A cable is one edge from its port to its switch; the trunk is drawn over it.
final class LinkCells {

    /// In world units.
    private static final double DOT = 8;
    private static final double QUESTION_MARK = 14;

    private final Cells cells;
    private final Arrangement arrangement;
    private final Map<BoxId, CableLine> cables = new HashMap<>();
    private int count;

    LinkCells(Cells cells, Drawing drawing) {
        this.cells = cells;
        arrangement = drawing.scene().arrangement();
        drawing.cables(View.at(1)).forEach(cable -> cables.put(cable.link().id(), cable.line()));
    }

    void write(List<Link> links) throws XMLStreamException {
        for (Link link : links.stream().sorted(Comparator.comparing(each -> each.kind() == LinkKind.TRUNK)).toList()) {
            CableLine line = cables.get(link.id());
            if (line == null) {
                edge(link, box(link, link.route().getFirst()), link.route(), box(link, link.route().getLast()));
            } else {
                cable(link, line);
            }
        }
        for (Link link : links) {
            if (link.end() == Link.End.JOINT && cables.containsKey(link.id())) {
                Point at = link.route().getLast();
                cells.vertex("dot-" + ++count, Layer.NETWORK.name(), "",
                        "ellipse;connectable=0;strokeColor=none;fillColor=%s;".formatted(cells.colour(link.ink())),
                        new Rect(at.x(), at.y(), 0, 0).grown(DOT / 2));
            }
        }
    }

    private void cable(Link link, CableLine line) throws XMLStreamException {
        Placed from = arrangement.find(line.from()).orElseThrow();
        Cells.End target = line.lead().to().flatMap(arrangement::find).map(LinkCells::end).orElse(Cells.End.FREE);
        switch (line.kind()) {
            case CABLE -> edge(link, port(from, line), line.wholeRoute(), target);
            case DIRECT -> edge(link, from.isClosed() ? end(from) : port(from, line), line.points(), target);
            case OPEN -> edge(link, port(from, line), line.points(), questionMark(from, line.points().getLast()));
            case TRUNK -> edge(link, Cells.End.FREE, link.route(), line.joined().isEmpty() ? target : Cells.End.FREE);
            case UPLINK, SITE_LINK -> edge(link, end(from), line.wholeRoute(), target);
        }
    }

    private static Cells.End port(Placed card, CableLine line) {
        return BoxCells.port(card, card.box().cabling().ports().indexOf(line.lead()));
    }

    private Cells.End questionMark(Placed card, Point at) throws XMLStreamException {
        Rect bounds = new Rect(at.x(), at.y() - QUESTION_MARK / 2, QUESTION_MARK, QUESTION_MARK);
        String id = "open-" + ++count;
        String style = "ellipse;" + Cells.TEXT + "fontSize=10;fontStyle=1;fillColor=none;strokeColor=%1$s;fontColor=%1$s;"
                .formatted(cells.colour(Token.WARNING));
        cells.vertex(id, Cells.id(card.id()), "?", style, bounds.moved(-card.bounds().x(), -card.bounds().y()));
        return Cells.End.at(id, bounds);
    }

    private static Cells.End end(Placed box) {
        return Cells.End.at(Cells.id(box.id()), box.bounds());
    }

    /// Returns the box of a link that is nearest to one of its ends.
    private Cells.End box(Link link, Point at) {
        return link.ends().stream().flatMap(id -> arrangement.find(id).stream())
                .min(Comparator.comparingDouble((Placed box) -> distance(box.bounds(), at)).thenComparing(Placed::id)).map(LinkCells::end)
                .orElse(Cells.End.FREE);
    }

    /// The distance from the border, so that a box around the point does not win over one that ends there.
    private static double distance(Rect rect, Point at) {
        return Math.abs(Math.max(Math.max(rect.x() - at.x(), at.x() - rect.right()), Math.max(rect.y() - at.y(), at.y() - rect.bottom())));
    }

    private void edge(Link link, Cells.End source, List<Point> route, Cells.End target) throws XMLStreamException {
        Link.End end = link.kind() == LinkKind.UPLINK ? Link.End.TRIANGLE : link.end();
        String style = stroke(link.look(), link.ink()) + arrow("start", link.start()) + arrow("end", end);
        cells.edge("link-" + ++count, Layer.of(link.kind()), link.label(), style, source, route, target);
    }

    private static String arrow(String side, Link.End end) {
        String arrow = switch (end) {
            case NONE, JOINT, QUESTION -> "none";
            case SQUARE, HOLLOW -> "box";
            case TRIANGLE -> "block";
            case DIAMOND -> "diamond";
            case BAR -> "ERone";
        };
        return "%1$sArrow=%2$s;%1$sFill=%3$d;%1$sSize=4;".formatted(side, arrow, end == Link.End.HOLLOW ? 0 : 1);
    }

    private String stroke(LinkKind kind, Token ink) {
        return Cells.TEXT + "fontSize=10;fontColor=%s;labelBackgroundColor=%s;strokeColor=%s;strokeWidth=%s;%s".formatted(
                cells.colour(Token.INK), cells.colour(Token.CANVAS), cells.colour(ink), Cells.number(kind.px()),
                kind.dash().isSolid() ? "" : "dashed=1;");
    }

    /// Writes a line of each kind below an area, on the layer of its links.
    void legend(List<Link> links, Overlay overlay, Rect area) throws XMLStreamException {
        double y = area.bottom();
        Set<String> explained = new HashSet<>();
        for (LinkKind kind : links.stream().map(Link::kind).distinct().sorted()
                .sorted(Comparator.comparing(each -> !Layer.of(each).isShownWith(overlay))).toList()) {
            if (explained.add(meaning(kind))) {
                y += Legend.HEIGHT;
                cells.vertex("legend-" + kind, Layer.of(kind).name(), meaning(kind),
                        "shape=line;labelPosition=right;align=left;spacingLeft=8;" + stroke(kind, kind.token()),
                        new Rect(area.x(), y, Legend.WIDTH, Legend.HEIGHT));
            }
        }
    }

    private static String meaning(LinkKind kind) {
        return switch (kind) {
            case RING, CABLE, CABLE_ROUTE -> "cable, in the colour of its network";
            case OPEN_PORT -> "switch not stated";
            case TRUNK -> "cables of one switch";
            case SITES -> "site link";
            case POWER_A -> "feed A";
            case POWER_B -> "feed B";
            case FENCING -> "fences";
            case UPLINK -> "uplink";
            case STORAGE -> "storage";
            case QUORUM_DEVICE -> "quorum device";
            case ORDER -> "starts before";
            case COLOCATION -> "is colocated with";
            case APART -> "is kept apart from";
            case LOCATION -> "prefers or avoids a node";
            case MOVE -> "moves";
        };
    }
}
