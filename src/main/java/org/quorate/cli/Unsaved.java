package org.quorate.cli;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.stream.Stream;
import org.quorate.profile.Places;

/// What the window's recovery files have of a design whose file is gone.
final class Unsaved {

    private Unsaved() {
    }

    /// @return a sentence with a space before it, or nothing
    static String hint(Places places, String file) {
        try (Stream<Path> all = Files.list(places.recovery())) {
            Path gone = Path.of(file).toAbsolutePath().normalize();
            return all.filter(about -> about.toString().endsWith(".properties")).anyMatch(about -> isOf(about, gone))
                    ? " A recovery file has this design: unless a window still shows it, quorate without a file offers to restore it."
                    : "";
        } catch (IOException | InvalidPathException none) {
            return "";
        }
    }

    private static boolean isOf(Path about, Path file) {
        try (Reader reader = Files.newBufferedReader(about)) {
            Properties properties = new Properties();
            properties.load(reader);
            return Path.of(properties.getProperty("original", "")).normalize().equals(file);
        } catch (IOException | IllegalArgumentException broken) {
            return false;
        }
    }
}
