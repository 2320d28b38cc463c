package org.quorate.designfile;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/// What a recovery file belongs to: `ID.properties`, beside the design `ID.yaml`.
///
/// @param original the design file; empty: it was never saved
/// @param about    what else the window has noted
public record RecoveryNote(String id, Optional<Path> original, Properties about) {

    private static final String ENDING = ".properties";
    private static final String ORIGINAL = "original";

    public static Path file(Path folder, String id) {
        return folder.resolve(id + ENDING);
    }

    /// Those in a folder that can be read.
    public static List<RecoveryNote> in(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(ENDING))
                    .flatMap(name -> read(folder, name.substring(0, name.length() - ENDING.length())).stream()).toList();
        } catch (IOException none) {
            return List.of();
        }
    }

    private static Optional<RecoveryNote> read(Path folder, String id) {
        try (Reader reader = Files.newBufferedReader(file(folder, id))) {
            Properties about = new Properties();
            about.load(reader);
            return Optional.of(new RecoveryNote(id, Optional.ofNullable(about.getProperty(ORIGINAL)).map(Path::of), about));
        } catch (IOException | IllegalArgumentException broken) {
            return Optional.empty();
        }
    }

    /// As it stands in its file.
    public String text() throws IOException {
        Properties all = new Properties();
        all.putAll(about);
        original.ifPresent(file -> all.setProperty(ORIGINAL, file.toAbsolutePath().toString()));
        StringWriter text = new StringWriter();
        all.store(text, null);
        return text.toString();
    }
}
