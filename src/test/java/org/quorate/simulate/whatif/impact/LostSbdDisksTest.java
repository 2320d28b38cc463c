package org.quorate.simulate.whatif.impact;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.Play;

@Tag("wording")
class LostSbdDisksTest {

    private static List<String> after(String... events) {
        Design design = CabledDesigns.design("three-rooms");
        Play play = Play.on(design);
        return new LostRedundancy(Facts.of(design.topology()), play.condition(), play.then(events)).sentences();
    }

    @Test
    void oneNodeLosesItsPaths() {
        assertThat(after("n1/port5", "n1/port6")).contains("SBD has lost 1 of 1 disk on n1.");
    }

    @Test
    void aMirrorKeepsTheDisk() {
        assertThat(after("array-a")).noneMatch(sentence -> sentence.startsWith("SBD has lost"));
    }
}
