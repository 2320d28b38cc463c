package org.quorate.compose.law;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.CorpusDesigns;
import org.quorate.ProofSize;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;

/// Checks [EditLaw] on random designs and on Pacemaker's scheduler tests. The files `target/edit-law-*.txt` have the figures.
class EditLawTest {

    /// A larger CIB takes seconds.
    private static final long LARGEST_CIB = 30_000;

    @TempDir
    private Path folder;

    @Test
    void holdsInRandomDesigns() throws IOException, UnusableFileException {
        inRandomDesigns(0, 8);
    }

    @Test
    @Tag("full")
    void holdsInManyMoreRandomDesigns() throws IOException, UnusableFileException {
        inRandomDesigns(8, ProofSize.CURRENT.of(120));
    }

    private void inRandomDesigns(int firstSeed, int count) throws IOException, UnusableFileException {
        EditLaw law = new EditLaw(folder);
        for (int seed = firstSeed; seed < firstSeed + count; seed++) {
            law.judge("seed " + seed, imported(RandomSharing.cib(seed)), 1);
        }
        assertHolds(law, "random");
        assertThat(law.counts()).containsEntry("designs", count);
        assertThat(law.counts().getOrDefault("renames refused", 0)).isLessThan(count);
        assertThat(law.counts().getOrDefault("deletions refused", 0)).isLessThan(count / 2);
    }

    /// `-Dquorate.corpus.edited=N` takes only N CIBs.
    @Test
    @Tag("corpus")
    void holdsInPacemakersTests() throws IOException, UnusableFileException {
        List<Path> files = CorpusDesigns.schedulerInputs().stream().filter(file -> file.toFile().length() <= LARGEST_CIB).toList();
        EditLaw law = new EditLaw(folder);
        int step = Math.ceilDiv(files.size(), Integer.getInteger("quorate.corpus.edited", Integer.MAX_VALUE));
        for (int i = 0; i < files.size(); i += step) {
            law.judge(files.get(i).getFileName().toString(), imported(Files.readString(files.get(i))), 1);
        }
        assertHolds(law, "corpus");
    }

    private static Design imported(String cib) throws UnusableFileException {
        return Importer.read(List.of(new NamedText("cib.xml", cib)), true).design();
    }

    private static void assertHolds(EditLaw law, String name) throws IOException {
        List<String> report = new ArrayList<>();
        law.counts().forEach((what, count) -> report.add("%6d %s".formatted(count, what)));
        report.addAll(law.violations());
        Files.write(Path.of("target", "edit-law-" + name + ".txt"), report);
        assertThat(law.violations()).isEmpty();
    }
}
