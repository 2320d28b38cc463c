package org.quorate.export.drawio;

import java.io.StringWriter;
import java.util.List;
import java.util.Set;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.Exporter;
import org.quorate.export.PictureSelection;
import org.quorate.layout.Rect;
import org.quorate.model.Design;

/// Writes the Hardware view for draw.io: containers hold their contents, and links are attached to both ends. Each kind of link is on a
/// layer that can be shown and hidden.
public final class DrawioExporter implements Exporter {

    @Override
    public String format() {
        return "drawio";
    }

    @Override
    public ExportResult export(Design design, ExportOptions options) {
        Scene scene = Scene.of(design, options.look().seen()).withPortLabels().marking(options.look().marks())
                .showing(new LinkSet(Set.copyOf(options.select()), options.look().overlay().kinds()));
        Drawing drawing = new Drawing(scene.showing(LinkSet.all()), new BundledFonts());
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
            write(new Cells(xml, options.look().palette()), drawing.lighting(drawing.lit(options.look().overlay())), scene, options);
            xml.close();
        } catch (XMLStreamException impossible) {
            throw new IllegalStateException(impossible);
        }
        // These occur only in attribute values, where a parser would read them as spaces.
        String escaped = text.toString().replace("\n", "&#10;").replace("\r", "&#13;").replace("\t", "&#9;");
        return new ExportResult(escaped + "\n", List.of(), List.of());
    }

    /// @param visible the scene without the fence devices that are behind shields
    private static void write(Cells cells, Drawing drawing, Scene visible, ExportOptions options) throws XMLStreamException {
        Overlay overlay = options.look().overlay();
        PictureSelection selection = new PictureSelection(drawing, View.at(1), options.select());
        List<Link> links = selection.links(drawing.lines(View.at(1), LinkSet.all()));
        cells.open("mxfile");
        cells.open("diagram", "id", "quorate", "name", drawing.scene().design().title());
        cells.open("mxGraphModel", "grid", "0", "page", "0", "background", cells.colour(Token.CANVAS));
        cells.open("root");
        cells.open("mxCell", "id", "0");
        cells.close(1);
        cells.layer(BoxCells.LAYER, "Objects", true);
        for (Layer layer : Layer.values()) {
            cells.layer(layer.name(), layer.title(), layer.isShownWith(overlay));
        }
        new BoxCells(cells, drawing, selection, visible.arrangement()).write();
        LinkCells edges = new LinkCells(cells, drawing);
        edges.write(links);
        if (options.look().legend()) {
            edges.legend(links, overlay, selection.areas().stream().reduce(Rect::union).orElseGet(drawing.scene().arrangement()::bounds));
        }
        cells.close(4);
    }
}
