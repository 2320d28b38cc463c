package org.quorate.platform;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;

/// Converts between paths and the names of inputs, which have `/` on every system and need not be paths.
public final class FileNames {

    /// The same order on every system. Paths themselves ignore case on Windows.
    public static final Comparator<Path> ORDER = Comparator.comparing(FileNames::of);

    private FileNames() {
    }

    public static String of(Path path) {
        return path.toString().replace(path.getFileSystem().getSeparator(), "/");
    }

    /// Returns nothing if no file can have the name, such as `ssh:node1` on Windows.
    public static Optional<Path> path(String name) {
        try {
            return Optional.of(Path.of(name));
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    public static boolean isFile(String name) {
        return path(name).filter(Files::isRegularFile).isPresent();
    }
}
