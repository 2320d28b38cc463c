package org.quorate.export.picture;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.Shape;
import java.awt.font.TextAttribute;
import java.awt.geom.AffineTransform;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.awt.geom.RoundRectangle2D;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/// Renders an SVG with Java 2D. Supports only the elements and attributes that Quorate writes.
final class SvgRenderer {

    private static final Pattern STEP = Pattern.compile("(translate|scale)\\(([^)]*)\\)");

    private final Graphics2D surface;
    private final Typefaces typefaces;
    private final Map<String, Shape> defined = new HashMap<>();

    SvgRenderer(Graphics2D surface, Typefaces typefaces) {
        this.surface = surface;
        this.typefaces = typefaces;
        surface.addRenderingHints(Map.of(
                RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON,
                RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON,
                RenderingHints.KEY_FRACTIONALMETRICS, RenderingHints.VALUE_FRACTIONALMETRICS_ON,
                RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE));
    }

    /// Paints all that is in an element.
    void paint(Element parent) {
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element element) {
                switch (element.getTagName()) {
                    case "g" -> paint(element);
                    case "defs" -> define(element);
                    case "text" -> text(element);
                    case "title", "desc" -> {
                        // for those who do not see it
                    }
                    default -> shape(element);
                }
            }
        }
    }

    private void define(Element defs) {
        for (Node node = defs.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element element) {
                defined.put("#" + element.getAttribute("id"), outline(element));
            }
        }
    }

    private Shape outline(Element element) {
        return switch (element.getTagName()) {
            case "rect" -> {
                Rectangle2D rect = new Rectangle2D.Double(
                        number(element, "x"), number(element, "y"), number(element, "width"), number(element, "height"));
                double arc = 2 * number(element, "rx");
                yield arc == 0 ? rect : new RoundRectangle2D.Double(rect.getX(), rect.getY(), rect.getWidth(), rect.getHeight(), arc, arc);
            }
            case "polyline" -> PathData.path("M" + element.getAttribute("points"));
            case "circle" -> {
                double radius = number(element, "r");
                yield new Ellipse2D.Double(number(element, "cx") - radius, number(element, "cy") - radius, 2 * radius, 2 * radius);
            }
            case "line" -> new Line2D.Double(number(element, "x1"), number(element, "y1"), number(element, "x2"), number(element, "y2"));
            case "path" -> PathData.path(element.getAttribute("d"));
            case "polygon" -> PathData.path("M" + element.getAttribute("points") + "Z");
            case "use" -> Objects.requireNonNull(defined.get(element.getAttribute("href")), element.getAttribute("href"));
            default -> throw new IllegalArgumentException("no such shape: " + element.getTagName());
        };
    }

    private void shape(Element element) {
        Shape outline = placed(outline(element), element.getAttribute("transform"));
        String stroke = element.getAttribute("stroke");
        String fill = element.getAttribute("fill");
        if (!fill.equals("none") && !(outline instanceof Line2D) && !(fill.isEmpty() && !stroke.isEmpty())) {
            surface.setColor(color(fill));
            surface.fill(outline);
        }
        if (!stroke.isEmpty()) {
            surface.setColor(color(stroke));
            surface.setStroke(stroke(element));
            surface.draw(outline);
        }
    }

    private static Shape placed(Shape shape, String transform) {
        if (transform.isEmpty()) {
            return shape;
        }
        AffineTransform place = new AffineTransform();
        Matcher step = STEP.matcher(transform);
        while (step.find()) {
            double[] numbers = PathData.numbers(step.group(2));
            if (step.group(1).equals("scale")) {
                place.scale(numbers[0], numbers[0]);
            } else {
                place.translate(numbers[0], numbers[1]);
            }
        }
        return new Path2D.Double(shape, place);
    }

    private static BasicStroke stroke(Element element) {
        float width = (float) number(element, "stroke-width");
        double[] dashes = PathData.numbers(element.getAttribute("stroke-dasharray"));
        if (dashes.length == 0) {
            return new BasicStroke(width, BasicStroke.CAP_BUTT, BasicStroke.JOIN_MITER);
        }
        float[] lengths = new float[dashes.length];
        for (int i = 0; i < dashes.length; i++) {
            lengths[i] = (float) dashes[i];
        }
        return new BasicStroke(width, BasicStroke.CAP_BUTT, BasicStroke.JOIN_MITER, 10, lengths,
                (float) number(element, "stroke-dashoffset"));
    }

    private void text(Element element) {
        String text = element.getTextContent().replaceAll("\\s+", " ").strip();
        if (text.isEmpty()) {
            return;
        }
        Font font = typefaces.of(element.getAttribute("font-family"), (int) number(element, "font-weight"), text)
                .deriveFont((float) number(element, "font-size"))
                .deriveFont(Map.of(TextAttribute.KERNING, TextAttribute.KERNING_ON));
        double x = number(element, "x") - switch (element.getAttribute("text-anchor")) {
            case "middle" -> length(text, font) / 2;
            case "end" -> length(text, font);
            default -> 0;
        };
        surface.setFont(font);
        surface.setColor(color(element.getAttribute("fill")));
        surface.drawString(text, (float) x, (float) number(element, "y"));
    }

    private double length(String text, Font font) {
        return font.getStringBounds(text, surface.getFontRenderContext()).getWidth();
    }

    private static Color color(String text) {
        return Color.decode(text.isEmpty() ? "#000000" : text.length() == 4 ? text.replaceAll("([0-9A-Fa-f])", "$1$1") : text);
    }

    /// 0 where there is none
    private static double number(Element element, String attribute) {
        String text = element.getAttribute(attribute);
        return text.isEmpty() ? 0 : Double.parseDouble(text);
    }
}
