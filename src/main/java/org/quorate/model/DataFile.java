package org.quorate.model;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/// Reads a table that is bundled with the program.
final class DataFile {

    private DataFile() {
    }

    /// Returns the lines that are not comments.
    static List<String> lines(String resource) {
        try (InputStream stream = Objects.requireNonNull(DataFile.class.getResourceAsStream(resource))) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8).lines().filter(line -> !line.startsWith("#")).toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
