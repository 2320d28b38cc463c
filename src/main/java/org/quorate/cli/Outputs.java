package org.quorate.cli;

import static org.quorate.cli.DesignFiles.STANDARD;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.OutputFiles;
import org.quorate.finding.UnusableFileException;

/// Writes the results of a command to a file, or to standard output for the name `-`.
record Outputs(Streams streams, OutputFiles files) {

    /// Writes what was made of a design. A script gets the right to be run.
    ///
    /// @throws Refusal if a design is there: an export never replaces one
    void export(String name, String text, boolean executable) throws Refusal, IOException {
        requireNoDesign(name);
        writeText(name, text, executable);
    }

    /// The same for an export that is not text.
    void export(String name, byte[] content) throws Refusal, IOException {
        if (name.equals(STANDARD)) {
            streams.out().write(content);
            streams.out().flush();
        } else {
            requireNoDesign(name);
            files.write(Path.of(name), content).ifPresent(this::warn);
        }
    }

    /// @throws Refusal if a design is there
    static void requireNoDesign(String name) throws Refusal, IOException {
        if (!name.equals(STANDARD) && DesignFile.isDesign(Path.of(name))) {
            throw new Refusal(name + " is a design file and was not overwritten. Choose another name for the export.");
        }
    }

    void writeText(String name, String text, boolean executable) throws IOException {
        if (name.equals(STANDARD)) {
            streams.out().print(text);
            streams.out().flush();
            return;
        }
        Optional<String> kept = executable ? files.writeScript(Path.of(name), text) : files.writeText(Path.of(name), text);
        kept.ifPresent(this::warn);
    }

    /// Writes the new text of a design to the file that it was read from.
    void rewrite(String name, String read, String text) throws IOException {
        if (name.equals(STANDARD)) {
            writeText(name, text, false);
        } else {
            files.expecting(target -> isStill(target, read)).rewrite(Path.of(name), text).ifPresent(this::warn);
        }
    }

    /// Saves an edited design in one of the command's inputs.
    ///
    /// @param read the text that the file must still have
    void save(Path file, Optional<String> read, String text) throws IOException {
        OutputFiles unchanged = files.expecting(target -> read.isEmpty() || isStill(target, read.get()));
        if (!Files.isWritable(file.toAbsolutePath().getParent())) {
            unchanged.saveDesign(file, text).ifPresent(this::warn);
            return;
        }
        // Of two commands at once the second waits here, and sees that the file is another one. A lock on the file itself would end with
        // the first reading of it.
        Path turn = file.resolveSibling("." + file.getFileName() + ".lock");
        try (FileChannel lock = FileChannel.open(turn, StandardOpenOption.CREATE, StandardOpenOption.WRITE); FileLock _ = lock.lock()) {
            unchanged.saveDesign(file, text).ifPresent(this::warn);
        } finally {
            Files.deleteIfExists(turn);
        }
    }

    private static boolean isStill(Path file, String text) {
        try {
            return DesignFile.readText(file).equals(text);
        } catch (IOException | UnusableFileException changed) {
            return false;
        }
    }

    private void warn(String message) {
        streams.err().println("warning: " + Terminal.line(message));
    }
}
