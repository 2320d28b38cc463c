package org.quorate.app.welcome;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.quorate.designfile.AtomicWrite;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.CheckResult;

/// What the welcome page shows of designs without opening them: a picture, and how many errors and warnings they had. Safe for
/// several threads.
public final class Portraits {

    /// What is kept of a design.
    ///
    /// @param time when the file had this content
    record Portrait(long time, long errors, long warnings, Miniature picture) {

        /// Whether the file has not been written since.
        boolean isOf(Path file) {
            return file.toFile().lastModified() == time;
        }
    }

    private final Path folder;

    public Portraits(Path folder) {
        this.folder = folder;
    }

    /// Keeps what is known of the design in a file, unless that has been done.
    public void keep(Path file, Design design, CheckResult result) {
        try {
            long time = Files.getLastModifiedTime(file).toMillis();
            long errors = result.count(Severity.ERROR);
            long warnings = result.count(Severity.WARNING);
            if (find(file).filter(known -> known.time() == time && known.errors() == errors && known.warnings() == warnings).isPresent()) {
                return;
            }
            List<String> lines = new ArrayList<>(List.of(time + " " + errors + " " + warnings));
            lines.addAll(Miniature.of(design).lines());
            Files.createDirectories(folder);
            AtomicWrite.replace(place(file), String.join("\n", lines) + "\n");
        } catch (IOException notKept) {
            System.getLogger(Portraits.class.getName()).log(System.Logger.Level.WARNING,
                    "Could not save a thumbnail of " + file + ": " + notKept.getMessage());
        }
    }

    Optional<Portrait> find(Path file) {
        Path place = place(file);
        if (Files.notExists(place)) {
            return Optional.empty();
        }
        try {
            List<String> lines = Files.readAllLines(place);
            String[] head = lines.isEmpty() ? new String[0] : lines.getFirst().split(" ");
            return head.length == 3 ? Optional.of(new Portrait(Long.parseLong(head[0]), Long.parseLong(head[1]), Long.parseLong(head[2]),
                    Miniature.read(lines.subList(1, lines.size())))) : Optional.empty();
        } catch (IOException | IllegalArgumentException unusable) {
            return Optional.empty();
        }
    }

    /// Forgets a design.
    public void forget(Path file) {
        try {
            Files.deleteIfExists(place(file));
        } catch (IOException stays) {
            System.getLogger(Portraits.class.getName()).log(System.Logger.Level.DEBUG, stays.getMessage());
        }
    }

    private Path place(Path file) {
        return folder
                .resolve(UUID.nameUUIDFromBytes(file.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8)).toString());
    }
}
