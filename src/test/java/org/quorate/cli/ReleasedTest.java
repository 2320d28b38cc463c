package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.ObjectMapper;

/// Checks the program's answers against those of each release. A release's `calls.txt` has calls, and below each its
/// [AnswerPromises]. Its `keywords.txt` has its [Keywords]. More may be answered now, and nothing less.
class ReleasedTest {

    private static List<Path> releases() throws IOException {
        try (Stream<Path> folders = Files.list(ReleasedCall.RELEASES)) {
            return folders.sorted().toList();
        }
    }

    static List<ReleasedCall> calls() throws IOException {
        List<ReleasedCall> calls = new ArrayList<>();
        for (Path release : releases()) {
            calls.addAll(ReleasedCall.of(release));
        }
        return calls;
    }

    @ParameterizedTest
    @MethodSource("calls")
    void aCallIsAnsweredAsItWas(ReleasedCall call, @TempDir Path folder) throws IOException {
        CommandsTest.Outcome answer = call.runIn(folder);

        assertThat(call.promises()).isNotEmpty();
        assertThat(call.promisesOf(answer, folder)).as(answer.err()).containsAll(call.promises());
        if (call.printsJson()) {
            assertThat(Keywords.undeclaredIn(new ObjectMapper().readTree(answer.out()))).as("values that Keywords lacks").isEmpty();
        }
    }

    static List<Path> keywordFiles() throws IOException {
        return releases().stream().map(release -> release.resolve(Keywords.FILE)).filter(Files::exists).toList();
    }

    @ParameterizedTest
    @MethodSource("keywordFiles")
    void everyKeywordStillExists(Path file) throws IOException {
        Set<String> current = Keywords.lines();
        List<String> released = Files.readAllLines(file);

        assertThat(released).isNotEmpty().filteredOn(keyword -> !current.contains(keyword)).as("keywords that are gone").isEmpty();
    }
}
