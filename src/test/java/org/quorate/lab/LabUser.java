package org.quorate.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Runs Java classes as an ordinary user. Under root that is the user that `.ci/tools.bash` creates, with a copy of the class path.
public final class LabUser {

    private static final String NAME = "quorate-lab";

    public record Answer(int code, String output) {}

    private final Path folder;
    private final List<String> java = new ArrayList<>();

    /// @param folder an empty folder, which becomes the user's working directory
    public LabUser(Path folder) throws IOException {
        this.folder = folder;
        String classPath = System.getProperty("java.class.path");
        List<String> copies = new ArrayList<>();
        for (Path entry : Stream.of(classPath.split(":")).filter(each -> !each.isEmpty()).map(Path::of).filter(Files::exists).toList()) {
            copies.add(folder.resolve(copies.size() + "-" + entry.getFileName()).toString());
            Programs.run("cp", "-r", entry.toAbsolutePath().toString(), copies.getLast()).orThrow("cp");
        }
        if (Computer.local().isRoot()) {
            Programs.run("chown", "-R", NAME, folder.toString()).orThrow("Create the user with: useradd --create-home " + NAME);
            java.addAll(List.of("setpriv", "--reuid", NAME, "--regid", NAME, "--clear-groups"));
        }
        java.addAll(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1", "-cp", String.join(":", copies)));
    }

    /// Returns the name of a copy that the user can read.
    public String copy(String file) throws IOException {
        Path copy = Files.copy(Path.of(file), folder.resolve(Path.of(file).getFileName()));
        return Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-r--r--")).toString();
    }

    public ProcessBuilder java(String main, String... arguments) {
        ProcessBuilder builder = new ProcessBuilder(Stream.of(java, List.of(main), List.of(arguments)).flatMap(List::stream).toList());
        builder.environment().keySet().removeIf(name -> name.startsWith("XDG_") || name.equals("HOME"));
        builder.environment().put("DESKTOP_VARIABLE", "private");
        return builder.directory(folder.toFile());
    }

    Answer quorate(String... arguments) {
        try {
            Programs.Result result = Programs.run(java("org.quorate.Quorate", arguments));
            return new Answer(result.code(), result.output());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// Returns the output of a command that must succeed.
    String output(String... arguments) {
        Answer answer = quorate(arguments);
        assertThat(answer.code()).as(answer.output()).isZero();
        return answer.output();
    }
}
