package org.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The launcher runs classes that `packaging/PlainCode.java` has written anew, and all other tests run those of javac.
class PlainCodeTest {

    @Test
    void recordsAndSwitchesAnswerAsThoseOfJavac(@TempDir Path folder) throws Exception {
        Path jar = folder.resolve("probe.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Class<?> each : PlainCodeTest.class.getNestMembers()) {
                out.putNextEntry(new ZipEntry(file(each)));
                try (InputStream in = ClassLoader.getSystemResourceAsStream(file(each))) {
                    in.transferTo(out);
                }
            }
        }
        Process writer =
                new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin/java").toString(), "-XX:TieredStopAtLevel=1", "-cp",
                        System.getProperty("java.class.path"), "packaging/Jars.java", jar.toString()).redirectErrorStream(true).start();
        assertThat(new String(writer.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).isEmpty();
        assertThat(writer.waitFor()).isZero();

        try (ZipFile written = new ZipFile(jar.toFile());
                URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
            for (Class<?> each : List.of(All.class, Kinds.class)) {
                byte[] code = written.getInputStream(written.getEntry(file(each))).readAllBytes();
                assertThat(new String(code, StandardCharsets.ISO_8859_1)).contains("plain$0").doesNotContain("typeSwitch");
            }
            assertThat(((Supplier<?>) loader.loadClass(Probe.class.getName()).getConstructor().newInstance()).get())
                    .isEqualTo(new Probe().get());
        }
    }

    private static String file(Class<?> type) {
        return type.getName().replace('.', '/') + ".class";
    }

    record All(boolean z, byte b, char c, short s, int i, long j, float f, double d, @Nullable String text) {
    }

    record Box(Object content) {
    }

    record None() {
    }

    interface Kinds {

        static String of(@Nullable Object value) {
            return switch (value) {
                case null -> "null";
                case All all when all.z() -> "true";
                case Box(All all) when all.i() > 0 -> "a box of much";
                case Box(None _) -> "a box of none";
                case All _, None _ -> "a record";
                case int[] _ -> "numbers";
                default -> "other";
            };
        }
    }

    /// Each value's kind and hash code, and whether it equals each other one.
    public static final class Probe implements Supplier<List<Object>> {

        @Override
        public List<Object> get() {
            List<Object> answers = new ArrayList<>(List.of(Kinds.of(null), Kinds.of(new int[0]), Kinds.of("text")));
            for (Object one : values()) {
                answers.addAll(List.of(Kinds.of(one), one.hashCode(), Arrays.asList((Object) null).contains(one)));
                values().forEach(other -> answers.add(one.equals(other)));
            }
            return answers;
        }

        private static List<Object> values() {
            List<Object> values = new ArrayList<>(List.of(new None(), new Box(new None())));
            for (int other = 0; other < 12; other++) {
                All all = new All(other == 1, (byte) (other == 2 ? -1 : 0), other == 3 ? 'c' : ' ', (short) (other == 4 ? -1 : 0),
                        other == 5 ? 1 : 0, other == 6 ? 1L << 40 : 0, other == 7 ? Float.NaN : other == 8 ? -0f : 0,
                        other == 9 ? Double.NaN : other == 10 ? -0d : 0, other == 11 ? null : "text");
                values.addAll(List.of(all, new Box(all)));
            }
            return values;
        }
    }
}
