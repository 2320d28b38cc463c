package org.quorate.export.picture;

import java.awt.Font;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

/// Lets Java 2D start on a system without fontconfig or without fonts. It loads no font, not even a bundled one, until its logical
/// fonts are mapped to files.
final class FallbackFonts {

    private FallbackFonts() {
    }

    /// Keeps the system's fonts if there are any, because they have letters that the bundled fonts lack.
    static synchronized void ensure() throws IOException {
        try {
            var _ = new Font(Font.SANS_SERIF, Font.PLAIN, 1).getFontName();
        } catch (RuntimeException | InternalError _) {
            Path font = temporary(".ttf");
            try (InputStream bundled = FallbackFonts.class.getResourceAsStream("/fonts/Inter-Regular.ttf")) {
                Files.write(font, bundled.readAllBytes());
            }
            Properties mapping = new Properties();
            mapping.putAll(
                    Map.of("version", "1", "sequence.allfonts", "default", "allfonts.default", "Inter", "filename.Inter", font.toString()));
            Path file = temporary(".properties");
            try (OutputStream out = Files.newOutputStream(file)) {
                mapping.store(out, null);
            }
            System.setProperty("sun.awt.fontconfig", file.toString());
        }
    }

    private static Path temporary(String suffix) throws IOException {
        Path file = Files.createTempFile("quorate-font-", suffix).toAbsolutePath();
        file.toFile().deleteOnExit();
        return file;
    }
}
