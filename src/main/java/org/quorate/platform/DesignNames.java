package org.quorate.platform;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The extensions of design files. The content is YAML with each of them.
public final class DesignNames {

    private static final String OWN = ".quorate";
    private static final String YAML = ".yaml";
    private static final List<String> EXTENSIONS = List.of(YAML, ".yml", OWN);

    private DesignNames() {
    }

    /// Returns the extension with which a double click opens a design. Only Linux desktops recognise a file by its content.
    public static String extension(OperatingSystem system) {
        return system == OperatingSystem.LINUX ? YAML : OWN;
    }

    /// Returns the patterns for a file dialog. A dialog can append the first one to a typed name.
    public static List<String> patterns(OperatingSystem system) {
        return Stream.concat(Stream.of(extension(system)), EXTENSIONS.stream()).distinct().map("*"::concat).toList();
    }

    public static boolean matches(String fileName) {
        return EXTENSIONS.stream().anyMatch(fileName.toLowerCase(Locale.ROOT)::endsWith);
    }
}
