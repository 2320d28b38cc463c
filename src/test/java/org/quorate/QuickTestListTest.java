package org.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks the list of the tests that `mvn test` runs.
class QuickTestListTest {

    private static final Path TESTS = Path.of("src/test/java");

    @Test
    void eachLineSelectsATest() throws IOException {
        for (String line : lines()) {
            assertThat(selectedBy(line)).as(line).isNotEmpty();
        }
    }

    @Test
    void everyTopLevelPackageHasAQuickTest() throws IOException {
        List<String> lines = lines();
        try (Stream<Path> entries = Files.list(Path.of("src/main/java/org/quorate"))) {
            for (Path folder : entries.filter(Files::isDirectory).toList()) {
                String prefix = "org/quorate/" + folder.getFileName() + "/";
                assertThat(lines).as(prefix).anyMatch(line -> line.startsWith(prefix));
            }
        }
    }

    @Test
    void noQuickTestAsksForARealTool() throws IOException {
        for (String line : lines()) {
            for (Path test : selectedBy(line)) {
                assertThat(Files.readString(test).contains(RealTool.class.getSimpleName() + ".require")).as(test.toString()).isFalse();
            }
        }
    }

    private static List<String> lines() throws IOException {
        List<String> all = Files.readAllLines(Path.of("src/test/quick-tests.txt"));
        return all.stream().filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
    }

    private static List<Path> selectedBy(String line) throws IOException {
        int slash = line.lastIndexOf('/');
        List<Path> tests = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(TESTS.resolve(line.substring(0, slash)), line.substring(slash + 1))) {
            found.forEach(tests::add);
        }
        return tests;
    }
}
