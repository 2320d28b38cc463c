package org.quorate.lab;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The user, PID, mount and network namespaces that contain a lab. They end when this process does; see the script `supervisor`.
final class Namespaces implements AutoCloseable {

    private final Process process;
    private final ProcessHandle supervisor;

    Namespaces() throws IOException {
        process = unshare("bash", "-c", Programs.script("supervisor"), "quorate-lab").redirectErrorStream(true).start();
        String first = requests().readLine();
        Optional<ProcessHandle> child = process.children().findFirst();
        if (!"ready".equals(first) || child.isEmpty()) {
            process.destroyForcibly();
            throw new IOException("The lab's namespaces could not be created: " + first);
        }
        supervisor = child.get();
    }

    static ProcessBuilder unshare(String... command) {
        return Programs.builder(Stream.concat(Stream.of("unshare", "--user", "--map-root-user", "--net", "--mount", "--ipc", "--uts",
                "--pid", "--fork", "--mount-proc", "--kill-child"), Stream.of(command)).toList());
    }

    /// Returns the lab's own file system, which is in memory.
    Path files() {
        return Path.of("/proc/" + supervisor.pid() + "/root/tmp");
    }

    BufferedReader requests() {
        return process.inputReader(StandardCharsets.UTF_8);
    }

    void reply(Request request, Reply reply) throws IOException {
        String line = switch (reply) {
            case Reply.Wait(long millis) -> "wait " + millis / 1000.0;
            case Reply.Exit(int code, String output) -> "exit " + code + " " + output;
        };
        process.outputWriter(StandardCharsets.UTF_8).append(request.boot() + "/" + request.process() + " " + line + "\n").flush();
    }

    /// Returns the command line that runs the script `control`.
    List<String> command(Stream<?> arguments) throws IOException {
        if (!process.isAlive()) {
            throw new IOException("The lab has ended.");
        }
        return Stream.concat(Stream.of("nsenter", "--target", supervisor.pid(), "--user", "--preserve-credentials", "--net", "--mount",
                "--ipc", "--uts", "--pid", "sh", "/tmp/control"), arguments).map(Object::toString).toList();
    }

    Programs.Result control(Stream<?> arguments) throws IOException {
        return Programs.run(Programs.builder(command(arguments)));
    }

    /// Runs a command in a machine, with a time limit.
    Programs.Result run(int boot, String... command) throws IOException {
        return control(Stream.concat(Stream.of("enter", boot, "timeout", "-k", "1", "30"), Stream.of(command)));
    }

    @Override
    public void close() {
        supervisor.destroyForcibly();
        process.onExit().join();
    }
}
