package org.quorate.app.files;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/// Which window has which design open, of all windows that a user has: a small file for each of them in a folder.
public final class OpenFiles {

    private static final String FILE = "file";

    private final Path folder;

    public OpenFiles(Path folder) {
        this.folder = folder;
    }

    /// @param window names the window, in all programs
    void opened(String window, Path file) {
        Properties properties = new Properties();
        Run.current().write(properties);
        properties.setProperty(FILE, real(file).toString());
        try {
            Files.createDirectories(folder);
            try (Writer writer = Files.newBufferedWriter(folder.resolve(window))) {
                properties.store(writer, null);
            }
        } catch (IOException notTold) {
            System.getLogger(OpenFiles.class.getName()).log(System.Logger.Level.WARNING,
                    "Could not notify other windows about " + file + ": " + notTold.getMessage());
        }
    }

    void closed(String window) {
        delete(folder.resolve(window));
    }

    /// Whether another window has the file open too.
    boolean isOpenBeside(String window, Path file) {
        Path wanted = real(file);
        return others(window).stream().anyMatch(other -> isOpen(other, wanted));
    }

    private List<Path> others(String window) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> !file.endsWith(window)).toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    /// What a program left behind that ended without closing its windows is removed.
    private static boolean isOpen(Path note, Path wanted) {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(note)) {
            properties.load(reader);
            if (Run.read(properties).isAlive()) {
                return properties.getProperty(FILE, "").equals(wanted.toString());
            }
        } catch (IOException | IllegalArgumentException beingWritten) {
            return false;
        }
        delete(note);
        return false;
    }

    private static Path real(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException gone) {
            return file.toAbsolutePath().normalize();
        }
    }

    private static void delete(Path note) {
        try {
            Files.deleteIfExists(note);
        } catch (IOException stays) {
            System.getLogger(OpenFiles.class.getName()).log(System.Logger.Level.DEBUG, stays.getMessage());
        }
    }
}
