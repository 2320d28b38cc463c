package org.quorate.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// Reads the designs in `src/test/resources/paths`.
public final class CabledDesigns {

    private CabledDesigns() {
    }

    /// @param edits pairs of a text and its replacement
    public static Design design(String name, String... edits) {
        try {
            String text = Files.readString(Path.of("src/test/resources/paths", name + ".yaml")).replace("quorate: 3", "quorate: 4");
            for (int i = 0; i < edits.length; i += 2) {
                assertThat(text).contains(edits[i]);
                text = text.replace(edits[i], edits[i + 1]);
            }
            return DesignText.parse(name, text).design();
        } catch (IOException | UnusableFileException failed) {
            throw new AssertionError(failed);
        }
    }
}
