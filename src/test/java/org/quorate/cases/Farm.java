package org.quorate.cases;

import java.io.IOException;
import java.nio.file.Path;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// Reads a design of 65 nodes in four racks. If rack-3 fails, pgsql stays stopped, and mysql and four guest nodes move.
public final class Farm {
    public static final Path FILE = Path.of("src/test/resources/cases/canvas/farm.yaml");

    private Farm() {
    }

    public static Design design() {
        try {
            return DesignFile.read(FILE).design();
        } catch (IOException | UnusableFileException unreadable) {
            throw new IllegalStateException(FILE.toString(), unreadable);
        }
    }
}
