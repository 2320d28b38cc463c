package org.quorate;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.importing.source.Source;
import org.quorate.model.Design;

/// Imports designs from what a cluster prints, for tests that need more than the command's JSON, such as case ids.
public final class Listings {

    private Listings() {
    }

    public static Design text(String listing) {
        return read(List.of(new NamedText("listing", listing)));
    }

    /// @param names files in `src/test/resources/cases`, or absolute paths
    public static Design cases(String... names) {
        List<NamedText> files = new ArrayList<>();
        try {
            for (String name : names) {
                files.addAll(Source.read(Path.of("src/test/resources/cases").resolve(name).toString()).files());
            }
        } catch (IOException | UnusableFileException unreadable) {
            throw new AssertionError(unreadable);
        }
        return read(files);
    }

    private static Design read(List<NamedText> files) {
        try {
            return Importer.read(files, false).design();
        } catch (UnusableFileException unusable) {
            throw new AssertionError(unusable);
        }
    }
}
