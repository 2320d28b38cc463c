package org.quorate.export.drawio;

import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.quorate.cib.XmlText;
import org.quorate.drawing.BundledFonts;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.Legend;
import org.quorate.drawing.Link;
import org.quorate.drawing.LinkKind;
import org.quorate.drawing.LinkSet;
import org.quorate.drawing.Overlay;
import org.quorate.drawing.Scene;
import org.quorate.drawing.Shape;
import org.quorate.drawing.Token;
import org.quorate.drawing.View;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.Exporter;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.model.Note;

/// Writes the drawing for draw.io: containers hold what is in them, and links hold on to both ends. Each kind of link is on a layer that
/// can be shown and hidden.
///
/// Source: drawio.com, "Draw.io XML format"; mxGraph's `mxCell` and `mxGeometry`
public final class DrawioExporter implements Exporter {

    /// the height of the lines that name a box
    private static final double HEAD = 40;
    private static final String PLAIN = "rounded=0;html=0;whiteSpace=wrap;fontFamily=Helvetica;fontSize=11;align=left;spacingLeft=8;";

    @Override
    public String format() {
        return "drawio";
    }

    @Override
    public ExportResult export(Design design, ExportOptions options) {
        Scene scene = Scene.of(design, options.look().seen()).marking(options.look().marks())
                .showing(new LinkSet(Set.copyOf(options.select()), options.look().overlay().kinds()));
        Drawing drawing = new Drawing(scene, new BundledFonts());
        List<Link> links = drawing.lines(View.at(1), LinkSet.all());
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
            new Page(xml, design, drawing, scene.arrangement(), options.look(), shown(scene.arrangement(), options.select()),
                    options.look().overlay().lit(drawing)).write(links);
            xml.close();
        } catch (XMLStreamException impossible) {
            throw new IllegalStateException(impossible);
        }
        // These occur only in attribute values, where a parser would read them as spaces.
        String escaped = text.toString().replace("\n", "&#10;").replace("\r", "&#13;").replace("\t", "&#9;");
        return new ExportResult(escaped + "\n", List.of(), List.of());
    }

    /// What is selected with all that is inside it, else everything.
    private static Set<BoxId> shown(Arrangement arrangement, List<ElementId> selected) {
        List<Placed> wanted = selected.stream().flatMap(id -> arrangement.show(id).stream()).toList();
        Deque<Placed> open = new ArrayDeque<>(wanted.isEmpty() ? arrangement.boxes() : wanted);
        Set<BoxId> shown = new HashSet<>();
        while (!open.isEmpty()) {
            Placed placed = open.pop();
            if (placed.kind() != Box.Kind.ROOT && shown.add(placed.id())) {
                open.addAll(arrangement.children(placed.id()));
            }
        }
        return shown;
    }

    /// The links that are shown and hidden together.
    private enum Layer {
        NETWORK("Cluster network", true),
        SERVICES("Constraints", true),
        POWER("Power", false),
        FENCING("Fencing", false),
        MANAGEMENT("Management", false),
        OTHER("Other connections", false);

        private final String title;
        private final boolean isShown;

        Layer(String title, boolean isShown) {
            this.title = title;
            this.isShown = isShown;
        }

        private boolean isShownWith(Overlay overlay) {
            return overlay == Overlay.NONE ? isShown : overlay.kinds().stream().anyMatch(kind -> of(kind) == this);
        }

        private static Layer of(LinkKind kind) {
            return switch (kind) {
                case RING, CABLE, OPEN_PORT, CABLE_ROUTE, TRUNK, UPLINK, SITES -> NETWORK;
                case POWER_A, POWER_B -> POWER;
                case FENCING -> FENCING;
                case STORAGE, QUORUM_DEVICE -> OTHER;
                case ORDER, COLOCATION, APART, LOCATION, MOVE -> SERVICES;
            };
        }
    }

    /// @param lit the boxes that keep their colours; empty: all
    private record Page(XMLStreamWriter xml, Design design, Drawing drawing, Arrangement arrangement, ExportOptions.Look look,
            Set<BoxId> shown,
            Optional<Set<BoxId>> lit) {

        private void write(List<Link> links) throws XMLStreamException {
            xml.writeStartElement("mxfile");
            open("diagram", "id", "quorate", "name", design.title());
            open("mxGraphModel", "grid", "0", "page", "0", "background", colour(Token.CANVAS));
            xml.writeStartElement("root");
            cell("0", "");
            cell("boxes", "0", "value", "Objects");
            for (Layer layer : Layer.values()) {
                cell(layer.name(), "0", "value", layer.title, "visible", layer.isShownWith(look.overlay()) ? "1" : "0");
            }
            for (Placed placed : arrangement.boxes()) {
                if (shown.contains(placed.id())) {
                    box(placed);
                }
            }
            Map<Layer, List<Link>> byLayer = links.stream()
                    .collect(Collectors.groupingBy(link -> Layer.of(link.kind()), () -> new EnumMap<>(Layer.class), Collectors.toList()));
            int number = 0;
            for (Map.Entry<Layer, List<Link>> layer : byLayer.entrySet()) {
                for (Link link : layer.getValue()) {
                    link(link, layer.getKey(), ++number);
                }
            }
            if (look.legend()) {
                legend(links.stream().map(Link::kind).distinct().sorted().toList());
            }
            for (int i = 0; i < 4; i++) {
                xml.writeEndElement();
            }
        }

        /// A line of each kind below the drawing, on the layer of its links.
        private void legend(List<LinkKind> kinds) throws XMLStreamException {
            Rect all = shown.stream().flatMap(id -> arrangement.find(id).stream()).map(Placed::bounds).reduce(Rect::union)
                    .orElseGet(arrangement::bounds);
            double y = all.bottom();
            for (LinkKind kind : kinds.stream().sorted(Comparator.comparing(each -> !Layer.of(each).isShownWith(look.overlay())))
                    .toList()) {
                y += Legend.HEIGHT;
                open("mxCell", "id", "legend-" + kind, "value", meaning(kind), "vertex", "1", "parent", Layer.of(kind).name(), "style",
                        "shape=line;labelPosition=right;align=left;spacingLeft=8;" + stroke(kind));
                geometry(new Rect(all.x(), y, Legend.WIDTH, Legend.HEIGHT));
            }
        }

        private static String meaning(LinkKind kind) {
            return switch (kind) {
                case RING, CABLE, CABLE_ROUTE -> "cable";
                case OPEN_PORT -> "switch not stated";
                case TRUNK -> "cables of one switch";
                case SITES -> "between sites";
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

        private String colour(Token token) {
            return look.palette().color(token).hex();
        }

        private String stroke(LinkKind kind) {
            return "html=0;fontFamily=Helvetica;fontSize=10;fontColor=%s;labelBackgroundColor=%s;strokeColor=%s;strokeWidth=%s;%s"
                    .formatted(
                            colour(Token.INK), colour(Token.CANVAS), colour(kind.token()), number(kind.px()),
                            kind.dash().isSolid() ? "" : "dashed=1;");
        }

        private void open(String name, String... attributes) throws XMLStreamException {
            xml.writeStartElement(name);
            for (int i = 0; i < attributes.length; i += 2) {
                xml.writeAttribute(attributes[i], attributes[i + 1].codePoints().map(point -> XmlText.canHold(point) ? point : 0xFFFD)
                        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString());
            }
        }

        private void cell(String id, String parent, String... attributes) throws XMLStreamException {
            open("mxCell", attributes);
            xml.writeAttribute("id", id);
            if (!parent.isEmpty()) {
                xml.writeAttribute("parent", parent);
            }
            xml.writeEndElement();
        }

        private void box(Placed placed) throws XMLStreamException {
            BoxId around = placed.parent();
            open("mxCell", "id", id(placed.id()), "value", label(placed), "style", style(placed), "vertex", "1", "parent",
                    shown.contains(around) ? id(around) : "boxes");
            Point at = arrangement.relative(placed);
            Rect bounds = placed.bounds();
            geometry(shown.contains(around) ? new Rect(at.x(), at.y(), bounds.width(), bounds.height()) : bounds);
        }

        /// Ends a cell.
        private void geometry(Rect bounds) throws XMLStreamException {
            open("mxGeometry", "x", number(bounds.x()), "y", number(bounds.y()),
                    "width", number(bounds.width()), "height", number(bounds.height()),
                    "as", "geometry");
            xml.writeEndElement();
            xml.writeEndElement();
        }

        private String label(Placed placed) {
            return switch (placed.kind()) {
                case FENCE_STRIP -> isInStrip(placed) ? "" : "Fence devices";
                case TRAY -> "Not placed";
                default -> placed.id().element().flatMap(id -> design.topology().find(id))
                        .map(element -> element instanceof Note note ? note.text() : element.name() + details(placed)).orElse("");
            };
        }

        /// What the drawing says beside or below a name: role, address, agent.
        private String details(Placed placed) {
            return drawing.group(placed, View.at(1)).shapes().stream()
                    .flatMap(shape -> shape instanceof Shape.Text text && text.ink() == Token.MUTED
                            && text.baseline() < placed.bounds().y() + HEAD && text.text().length() > 1 ? Stream.of(" · " + text.text())
                                    : Stream.empty())
                    .collect(Collectors.joining());
        }

        private boolean isInStrip(Placed placed) {
            return arrangement.find(placed.parent()).filter(around -> around.kind() == Box.Kind.FENCE_STRIP).isPresent();
        }

        private String style(Placed placed) {
            boolean isContainer = !arrangement.children(placed.id()).isEmpty();
            return PLAIN
                    + "fontColor=%s;strokeColor=%s;fillColor=%s;".formatted(colour(Token.INK), colour(token(placed.kind())),
                            colour(Token.HOST))
                    + (lit.filter(boxes -> !boxes.contains(placed.id())).isPresent() ? "opacity=35;textOpacity=35;" : "")
                    + (isContainer ? "container=1;collapsible=0;fontStyle=1;verticalAlign=%s;"
                            .formatted(placed.kind() == Box.Kind.FENCE_STRIP ? "bottom" : "top") : "");
        }

        private static Token token(Box.Kind kind) {
            return switch (kind) {
                case NETWORK -> Token.CLUSTER_NET;
                case PDU -> Token.POWER_A;
                case FENCE_STRIP, FENCE_DEVICE -> Token.FENCING;
                default -> Token.MUTED;
            };
        }

        private void link(Link link, Layer layer, int number) throws XMLStreamException {
            Optional<Placed> source = end(link, link.route().getFirst()).filter(placed -> shown.contains(placed.id()));
            Optional<Placed> target = end(link, link.route().getLast()).filter(placed -> shown.contains(placed.id()));
            if (source.isEmpty() || target.isEmpty() || source.equals(target)) {
                return;
            }
            String style = "edgeStyle=orthogonalEdgeStyle;rounded=0;" + stroke(link.kind())
                    + anchor("exit", source.get().bounds(), link.route().getFirst())
                    + anchor("entry", target.get().bounds(), link.route().getLast())
                    + (link.end() == Link.End.TRIANGLE ? "endArrow=block;" : "endArrow=none;");
            open("mxCell", "id", "link-" + number, "value", link.label(), "style", style, "edge", "1", "parent", layer.name(),
                    "source", id(source.get().id()), "target", id(target.get().id()));
            open("mxGeometry", "relative", "1", "as", "geometry");
            open("Array", "as", "points");
            for (Point bend : link.route().subList(1, link.route().size() - 1)) {
                open("mxPoint", "x", number(bend.x()), "y", number(bend.y()));
                xml.writeEndElement();
            }
            xml.writeEndElement();
            xml.writeEndElement();
            xml.writeEndElement();
        }

        /// Where on a box a link ends; draw.io by itself would lead it from middle to middle, across other boxes.
        private static String anchor(String end, Rect box, Point at) {
            return String.format(Locale.ROOT, "%1$sX=%2$.4f;%1$sY=%3$.4f;%1$sPerimeter=0;", end,
                    Math.clamp((at.x() - box.x()) / box.width(), 0, 1), Math.clamp((at.y() - box.y()) / box.height(), 0, 1));
        }

        /// Of the boxes that a link belongs to, the one at which it ends there.
        private Optional<Placed> end(Link link, Point at) {
            return link.ends().stream().flatMap(id -> arrangement.find(id).stream())
                    .min(Comparator.comparingDouble((Placed placed) -> distance(placed.bounds(), at)).thenComparing(Placed::id));
        }

        private static double distance(Rect rect, Point at) {
            double x = Math.max(0, Math.max(rect.x() - at.x(), at.x() - rect.right()));
            double y = Math.max(0, Math.max(rect.y() - at.y(), at.y() - rect.bottom()));
            return x + y;
        }

        private static String id(BoxId id) {
            return "q-" + id;
        }

        private static String number(double value) {
            return Long.toString(Math.round(value));
        }
    }
}
