package org.quorate.app.files.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.quorate.app.files.FileState;
import org.quorate.app.files.Run;
import org.quorate.designfile.AtomicWrite;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.RecoveryNote;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// The folder of side files: for each design with unsaved edits the design itself (`ID.yaml`, readable by anything that
/// reads designs) and what it belongs to ([RecoveryNote]). Safe for one writer an id.
public final class RecoveryFolder {

    private static final String DESIGN = ".yaml";

    private final Path folder;

    public RecoveryFolder(Path folder) {
        this.folder = folder;
    }

    /// Writes what would be lost, in one step for each of the two files.
    ///
    /// @param read the text of the original when it was read
    /// @param saved see [Leftover#saved]
    void write(String id, Optional<Path> original, Optional<FileState> base, Instant now, List<String> changes, Design design,
               String read, String saved) throws IOException {
        if (Files.notExists(folder)) {
            Files.createDirectories(folder);
            keepPrivate(folder);
        }
        Properties about = new Properties();
        Run.current().write(about);
        base.ifPresent(state -> state.write(about));
        about.setProperty("text", read);
        about.setProperty("saved", saved);
        about.setProperty("written", now.toString());
        for (int i = 0; i < changes.size(); i++) {
            about.setProperty("change." + i, changes.get(i));
        }
        AtomicWrite.replace(RecoveryNote.file(folder, id), new RecoveryNote(id, original, about).text());
        AtomicWrite.replace(folder.resolve(id + DESIGN), DesignText.print(design, Comments.NONE));
    }

    void delete(String id) throws IOException {
        Files.deleteIfExists(folder.resolve(id + DESIGN));
        Files.deleteIfExists(RecoveryNote.file(folder, id));
    }

    /// Removes what nobody wants any more.
    void forget(Leftover leftover) {
        forget(leftover.id());
    }

    void forget(String id) {
        try {
            delete(id);
        } catch (IOException stays) {
            System.getLogger(RecoveryFolder.class.getName()).log(System.Logger.Level.WARNING, "Could not delete a recovery file: " + stays.getMessage());
        }
    }

    /// What programs left behind that run no more, the latest first. What cannot be read is passed over and stays.
    public List<Leftover> leftovers() {
        return all(false);
    }

    /// A design that a program left behind, and that does not open.
    record Unreadable(String id, Path file, Optional<Path> original, String why) {
    }

    List<Unreadable> unreadable() {
        return RecoveryNote.in(folder).stream().flatMap(note -> unreadable(note).stream()).toList();
    }

    private Optional<Unreadable> unreadable(RecoveryNote note) {
        Path file = folder.resolve(note.id() + DESIGN);
        try {
            if (!Run.read(note.about()).isAlive()) {
                DesignFile.read(file);
            }
            return Optional.empty();
        } catch (UnusableFileException broken) {
            return Optional.of(new Unreadable(note.id(), file, note.original(), broken.problems().getFirst().message()));
        } catch (IOException | NumberFormatException neverWritten) {
            return Optional.empty();
        }
    }

    /// What another window has not saved yet of a file, the latest first.
    ///
    /// @param own names the side file of the window that asks
    public List<Leftover> unsavedBeside(Path file, String own) {
        return all(true).stream().filter(other -> !other.id().equals(own) && other.original().equals(Optional.of(file.toAbsolutePath()))).toList();
    }

    /// @param running whether the program still runs that has written them
    private List<Leftover> all(boolean running) {
        return RecoveryNote.in(folder).stream().flatMap(note -> read(note, running).stream())
                .sorted(java.util.Comparator.comparing(Leftover::written).reversed()).toList();
    }

    private Optional<Leftover> read(RecoveryNote note, boolean running) {
        Properties about = note.about();
        try {
            if (Run.read(about).isAlive() != running) {
                return Optional.empty();
            }
            List<String> changes = new ArrayList<>();
            for (int i = 0; about.containsKey("change." + i); i++) {
                changes.add(about.getProperty("change." + i));
            }
            return Optional.of(new Leftover(note.id(), note.original(), FileState.read(about),
                    Instant.parse(about.getProperty("written", "")), changes, DesignFile.read(folder.resolve(note.id() + DESIGN)).design(),
                    about.getProperty("text", ""), about.getProperty("saved", "")));
        } catch (IOException | UnusableFileException | IllegalArgumentException | DateTimeException broken) {
            return Optional.empty();
        }
    }

    /// A design may hold passwords that an import was told to keep: nobody else reads it here.
    private static void keepPrivate(Path folder) throws IOException {
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        }
    }
}
