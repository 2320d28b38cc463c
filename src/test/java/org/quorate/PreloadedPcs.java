package org.quorate;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Loads the installed pcs once for all commands on files in this JVM; see `preloaded.py`.
public final class PreloadedPcs {

    /// The server ends with this JVM, which holds its standard input.
    private static final Optional<Process> SERVER = RealTool.find("pcs").map(PreloadedPcs::start);
    private static final Optional<String> FOLDER = SERVER.map(PreloadedPcs::readFolder);

    private PreloadedPcs() {
    }

    /// Returns a `PATH` that has the preloaded pcs first, if pcs is installed.
    public static String searchPath() {
        return FOLDER.map(folder -> folder + ":").orElse("") + System.getenv("PATH") + ":/usr/sbin:/sbin";
    }

    private static Process start(Path installed) {
        try {
            String interpreter = Files.readAllLines(installed).getFirst().substring("#!".length()).strip();
            List<String> command = new ArrayList<>(List.of(interpreter.split(" +")));
            command.addAll(List.of("-Xutf8", "src/test/resources/export/pcs/preloaded.py", installed.toString()));
            return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static String readFolder(Process server) {
        try {
            return Objects.requireNonNull(server.inputReader(StandardCharsets.UTF_8).readLine(), "pcs could not be loaded");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
