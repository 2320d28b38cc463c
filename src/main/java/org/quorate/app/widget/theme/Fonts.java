package org.quorate.app.widget.theme;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import javafx.scene.text.Font;
import org.kordamp.ikonli.IkonResolverProvider;
import org.quorate.designfile.AtomicWrite;
import org.quorate.profile.Places;

/// Makes the fonts that come with the program known to JavaFX, so that the window looks the same on every machine.
///
/// JavaFX reads fonts from files only. It copies one that stands in an archive to the temporary folder, each time that it is loaded, and
/// a program that is killed leaves the copies there. So each font is copied once to a folder of the program's own.
public final class Fonts {

    private static final List<String> FILES = List.of("Inter-Regular.ttf", "Inter-Italic.ttf", "Inter-Medium.ttf", "Inter-SemiBold.ttf",
            "Inter-Bold.ttf", "JetBrainsMono-Regular.ttf", "JetBrainsMono-Bold.ttf");

    private Fonts() {
    }

    static void load() {
        FILES.forEach(file -> load(Objects.requireNonNull(Fonts.class.getResource("/fonts/" + file), file)));
        // whoever asks first for the icons says how their font is loaded
        IkonResolverProvider.getInstance(icons -> icons.setFont(load(icons.getFontResource())));
    }

    /// A font that JavaFX cannot read is replaced by the system's.
    public static Font load(URL resource) {
        URI file = file(resource, Places.ofUser().fonts());
        // JavaFX does not decode %20 in a file's URL, and cannot read a path with # at all.
        Font font = file.getScheme().equals("file") ? Font.loadFont("file:" + Path.of(file), 12) : null;
        return font == null ? loadCopy(resource) : font;
    }

    private static Font loadCopy(URL resource) {
        try (InputStream in = resource.openStream()) {
            return Objects.requireNonNullElseGet(Font.loadFont(in, 12), Font::getDefault);
        } catch (IOException unreadable) {
            return Font.getDefault();
        }
    }

    /// The file that holds a font; where there is none and none can be written, what there is.
    static URI file(URL resource, Path folder) {
        URI there = URI.create(resource.toExternalForm());
        if (there.getScheme().equals("file")) {
            return there;
        }
        try {
            String name = resource.getPath().substring(resource.getPath().lastIndexOf('/') + 1);
            Path copy = folder.resolve(resource.openConnection().getContentLengthLong() + "-" + name);
            if (!Files.exists(copy)) {
                unpack(resource, copy);
            }
            return copy.toUri();
        } catch (IOException noRoom) {
            return there;
        }
    }

    private static void unpack(URL resource, Path copy) throws IOException {
        Files.createDirectories(copy.getParent());
        try (InputStream in = resource.openStream()) {
            AtomicWrite.replace(copy, in.readAllBytes());
        }
    }
}
