package org.quorate.drawing.services;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;

/// Lays out the Services view of each CIB in a folder (`-Dquorate.corpus=FOLDER`).
@Tag("corpus")
class ServicesCorpusTest {

    @Test
    void everyDependencyCanBeFollowed() throws IOException {
        String corpus = System.getProperty("quorate.corpus");
        assumeTrue(corpus != null, "no folder of CIBs is given with -Dquorate.corpus");
        SoftAssertions softly = new SoftAssertions();
        int drawn = 0;
        try (Stream<Path> files = Files.walk(Path.of(corpus))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".xml")).sorted().toList()) {
                Optional<Design> design = read(file);
                design.ifPresent(each -> softly.assertThatCode(() -> DiagramLaws.holdFor(DiagramLaws.whole(Facts.of(each.topology()))))
                        .as(file.getFileName().toString()).doesNotThrowAnyException());
                drawn += design.isPresent() ? 1 : 0;
            }
        }
        softly.assertThat(drawn).isPositive();
        softly.assertAll();
    }

    private static Optional<Design> read(Path file) throws IOException {
        String text = new String(Files.readAllBytes(file), java.nio.charset.StandardCharsets.UTF_8);
        try {
            return text.contains("<rsc_order") || text.contains("<rsc_colocation")
                    ? Optional.of(Importer.read(List.of(new NamedText(file.getFileName().toString(), text)), true).design())
                    : Optional.empty();
        } catch (UnusableFileException refused) {
            return Optional.empty();
        }
    }
}
