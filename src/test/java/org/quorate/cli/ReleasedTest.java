package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.ObjectMapper;

/// Checks the program's answers against those of the latest release. Its `calls.txt` has calls, and below each its [AnswerPromises].
/// Its `keywords.txt` has its [Keywords]. More may be answered now, and nothing less.
class ReleasedTest {

    @ParameterizedTest
    @MethodSource("org.quorate.cli.ReleasedCall#all")
    void aCallIsAnsweredAsItWas(ReleasedCall call, @TempDir Path folder) throws IOException {
        CommandsTest.Outcome answer = call.runIn(folder);

        assertThat(call.promises()).isNotEmpty();
        assertThat(call.promisesOf(answer, folder)).as(answer.err()).containsAll(call.promises());
        if (call.printsJson()) {
            assertThat(Keywords.undeclaredIn(new ObjectMapper().readTree(answer.out()))).as("values that Keywords lacks").isEmpty();
        }
    }

    @Test
    void everyKeywordStillExists() throws IOException {
        Set<String> current = Keywords.lines();
        List<String> released = Files.readAllLines(ReleasedCall.RELEASE.resolve(Keywords.FILE));

        assertThat(released).isNotEmpty().filteredOn(keyword -> !current.contains(keyword)).as("keywords that are gone").isEmpty();
    }
}
