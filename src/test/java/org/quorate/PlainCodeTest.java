package org.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.InputStream;
import java.io.Serializable;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.jar.JarFile;
import java.util.spi.ToolProvider;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.eclipse.elk.graph.properties.Property;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The launcher runs classes that `PlainCode` and `PlainLambdas` in `packaging` have written anew, and all other tests run those
/// of javac.
class PlainCodeTest {

    @Test
    void recordsSwitchesAndLambdasAnswerAsThoseOfJavac(@TempDir Path folder) throws Exception {
        Path jar = folder.resolve("probe.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Class<?> each : PlainCodeTest.class.getNestMembers()) {
                out.putNextEntry(new ZipEntry(file(each)));
                try (InputStream in = ClassLoader.getSystemResourceAsStream(file(each))) {
                    in.transferTo(out);
                }
            }
        }
        writeAnew(jar);

        try (ZipFile written = new ZipFile(jar.toFile());
                URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
            for (Class<?> each : List.of(All.class, Kinds.class)) {
                byte[] code = written.getInputStream(written.getEntry(file(each))).readAllBytes();
                assertThat(new String(code, StandardCharsets.ISO_8859_1)).contains("plain$0").doesNotContain("typeSwitch");
            }
            Object lambda = loader.loadClass(Lambdas.class.getName()).getMethod("constant").invoke(null);
            assertThat(lambda.getClass().isHidden()).isFalse();
            assertThat(((Supplier<?>) loader.loadClass(Probe.class.getName()).getConstructor().newInstance()).get())
                    .isEqualTo(new Probe().get());
        }
    }

    @Test
    void javaAcceptsEachClassOfTheProgram(@TempDir Path folder) throws Exception {
        Path jar = folder.resolve("quorate.jar");
        assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, "cf", jar.toString(), "-C",
                place(Quorate.class).toString(), "org")).isZero();
        writeAnew(jar);

        List<URL> all = new ArrayList<>(List.of(jar.toUri().toURL()));
        for (String each : System.getProperty("java.class.path").split(File.pathSeparator)) {
            all.add(Path.of(each).toUri().toURL());
        }
        try (ZipFile written = new ZipFile(jar.toFile());
                URLClassLoader loader = new URLClassLoader(all.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            // asking for its methods has a class verified
            assertThat(written.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".class")))
                    .anyMatch(name -> name.contains("$Lambdas"))
                    .allSatisfy(name -> assertThat(loader.loadClass(name.replace(".class", "").replace('/', '.')).getDeclaredMethods())
                            .isNotNull());
        }
    }

    @Test
    void aLibraryThatWasSignedStillLoads(@TempDir Path folder) throws Exception {
        Path jar =
                Files.copy(place(Property.class), folder.resolve("elk.jar"));
        assertThat(Property.class.getSigners()).isNotEmpty();
        writeAnew(jar);

        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
            assertThat(loader.loadClass(Property.class.getName()).getClassLoader()).isSameAs(loader);
        }
        try (JarFile written = new JarFile(jar.toFile())) {
            assertThat(written.getManifest().getEntries()).as("digests").isEmpty();
            assertThat(written.getManifest().getMainAttributes().getValue("Bundle-SymbolicName")).startsWith("org.eclipse.elk");
        }
    }

    private static Path place(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private static void writeAnew(Path jar) throws Exception {
        Process writer =
                new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin/java").toString(), "-XX:TieredStopAtLevel=1", "-cp",
                        System.getProperty("java.class.path"), "packaging/Jars.java", jar.toString()).redirectErrorStream(true).start();
        assertThat(new String(writer.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).isEmpty();
        assertThat(writer.waitFor()).isZero();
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

    /// Lambdas of each kind: what they capture, what they call, and what is converted on the way.
    public interface Lambdas {

        static Supplier<String> constant() {
            return () -> "constant";
        }

        private String hidden() {
            return "hidden";
        }

        default List<Object> answers(long wide, char letter, boolean yes, String text) {
            List<Object> answers = new ArrayList<>();
            Consumer<Object> dropsItsResult = answers::add;
            ToLongFunction<String> widens = String::length;
            ToIntFunction<Character> unboxesAndWidens = Integer::signum;
            ToDoubleFunction<Optional<Integer>> unboxesErased = Optional::orElseThrow;
            Function<String, Object> boxes = String::isEmpty;
            Function<Object, Box> constructs = Box::new;
            IntFunction<int[]> makesArrays = int[]::new;
            Supplier<String> bound = this::hidden;
            Supplier<String> captures = () -> hidden() + wide + letter + yes + text;
            Predicate<String> serializable = (Predicate<String> & Serializable) text::equals;
            dropsItsResult.accept(List.of(widens.applyAsLong(text), unboxesAndWidens.applyAsInt(letter),
                    unboxesErased.applyAsDouble(Optional.of(3)), boxes.apply(text), constructs.apply(text).content(),
                    makesArrays.apply(2).length, bound.get(), captures.get(), serializable instanceof Serializable,
                    constant().equals(constant()), constant().get()));
            return answers;
        }
    }

    /// Each value's kind and hash code, and whether it equals each other one.
    public static final class Probe implements Supplier<List<Object>>, Lambdas {

        @Override
        public List<Object> get() {
            List<Object> answers = new ArrayList<>(List.of(Kinds.of(null), Kinds.of(new int[0]), Kinds.of("text")));
            answers.addAll(answers(1L << 40, 'c', true, "text"));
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
