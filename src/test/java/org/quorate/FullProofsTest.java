package org.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Checks the table `.ci/proofs` against the tests: a test which `.ci/run` omits still runs somewhere.
class FullProofsTest {

    private static final Path SOURCES = Path.of("src/test/java");
    private static final String TAG = "Tag(\"full\")";
    /// Surefire's notation: a class, or `Class#method+prefix*`.
    private static final Pattern SELECTOR = Pattern.compile("\\b([A-Z]\\w+Test)\\b(?:#([\\w*+]+))?");
    /// Each as `Class#method`.
    private static final List<String> LONG_TESTS = new ArrayList<>();

    @BeforeAll
    static void findLongTests() throws IOException, ClassNotFoundException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file).contains(TAG)) {
                    String name = SOURCES.relativize(file).toString().replace(".java", "").replaceAll("[/\\\\]", ".");
                    LONG_TESTS.addAll(longTestsOf(Class.forName(name, false, FullProofsTest.class.getClassLoader())));
                }
            }
        }
    }

    @Test
    void aPartRunsEachLongTest() throws IOException {
        String scripts = Files.readString(Path.of(".ci/releases")) + Files.readString(Path.of(".ci/deploy"));
        List<String> omitted = new ArrayList<>(LONG_TESTS);
        omitted.removeAll(selectedBy(scripts));
        for (String part : parts()) {
            omitted.removeAll(selectedBy(value(part, "runs")));
        }

        assertThat(omitted).as("tests that .ci/proofs omits").isEmpty();
    }

    @Test
    void eachReducedFormSelectsTestsOfItsPart() throws IOException {
        for (String part : parts()) {
            String reduced = value(part, "reduced");

            assertThat(reduced).as(part).matches("none|\\.ci/.+|1/[1-9]\\d*|(1/[1-9]\\d* )?[A-Z].+");
            assertThat(selectedBy(reduced)).as(part).isSubsetOf(selectedBy(value(part, "runs")));
        }
    }

    @Test
    void eachPartHasAnEstimate() throws IOException {
        assertThat(parts()).isNotEmpty().allMatch(part -> value(part, "minutes").matches("[1-9]\\d*"));
    }

    private static List<String> longTestsOf(Class<?> type) {
        List<String> tests = new ArrayList<>();
        for (Method method : type.getDeclaredMethods()) {
            if (isTest(method) && (hasTag(type) || hasTag(method))) {
                tests.add(type.getSimpleName() + "#" + method.getName());
            }
        }
        assertThat(tests).as("the long tests of %s", type).isNotEmpty();
        return tests;
    }

    private static boolean isTest(Method method) {
        return Stream.of(method.getAnnotations()).map(annotation -> annotation.annotationType().getSimpleName())
                .anyMatch(name -> name.matches("\\w*Test|TestFactory|TestTemplate|Property|Example"));
    }

    /// The text covers the tags of both JUnit and jqwik, single or repeated.
    private static boolean hasTag(AnnotatedElement element) {
        return List.of(element.getAnnotations()).toString().contains(TAG);
    }

    /// Also asserts that each selector in the text selects a test.
    private static List<String> selectedBy(String text) {
        List<String> selected = new ArrayList<>();
        for (MatchResult selector : SELECTOR.matcher(text).results().toList()) {
            String methods = selector.group(2) == null ? "*" : selector.group(2);
            for (String method : methods.split("\\+", -1)) {
                Pattern pattern = Pattern.compile(selector.group(1) + "#" + method.replace("*", ".*"));
                List<String> tests = LONG_TESTS.stream().filter(pattern.asMatchPredicate()).toList();
                assertThat(tests).as("long tests that match %s", pattern).isNotEmpty();
                selected.addAll(tests);
            }
        }
        return selected;
    }

    private static List<String> parts() throws IOException {
        return Stream.of(Files.readString(Path.of(".ci/proofs")).split("\npart ")).skip(1).toList();
    }

    private static String value(String part, String key) {
        Pattern line = Pattern.compile("(?m)^ +" + key + " +(.*)");
        return String.join(" ", line.matcher(part).results().map(found -> found.group(1)).toList());
    }
}
