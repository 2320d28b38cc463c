package org.quorate;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;

/// Reads the samples, or the CIBs in the folder `-Dquorate.corpus=FOLDER`, as designs by file name.
public final class CorpusDesigns {

    private CorpusDesigns() {
    }

    public static Stream<Map.Entry<String, Design>> samples() throws IOException {
        return Stream.concat(Stream.of(Map.entry("every kind", EveryKind.design())), files(Path.of("samples"), ".yaml").map(file -> {
            try {
                return Map.entry(file.toString(), DesignFile.read(file).design());
            } catch (IOException | UnusableFileException failed) {
                throw new IllegalStateException(file + " cannot be read", failed);
            }
        }));
    }

    /// Omits files that are not CIBs, and CIBs that the import refuses.
    public static Stream<Map.Entry<String, Design>> corpus() throws IOException {
        return cibs(corpusFolder());
    }

    /// Returns the files of the corpus that are inputs of Pacemaker's scheduler tests.
    public static List<Path> schedulerInputs() throws IOException {
        return files(corpusFolder(), ".xml").filter(file -> file.getParent().endsWith("scheduler/xml")).toList();
    }

    private static Path corpusFolder() {
        String folder = System.getProperty("quorate.corpus");
        assumeTrue(folder != null, "no folder of CIBs is given with -Dquorate.corpus");
        return Path.of(folder);
    }

    public static Stream<Map.Entry<String, Design>> cibs(Path folder) throws IOException {
        return files(folder, ".xml").flatMap(CorpusDesigns::imported);
    }

    private static Stream<Map.Entry<String, Design>> imported(Path file) {
        try {
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            return text.contains("<configuration")
                    ? Stream.of(Map.entry(file.toString(), Importer.read(List.of(new NamedText("cib.xml", text)), true).design()))
                    : Stream.empty();
        } catch (UnusableFileException refused) {
            return Stream.empty();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static Stream<Path> files(Path folder, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList().stream();
        }
    }
}
