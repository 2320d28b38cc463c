package org.quorate.export.picture;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import javax.imageio.ImageIO;
import org.quorate.drawing.shape.Palette;
import org.quorate.drawing.shape.Token;
import org.quorate.export.ExportOptions;
import org.quorate.export.svg.SvgExporter;
import org.quorate.model.Design;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/// Draws a design as a PNG or PDF, as the SVG export draws it.
public final class Picture {

    private static final long MOST_PIXELS = 200_000_000;
    /// pixels of 1/96 inch; PDF readers show no larger page
    private static final double LONGEST_PAGE = 19_000;

    private Picture() {
    }

    /// @throws IllegalArgumentException if it would be too large; the message says what to do
    public static byte[] png(Design design, ExportOptions options) {
        return png(svg(design, options), options.look().scale(), options.look().palette());
    }

    /// A reduced PNG, with the size of the full one.
    @SuppressWarnings("ArrayRecordComponent") // The bytes are only handed over.
    public record Thumbnail(byte[] png, long fullWidth, long fullHeight) {}

    /// Draws the same picture into a number of pixels.
    public static Thumbnail thumbnail(Design design, ExportOptions options, int width, int height) {
        Element svg = svg(design, options);
        Rectangle2D view = Svg.view(svg);
        double scale = options.look().scale();
        byte[] png = png(svg, Math.min(width / view.getWidth(), height / view.getHeight()), options.look().palette());
        return new Thumbnail(png, Math.round(view.getWidth() * scale), Math.round(view.getHeight() * scale));
    }

    private static Element svg(Design design, ExportOptions options) {
        return Svg.parsed(new SvgExporter().export(design, options).text()).getDocumentElement();
    }

    private static byte[] png(Element svg, double scale, Palette palette) {
        Rectangle2D view = Svg.view(svg);
        long width = Math.max(1, Math.round(view.getWidth() * scale));
        long height = Math.max(1, Math.round(view.getHeight() * scale));
        if (width * height > MOST_PIXELS) {
            throw new IllegalArgumentException("The picture would have %d million pixels; the limit is %d million. Choose a smaller scale."
                    .formatted(width * height / 1_000_000, MOST_PIXELS / 1_000_000));
        }
        BufferedImage image = new BufferedImage((int) width, (int) height, BufferedImage.TYPE_INT_RGB);
        Graphics2D surface = image.createGraphics();
        // the drawing may end within the last row or column of pixels
        surface.setColor(Color.decode(palette.color(Token.CANVAS).hex()));
        surface.fillRect(0, 0, image.getWidth(), image.getHeight());
        surface.scale(scale, scale);
        surface.translate(-view.getX(), -view.getY());
        new SvgRenderer(surface, new Typefaces()).paint(svg);
        surface.dispose();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            ImageIO.write(image, "png", out);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return out.toByteArray();
    }

    /// One page, as large as the drawing, which stays sharp in any size.
    public static byte[] pdf(Design design, ExportOptions options) {
        Element svg = svg(design, options);
        Rectangle2D view = Svg.view(svg);
        double scale = Math.min(options.look().scale(), LONGEST_PAGE / Math.max(view.getWidth(), view.getHeight()));
        Document page = Svg.parsed(String.format(Locale.ROOT, """
                <html lang="en"><head><title/><style>@page { size: %1$.1fpx %2$.1fpx; margin: 0 } body { margin: 0 }
                svg { display: block; width: %1$.1fpx; height: %2$.1fpx }</style></head><body/></html>
                """, view.getWidth() * scale, view.getHeight() * scale));
        page.getElementsByTagName("title").item(0).setTextContent(svg.getElementsByTagName("title").item(0).getTextContent());
        page.getElementsByTagName("body").item(0).appendChild(page.importNode(svg, true));
        return PdfWriter.pdf(page);
    }
}
