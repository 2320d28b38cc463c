package org.quorate;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// Reads copies of the samples without goals. Tests that depend on a weakness, a time or a count use them, so that the samples can
/// improve. Tests of the shipped designs read `samples` or the templates.
public final class FixedDesigns {

    private static final Map<String, Design> READ = new ConcurrentHashMap<>();

    private FixedDesigns() {
    }

    public static Design named(String name) {
        return READ.computeIfAbsent(name, FixedDesigns::read);
    }

    private static Design read(String name) {
        try {
            return DesignFile.read(Path.of("src/test/resources/fixed-designs", name + ".yaml")).design();
        } catch (IOException | UnusableFileException unreadable) {
            throw new IllegalArgumentException(name, unreadable);
        }
    }
}
