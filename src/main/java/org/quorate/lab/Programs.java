package org.quorate.lab;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.text.DataFile;

/// Finds and runs the system's programs, independently of the user's environment.
final class Programs {

    private static final List<String> FOLDERS = List.of("/usr/sbin", "/usr/bin");

    /// @param output standard output and standard error
    record Result(int code, String output) {

        boolean succeeded() {
            return code == 0;
        }

        String orThrow(String failure) throws IOException {
            if (!succeeded()) {
                throw new IOException(failure + ": " + output.strip().replace('\n', ' '));
            }
            return output;
        }
    }

    private Programs() {
    }

    static Optional<Path> find(String name) {
        return FOLDERS.stream().map(folder -> Path.of(folder, name)).filter(Files::isExecutable).findFirst();
    }

    /// Prepares a command at low priority.
    static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of("/usr/bin/nice", "-n", "10"), command.stream()).toList());
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", String.join(":", FOLDERS), "LANG", "C.UTF-8", "HOME", "/root"));
        return builder.directory(new File("/"));
    }

    static Result run(String... command) throws IOException {
        return run(builder(List.of(command)));
    }

    static Result run(ProcessBuilder builder) throws IOException {
        Process process = builder.redirectErrorStream(true).start();
        process.getOutputStream().close();
        try (InputStream output = process.getInputStream()) {
            String text = new String(output.readAllBytes(), StandardCharsets.UTF_8);
            return new Result(process.onExit().join().exitValue(), text);
        }
    }

    /// Returns the text of a bundled shell script.
    static String script(String name) {
        return DataFile.text(Programs.class, "/lab/" + name);
    }
}
