package org.quorate.export.picture;

import java.awt.Font;
import java.awt.FontFormatException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Font.Face;
import org.quorate.drawing.shape.Font.Weight;

/// The bundled fonts for Java 2D: a picture looks the same on a machine that has none of them.
final class Typefaces {

    private final Map<String, Font> files = new HashMap<>();

    /// The font for a text; one of the machine's own where the bundled ones lack a letter.
    ///
    /// @param families as CSS has them; empty: the text font
    /// @param weight   as CSS has it; 0: regular
    Font of(String families, int weight, String text) {
        Font font = files.computeIfAbsent(BundledFonts.file(drawn(families, weight)), Typefaces::read);
        return font.canDisplayUpTo(text) < 0 ? font : new Font(Font.SANS_SERIF, weight > 500 ? Font.BOLD : Font.PLAIN, 1);
    }

    /// The file of a bundled font; none for one of the machine's.
    static Optional<String> bundled(Font font) {
        return Optional.of("/fonts/%s.ttf".formatted(font.getPSName())).filter(file -> BundledFonts.class.getResource(file) != null);
    }

    private static org.quorate.drawing.shape.Font drawn(String families, int weight) {
        Face face = families.startsWith(Face.MONO.family()) ? Face.MONO : Face.TEXT;
        for (Weight each : Weight.values()) {
            if (each.number() >= weight) {
                return new org.quorate.drawing.shape.Font(face, each, 1);
            }
        }
        return new org.quorate.drawing.shape.Font(face, Weight.BOLD, 1);
    }

    private static Font read(String file) {
        try (InputStream stream = BundledFonts.class.getResourceAsStream(file)) {
            FallbackFonts.ensure();
            return Font.createFont(Font.TRUETYPE_FONT, stream);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        } catch (FontFormatException impossible) {
            throw new IllegalStateException(file, impossible);
        }
    }
}
