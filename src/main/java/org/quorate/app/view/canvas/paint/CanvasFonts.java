package org.quorate.app.view.canvas.paint;

import java.net.URL;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import javafx.scene.text.Font;
import org.kordamp.ikonli.materialdesign2.MaterialDesignAIkonHandler;
import org.quorate.app.widget.theme.Fonts;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Font.Face;
import org.quorate.drawing.shape.Font.Weight;

/// The drawing's fonts as JavaFX has them, by size in screen pixels. Sizes are rounded to quarters of a pixel, so that
/// zooming does not make a font of its own for each frame.
final class CanvasFonts {

    private record Cut(Face face, Weight weight) {
    }

    private record Key(Cut cut, int quarters) {
    }

    private final Map<Cut, String> names = new HashMap<>();
    private final Map<Key, Font> texts = new HashMap<>();
    private final Map<Integer, Font> icons = new HashMap<>();
    private final String iconFont = loaded(new MaterialDesignAIkonHandler().getFontResource());

    Font text(org.quorate.drawing.shape.Font font, double pixels) {
        Cut cut = new Cut(font.face(), font.weight());
        return texts.computeIfAbsent(new Key(cut, quarters(pixels)), key ->
                new Font(names.computeIfAbsent(cut, wanted -> loaded(resource(wanted))), key.quarters / 4.0));
    }

    Font icon(double pixels) {
        return icons.computeIfAbsent(quarters(pixels), quarters -> new Font(iconFont, quarters / 4.0));
    }

    private static int quarters(double pixels) {
        return (int) Math.round(pixels * 4);
    }

    /// The name under which JavaFX knows a font file: it is not always the one that the font gives itself.
    private static String loaded(URL resource) {
        return Fonts.load(resource).getName();
    }

    private static URL resource(Cut cut) {
        String file = BundledFonts.file(new org.quorate.drawing.shape.Font(cut.face, cut.weight, 1));
        return Objects.requireNonNull(CanvasFonts.class.getResource(file), file);
    }
}
