package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/// The docs name only what there is: pages and headings, subcommands and their options, classes.
class DocsTest {

    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#\\s]*)#?([^)\\s]*)\\)");
    private static final Pattern COMMAND = Pattern.compile("(?m)^ *(?:\\$ )?\\./quorate ([a-z]++)(?![/.])([^#|<\n]*)");
    private static final Pattern OPTION = Pattern.compile("(?<= )--?[a-z][a-z-]*");
    private static final Pattern CLASS = Pattern.compile("`((?:[A-Z][a-z]+){2,})`");
    private static final List<String> ABOUT_CODE =
            List.of("CONTRIBUTING.md", "docs/architecture.md", "docs/extending.md", "docs/testing.md", "docs/proofs.md");

    static List<Path> pages() throws IOException {
        try (Stream<Path> docs = Files.walk(Path.of("docs"))) {
            return Stream.concat(Stream.of("README.md", "CONTRIBUTING.md", "packaging/README.md").map(Path::of),
                    docs.filter(file -> file.toString().endsWith(".md"))).toList();
        }
    }

    @Test
    void theTutorialUsesTheCommandOfAPackage() throws IOException {
        assertThat(Files.readAllLines(Path.of("docs/tutorial.md"))).filteredOn(line -> line.contains("./quorate"))
                .allMatch(line -> line.contains("source checkout"));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void linksLeadSomewhere(Path page) throws IOException {
        assertThat(found(LINK, page)).allSatisfy(link -> {
            Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
            assertThat(target).exists();
            if (!link.group(2).isEmpty()) {
                assertThat(anchors(target)).as(link.group()).contains(link.group(2));
            }
        });
    }

    @ParameterizedTest
    @MethodSource("pages")
    void commandsHaveTheOptionsThatAreShown(Path page) throws IOException {
        Map<String, CommandLine> known = Commands.onStandardStreams().commandLine(Commands.names()).getSubcommands();
        assertThat(found(COMMAND, page)).allSatisfy(command -> {
            assertThat(known).containsKey(command.group(1));
            CommandLine line = known.get(command.group(1));
            assertThat(
                    line.getSubcommands().getOrDefault(command.group(2).strip().split(" ")[0], line).getCommandSpec().optionsMap().keySet())
                    .containsAll(OPTION.matcher(command.group(2)).results().map(MatchResult::group).toList());
        });
    }

    @ParameterizedTest
    @MethodSource("pages")
    void classesAreThere(Path page) throws IOException {
        if (ABOUT_CODE.contains(page.toString())) {
            try (Stream<Path> files = Files.walk(Path.of("src"))) {
                List<String> classes = files.map(file -> file.getFileName().toString()).toList();
                assertThat(found(CLASS, page)).allSatisfy(name -> assertThat(classes).contains(name.group(1) + ".java"));
            }
        }
    }

    private static List<MatchResult> found(Pattern pattern, Path page) throws IOException {
        return pattern.matcher(Files.readString(page)).results().toList();
    }

    /// as GitHub makes them of headings
    private static List<String> anchors(Path page) {
        try (Stream<String> lines = Files.lines(page)) {
            return lines.filter(line -> line.startsWith("#")).map(line -> line.replaceFirst("^#+ ", "").toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\w -]", "").replace(' ', '-')).toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
