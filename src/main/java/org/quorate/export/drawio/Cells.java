package org.quorate.export.drawio;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.quorate.cib.XmlText;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Palette;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;

/// Writes the cells of a draw.io file.
///
/// Source: drawio.com, "Draw.io XML format"; mxGraph's `mxCell` and `mxGeometry`
record Cells(XMLStreamWriter xml, Palette palette) {

    static final String TEXT = "html=0;fontFamily=Helvetica;";

    /// One end of an edge.
    ///
    /// @param cell   the cell that it is attached to; empty: none
    /// @param bounds of that cell
    record End(Optional<String> cell, Rect bounds) {

        static final End FREE = new End(Optional.empty(), new Rect(0, 0, 0, 0));

        static End at(String cell, Rect bounds) {
            return new End(Optional.of(cell), bounds);
        }

        /// Without an anchor, draw.io would lead an edge from middle to middle, across other boxes.
        private String anchor(String end, Point at) {
            return cell.isEmpty() ? "" : String.format(Locale.ROOT, "%1$sX=%2$.4f;%1$sY=%3$.4f;%1$sPerimeter=0;", end,
                    Math.clamp((at.x() - bounds.x()) / bounds.width(), 0, 1), Math.clamp((at.y() - bounds.y()) / bounds.height(), 0, 1));
        }
    }

    static String id(BoxId box) {
        return "q-" + box;
    }

    static String number(double value) {
        double rounded = Math.round(value * 10) / 10.0;
        return rounded == Math.rint(rounded) ? Long.toString((long) rounded) : Double.toString(rounded);
    }

    String colour(Ink ink) {
        return palette.color(ink).hex();
    }

    void open(String name, String... attributes) throws XMLStreamException {
        xml.writeStartElement(name);
        for (int i = 0; i < attributes.length; i += 2) {
            xml.writeAttribute(attributes[i], attributes[i + 1].codePoints().map(point -> XmlText.canHold(point) ? point : 0xFFFD)
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString());
        }
    }

    void close(int elements) throws XMLStreamException {
        for (int i = 0; i < elements; i++) {
            xml.writeEndElement();
        }
    }

    void layer(String id, String title, boolean isVisible) throws XMLStreamException {
        open("mxCell", "value", title, "visible", isVisible ? "1" : "0", "id", id, "parent", "0");
        close(1);
    }

    /// @param bounds relative to the parent
    void vertex(String id, String parent, String value, String style, Rect bounds) throws XMLStreamException {
        open("mxCell", "id", id, "value", value, "style", style, "vertex", "1", "parent", parent);
        open("mxGeometry", "x", number(bounds.x()), "y", number(bounds.y()), "width", number(bounds.width()), "height",
                number(bounds.height()), "as", "geometry");
        close(2);
    }

    void edge(String id, Layer layer, String value, String style, End source, List<Point> route, End target) throws XMLStreamException {
        String anchors = source.anchor("exit", route.getFirst()) + target.anchor("entry", route.getLast());
        open("mxCell", "id", id, "value", value, "style", "edgeStyle=orthogonalEdgeStyle;rounded=0;jettySize=0;" + style + anchors, "edge",
                "1", "parent", layer.name());
        if (source.cell.isPresent()) {
            xml.writeAttribute("source", source.cell.get());
        }
        if (target.cell.isPresent()) {
            xml.writeAttribute("target", target.cell.get());
        }
        open("mxGeometry", "relative", "1", "as", "geometry");
        point(route.getFirst(), "as", "sourcePoint");
        point(route.getLast(), "as", "targetPoint");
        open("Array", "as", "points");
        for (Point bend : route.subList(1, route.size() - 1)) {
            point(bend);
        }
        close(3);
    }

    private void point(Point point, String... attributes) throws XMLStreamException {
        open("mxPoint", attributes);
        xml.writeAttribute("x", number(point.x()));
        xml.writeAttribute("y", number(point.y()));
        close(1);
    }
}
