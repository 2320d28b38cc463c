package org.quorate.export.drawio;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.NetworkColours;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.View;
import org.quorate.export.PictureSelection;
import org.quorate.export.svg.IconOutlines;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box;
import org.quorate.layout.Lead;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Note;

/// Writes each box as a container with the colours that the window gives it. Its name is its label. Its ports, and the other
/// texts, icons and chips of its look, are cells inside it.
final class BoxCells {

    static final String LAYER = "boxes";

    /// The size of a port, in world units.
    private static final double PORT = 7;
    private static final String FIXED = "movable=0;resizable=0;";

    private final Cells cells;
    private final Drawing drawing;
    private final PictureSelection selection;
    private final Arrangement arrangement;
    private final Arrangement visible;
    private final NetworkColours colours;
    private final IconOutlines outlines = new IconOutlines();
    private final BundledFonts fonts = new BundledFonts();

    /// @param visible the boxes that the window shows; the other fence devices are on the layer of fencing
    BoxCells(Cells cells, Drawing drawing, PictureSelection selection, Arrangement visible) {
        this.visible = visible;
        this.cells = cells;
        this.drawing = drawing;
        this.selection = selection;
        arrangement = drawing.scene().arrangement();
        colours = new NetworkColours(drawing.scene().topology());
    }

    /// Returns the cell of a card's port.
    static Cells.End port(Placed card, int index) {
        Point at = card.port(index);
        return Cells.End.at(Cells.id(card.id()) + "#port" + (index + 1), new Rect(at.x(), at.y(), 0, 0).grown(PORT / 2));
    }

    void write() throws XMLStreamException {
        for (Placed box : arrangement.boxes()) {
            if (box.kind() != Box.Kind.ROOT && selection.has(box.id())) {
                write(box);
            }
        }
    }

    private void write(Placed box) throws XMLStreamException {
        List<Shape> shapes = drawing.group(box, View.at(1)).shapes();
        boolean isHidden = visible.find(box.id()).isEmpty();
        Optional<Placed> around = arrangement.find(box.parent()).filter(each -> each.kind() != Box.Kind.ROOT && selection.has(each.id()))
                .filter(each -> !isHidden || visible.find(each.id()).isEmpty());
        String layer = isHidden ? Layer.FENCING.name() : LAYER;
        String name = name(box);
        Optional<Shape.Text> title =
                texts(shapes).filter(text -> box.kind() == Box.Kind.NOTE || text.font().weight() != Font.Weight.REGULAR)
                        .filter(text -> !name.isEmpty() && name.startsWith(text.text().replace("…", ""))).findFirst();
        cells.vertex(Cells.id(box.id()), around.map(each -> Cells.id(each.id())).orElse(layer), title.isPresent() ? name : "",
                style(box, shapes) + title.map(text -> titleStyle(text, box)).orElse(""),
                around.map(each -> inside(box.bounds(), each)).orElse(box.bounds()));
        int number = 0;
        for (Shape shape : shapes) {
            boolean isOfTitle = shape instanceof Shape.Text && (box.kind() == Box.Kind.NOTE || title.equals(Optional.of(shape)));
            if (!isOfTitle && !shape.isGroundOf(box.bounds()) && !shape.isBorderOf(box.bounds()) && !isPort(shape, box)) {
                detail(shape, box, Cells.id(box.id()) + "#" + ++number);
            }
        }
        List<Lead> leads = box.box().cabling().ports();
        for (int i = 0; i < leads.size(); i++) {
            Cells.End port = port(box, i);
            List<ElementId> networks = leads.get(i).cables().stream().flatMap(cable -> cable.network().stream()).toList();
            String style = "strokeColor=none;resizable=0;fillColor=%s;".formatted(cells.colour(colours.ofAll(networks)));
            cells.vertex(port.cell().orElseThrow(), Cells.id(box.id()), "", style, inside(port.bounds(), box));
        }
    }

    private static boolean isPort(Shape shape, Placed box) {
        return shape instanceof Shape.Fill fill && fill.rect().centerX() == box.bounds().right();
    }

    private static Stream<Shape.Text> texts(List<Shape> shapes) {
        return shapes.stream().flatMap(shape -> shape instanceof Shape.Text text ? Stream.of(text) : Stream.empty());
    }

    private String name(Placed box) {
        return drawing.scene().topology().find(box.id().element(), Element.class)
                .map(element -> element instanceof Note note ? note.shownText().strip() : element.name()).orElse("");
    }

    private static Rect inside(Rect bounds, Placed parent) {
        return bounds.moved(-parent.bounds().x(), -parent.bounds().y());
    }

    private String style(Placed box, List<Shape> shapes) {
        Optional<Shape> ground = shapes.stream().filter(shape -> shape.isGroundOf(box.bounds())).findFirst();
        Optional<Shape> border = shapes.stream().filter(shape -> shape.isBorderOf(box.bounds())).findFirst();
        Optional<Shape> dashes = shapes.stream().filter(shape -> shape instanceof Shape.Line line && !line.dash().isSolid()).findFirst();
        return Cells.TEXT + "container=1;collapsible=0;recursiveResize=0;" + rounded(ground.map(BoxCells::radius).orElse(0.0))
                + "fillColor=%s;strokeColor=%s;".formatted(colour(ground), colour(border.or(() -> dashes)))
                + (border.isEmpty() && dashes.isPresent() ? "dashed=1;" : "");
    }

    private String colour(Optional<Shape> shape) {
        return shape.map(each -> cells.colour(each.ink())).orElse("none");
    }

    private static double radius(Shape shape) {
        return shape instanceof Shape.Fill fill ? fill.radius() : 0;
    }

    private static String rounded(double radius) {
        return radius == 0 ? "rounded=0;" : "rounded=1;absoluteArcSize=1;arcSize=%s;".formatted(Cells.number(2 * radius));
    }

    private String titleStyle(Shape.Text title, Placed box) {
        Rect place = inside(bounds(title), box);
        String align =
                title.anchor() == Shape.Anchor.MIDDLE ? "align=center;" : "align=left;spacingLeft=%s;".formatted(Cells.number(place.x()));
        // draw.io adds 5 units above a label at the top.
        return font(title) + align + "verticalAlign=top;spacing=0;spacingTop=%s;".formatted(Cells.number(place.y() - 5))
                + (box.kind() == Box.Kind.NOTE ? "whiteSpace=wrap;" : "");
    }

    private static String align(Shape.Text text) {
        return switch (text.anchor()) {
            case START -> "align=left;";
            case MIDDLE -> "align=center;";
            case END -> "align=right;";
        };
    }

    private String font(Shape.Text text) {
        boolean isBold = text.font().weight().number() > Font.Weight.MEDIUM.number();
        return "fontSize=%s;fontColor=%s;fontStyle=%d;".formatted(Cells.number(text.font().size()), cells.colour(text.ink()),
                isBold ? 1 : 0);
    }

    private Rect bounds(Shape.Text text) {
        double width = fonts.width(text.text(), text.font());
        double left = switch (text.anchor()) {
            case START -> text.x();
            case MIDDLE -> text.x() - width / 2;
            case END -> text.x() - width;
        };
        return new Rect(left, text.baseline() - text.font().size() * 0.95, width, text.font().size() * 1.2);
    }

    private String image(Shape.Glyph glyph) {
        String svg = "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 24 24'><path fill='%s' d='%s'/></svg>"
                .formatted(cells.colour(glyph.ink()), outlines.path(glyph.icon()));
        // A style cannot hold a semicolon, so draw.io omits ";base64".
        return "shape=image;image=data:image/svg+xml,%s;"
                .formatted(Base64.getEncoder().encodeToString(svg.getBytes(StandardCharsets.UTF_8)));
    }

    /// Rules between rows are left out.
    private void detail(Shape shape, Placed box, String id) throws XMLStreamException {
        String parent = Cells.id(box.id());
        String colour = cells.colour(shape.ink());
        switch (shape) {
            case Shape.Text text -> cells.vertex(id, parent, text.text(),
                    "text;" + Cells.TEXT + FIXED + "connectable=0;verticalAlign=middle;spacing=0;" + align(text) + font(text),
                    inside(bounds(text), box));
            case Shape.Fill fill -> cells.vertex(id, parent, "",
                    FIXED + rounded(fill.radius()) + "connectable=0;strokeColor=none;fillColor=%s;".formatted(colour),
                    inside(fill.rect(), box));
            case Shape.Frame frame -> cells.vertex(id, parent, "",
                    FIXED + rounded(frame.radius()) + "connectable=0;fillColor=none;strokeColor=%s;".formatted(colour),
                    inside(frame.rect(), box));
            case Shape.Glyph glyph -> cells.vertex(id, parent, "", FIXED + "connectable=0;" + image(glyph),
                    inside(new Rect(glyph.x(), glyph.y(), glyph.size(), glyph.size()), box));
            default -> {
            }
        }
    }
}
