package org.quorate.app.canvas.gesture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.TextLaw;
import org.quorate.finding.UnusableFileException;

/// An edit in the window changes only the lines of its objects, however the design was written.
class EditedTextLawTest {

    private static final List<String> SAMPLES =
            List.of("two-node-qdevice", "three-node-remotes-guests", "stretched-two-site", "three-nodes-by-hand");

    static LongStream seeds() {
        // these remove from and add to lists in brackets that have comments and ranges
        LongStream rare = LongStream.of(19, 31, 39, 44, 55, 96);
        return LongStream.concat(LongStream.range(0, Long.getLong("quorate.texts", 8)), rare).distinct();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachEditIsSavedInPlace(long seed) throws IOException, UnusableFileException {
        Path file = Path.of("src/test/resources/fixed-designs", SAMPLES.get((int) seed % SAMPLES.size()) + ".yaml");
        DesignText.Parsed text = TextLaw.byHand(Files.readString(file), seed);
        Bench bench = Bench.of(text.design());
        RandomUser user = new RandomUser(seed, bench);
        for (int i = 0; i < 8; i++) {
            String deed = user.act();
            text = TextLaw.saved(text, bench.design(), deed);
        }
    }
}
