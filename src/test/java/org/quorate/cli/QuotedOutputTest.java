package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks every output that the README and the manual quote. docs/testing.md describes the `console` blocks.
///
/// `-Dpage=check` runs only the pages whose path contains a match of that regular expression.
class QuotedOutputTest {

    static final String FOLDER = "manual-reader";

    /// None of these means plain output.
    private static final List<String> LANGUAGES = List.of("console", "sh", "yaml", "csv", "xml", "ini", "java", "markdown", "diagram");
    /// Four spaces after a paragraph start a block without a fence.
    private static final Pattern INDENTED_BLOCK = Pattern.compile("(?m)^(?![-*] |\\d+\\. )\\S.*\n\n {4}.*");

    static List<Path> pages() throws IOException {
        Pattern wanted = Pattern.compile(System.getProperty("page", ""));
        return DocsTest.pages().stream()
                .filter(page -> page.startsWith("docs") || page.startsWith("README.md"))
                .filter(page -> wanted.matcher(page.toString()).find())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void outputIsQuotedOnlyBelowItsCommand(Path page) throws IOException {
        for (CodeBlock block : CodeBlock.of(page)) {
            String place = page + ":" + block.line();
            assertThat(block.language()).as(place).isIn(LANGUAGES);
            if (block.isConsole()) {
                assertThat(block.lines().getFirst()).as(place).startsWith("$ ");
            } else {
                assertThat(block.lines()).as(place).noneMatch(line -> line.startsWith("$ "));
            }
        }
        String prose = Files.readString(page).replaceAll("(?s)```.*?```", "block");
        assertThat(INDENTED_BLOCK.matcher(prose).results().map(found -> found.group())).as("%s: blocks without a fence", page).isEmpty();
    }

    @Test
    void eachCommandPrintsWhatItsPageQuotes(@TempDir Path home) throws IOException, InterruptedException {
        String classes = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xms512m", "-Djava.awt.headless=true", "-Dstdout.encoding=UTF-8",
                "-Duser.home=" + home, "-cp", classes, ManualReader.class.getName(), Path.of("samples").toAbsolutePath().toString()));
        pages().forEach(page -> command.add(page.toAbsolutePath().toString()));
        Path differences = home.resolve("differences");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(Files.createDirectory(home.resolve(FOLDER)).toFile())
                .redirectErrorStream(true)
                .redirectOutput(differences.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("XDG_") || name.equals("JAVA_TOOL_OPTIONS"));

        Process reader = builder.start();
        try {
            assertThat(reader.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            reader.destroyForcibly();
        }

        assertThat(Files.readString(differences)).isEmpty();
        assertThat(reader.exitValue()).isZero();
    }

    @Test
    void onlyThreeDotsOmitLines() {
        assertThat(ManualReader.matches(List.of("a", "...", "d"), "a\nb\nc\nd\n")).isTrue();
        assertThat(ManualReader.matches(List.of("a", "d"), "a\nb\nd\n")).isFalse();
        assertThat(ManualReader.matches(List.of("a"), "a\nb\n")).isFalse();
        assertThat(ManualReader.matches(List.of("...", "b", "...", "a"), "a\nb\n")).isFalse();
    }
}
