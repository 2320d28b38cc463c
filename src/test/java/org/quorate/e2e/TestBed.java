package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;

/// Emulated Debian machines, run by `src/test/machines/bed`. Their consoles, events and commands are logged in `target/machines`.
///
/// `QUORATE_IMAGES` names the folder of the images, which are built if they are absent. With `QUORATE_KEEP_MACHINES`, the machines stay up,
/// and the next run continues with them.
final class TestBed implements AutoCloseable {
    private static final String TOOLS = "src/test/machines/";
    private static final Path IMAGES = Path.of(System.getenv().getOrDefault("QUORATE_IMAGES", "target/machines/images"));
    private static final boolean KEEP = System.getenv("QUORATE_KEEP_MACHINES") != null;
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(40);
    private static final Duration WAIT_LIMIT = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final String namespace;
    private final Path folder;

    /// Something that the test bed saw from outside a machine.
    ///
    /// @param time in seconds since 1970
    /// @param kind `CUT`, `WRITE`, `WATCHDOG`, `RESET`, `POWER-OFF` or `POWER-ON`
    record Event(double time, String machine, String kind) {
    }

    TestBed(String name) {
        namespace = "quorate-" + name;
        folder = Path.of("target/machines", name);
    }

    void boot(List<String> machines) throws IOException {
        List.of("debootstrap", "qemu-system-x86_64", "qemu-img", "ipmi_sim", "socat", "ssh").forEach(RealTool::require);
        buildImages();
        if (!KEEP || !isUp()) {
            control("up", machines.toArray(String[]::new));
        }
    }

    /// Builds the images unless they exist, and returns their folder.
    Path buildImages() throws IOException {
        Files.createDirectories(folder);
        if (!Files.exists(IMAGES.resolve("ready"))) {
            output(execute("", List.of(TOOLS + "build-images", IMAGES.toString())));
        }
        return IMAGES.toAbsolutePath();
    }

    private boolean isUp() {
        return Files.exists(folder.resolve("shared.img"));
    }

    void control(String action, String... machines) {
        output(execute("", Stream.concat(Stream.of(TOOLS + "bed", action), Stream.of(machines)).toList()));
    }

    Outcome run(String machine, String command) {
        return execute("", List.of(TOOLS + "bed", "ssh", machine, command));
    }

    /// Returns the output of commands that must succeed.
    String shell(String machine, String commands) {
        return output(run(machine, "set -e; " + commands));
    }

    void write(String machine, String file, String text) {
        output(execute(text, List.of(TOOLS + "bed", "ssh", machine, "cat > " + file)));
    }

    List<Event> events() {
        try {
            return Files.readAllLines(folder.resolve("events")).stream().map(line -> line.split(" "))
                    .map(words -> new Event(Double.parseDouble(words[0]), words[1], words[2])).toList();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /// Polls at intervals, because each question takes processor time from the machines.
    static <T> T until(String what, Supplier<T> question, Predicate<T> wanted) {
        Instant end = Instant.now().plus(WAIT_LIMIT);
        T answer = question.get();
        while (!wanted.test(answer)) {
            if (Instant.now().isAfter(end)) {
                Assertions.fail("Not seen within %d minutes: %s%n%s".formatted(WAIT_LIMIT.toMinutes(), what, answer));
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            answer = question.get();
        }
        return answer;
    }

    @Override
    public void close() {
        if (!KEEP && isUp()) {
            control("down");
        }
    }

    private static String output(Outcome outcome) {
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        return outcome.output();
    }

    private Outcome execute(String input, List<String> command) {
        try {
            Path in = Files.writeString(Files.createTempFile(folder, "command", ".in"), input);
            Path out = Files.createTempFile(folder, "command", ".out");
            ProcessBuilder builder =
                    new ProcessBuilder(command).redirectInput(in.toFile()).redirectOutput(out.toFile()).redirectErrorStream(true);
            builder.environment()
                    .putAll(Map.of("QUORATE_IMAGES", IMAGES.toString(), "BED_FOLDER", folder.toString(), "BED_NAME", namespace));
            Process process = builder.start();
            if (!process.waitFor(COMMAND_LIMIT)) {
                process.destroyForcibly();
                Assertions.fail("%s did not end within %d minutes; see %s".formatted(command, COMMAND_LIMIT.toMinutes(), out));
            }
            String output = Files.readString(out);
            Files.writeString(folder.resolve("commands.log"), "== %s %s%n%s".formatted(Instant.now(), command, output),
                    StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            Files.delete(in);
            Files.delete(out);
            return new Outcome(process.exitValue(), output, "");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }
}
