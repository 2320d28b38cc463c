package org.quorate.app.files.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ProofSize;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;

/// The program is killed during editing, and loses nothing that was saved. Prints the age of the oldest unsaved edit that was lost.
class KilledTest {

    @Test
    void twice(@TempDir Path home) throws Exception {
        kill(2, home, "three-node-remotes-guests.yaml");
    }

    @Test
    @Tag("full")
    void aHundredAndFiftyTimes(@TempDir Path home) throws Exception {
        kill(ProofSize.CURRENT.of(150), home, "three-node-remotes-guests.yaml");
    }

    @Test
    @Tag("full")
    void fiftyTimesWithTheReferenceDeployment(@TempDir Path home) throws Exception {
        kill(ProofSize.CURRENT.of(50), home, "scale-out-16-64-64.yaml");
    }

    private static void kill(int times, Path home, String sample) throws Exception {
        Random random = new Random(times);
        Path file = Files.copy(Path.of("samples", sample), home.resolve(sample));
        int reached = 0;
        long longestLoss = 0;
        for (int i = 0; i < times; i++) {
            Life life = new Life(home, file);
            life.end(random.nextInt(2500));
            assertThat(life.edits.firstKey()).as("the first edit of life %s goes on where the one before ended", i).isEqualTo(reached + 1);
            reached = afterwards(home, file);
            assertThat(CountingUser.count(DesignFile.read(file).design())).as("in the file").isGreaterThanOrEqualTo(life.saved);
            assertThat(reached).as("restored in life %s", i).isBetween(Math.max(life.saved, life.edits.firstKey() - 1),
                    life.edits.lastKey());
            longestLoss = Math.max(longestLoss, life.lostMillis(reached));
        }
        System.out.printf("%s: %d kills lost at most %d ms of edits%n", sample, times, longestLoss);
    }

    /// What the next start has after restoring.
    private static int afterwards(Path home, Path file) throws IOException, UnusableFileException {
        Optional<Leftover> left = new RecoveryFolder(home.resolve("quorate/recovery")).leftovers().stream()
                .filter(leftover -> leftover.original().filter(file::equals).isPresent()).findFirst();
        return CountingUser.count(left.isPresent() ? left.get().design() : DesignFile.read(file).design());
    }

    /// One run of the program, from its start until it is killed.
    private static final class Life {

        /// The time at which each edit was reported.
        private final NavigableMap<Integer, Long> edits = new ConcurrentSkipListMap<>();
        private final CountDownLatch begun = new CountDownLatch(1);
        private final Path errors;
        private final Process process;
        private final Thread reader;
        private volatile int saved;
        private long killed;

        /// @param home for what the program keeps
        Life(Path home, Path file) throws IOException {
            errors = home.resolve("errors");
            ProcessBuilder builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin/java").toString(),
                    "@packaging/window.options", "-Xmx500m", "-Dglass.platform=Headless", "-Dprism.order=sw", "-cp",
                    System.getProperty("java.class.path"), CountingUser.class.getName(), file.toString());
            builder.environment().putAll(Map.of("XDG_CONFIG_HOME", home.toString(), "XDG_STATE_HOME", home.toString()));
            process = builder.redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile())).start();
            reader = Thread.ofPlatform().start(this::read);
        }

        private void read() {
            try (BufferedReader lines = process.inputReader()) {
                lines.lines().forEach(line -> {
                    int number = Integer.parseInt(line.replaceAll("\\D", ""));
                    if (line.startsWith("edited")) {
                        edits.put(number, System.nanoTime());
                        begun.countDown();
                    } else if (line.startsWith("saved")) {
                        saved = number;
                    }
                });
            } catch (IOException ended) {
                // by its death
            }
        }

        void end(int millis) throws InterruptedException, IOException {
            assertThat(begun.await(2, TimeUnit.MINUTES)).as("edits begin; %s", Files.readString(errors)).isTrue();
            assertThat(process.waitFor(millis, TimeUnit.MILLISECONDS)).as("it ends only when killed").isFalse();
            killed = System.nanoTime();
            // the process itself would also close what is still to be read
            process.toHandle().destroyForcibly();
            process.waitFor();
            reader.join();
        }

        /// Returns how long before the kill the first lost edit was made, or 0 if none was lost.
        long lostMillis(int restored) {
            Map.Entry<Integer, Long> firstLost = edits.higherEntry(restored);
            return firstLost == null ? 0 : TimeUnit.NANOSECONDS.toMillis(killed - firstLost.getValue());
        }
    }
}
