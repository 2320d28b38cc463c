package org.quorate.analysis.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.playback.Snapshot;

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

    /// Returns the stable state after some events, one after the other.
    public static Snapshot after(Design design, String... events) {
        Play play = Play.on(design);
        List<Outcome> outcomes = Stream.of(events).map(event -> play.then(event)).toList();
        return Snapshot.of(Facts.of(design.topology()), outcomes, outcomes.getLast().settled());
    }
}
