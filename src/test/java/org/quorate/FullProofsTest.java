package org.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the table `.ci/proofs` against the tree: a test which `.ci/run` omits still runs somewhere, and the guarded paths exist.
class FullProofsTest {

    private static final Pattern TEST_CLASS = Pattern.compile("\\b[A-Z]\\w+Test\\b");

    @TempDir
    private Path folder;

    @Test
    void thePartsNameExactlyTheClassesWithLongProofs() throws IOException {
        Set<String> tagged = new HashSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file).contains("Tag(\"full\")")) {
                    tagged.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }
        List<String> runs = Files.readAllLines(Path.of(".ci/proofs")).stream().filter(line -> line.strip().startsWith("runs ")).toList();
        String parts = String.join("\n", runs) + Files.readString(Path.of(".ci/releases")) + Files.readString(Path.of(".ci/deploy"));

        assertThat(TEST_CLASS.matcher(parts).results().map(MatchResult::group)).hasSameElementsAs(tagged);
    }

    @Test
    void eachGuardedPathMatchesAFile() {
        RealTool.require("git");

        RealTool.Outcome outcome = withTable("set -f; git ls-files --cached --others --exclude-standard --error-unmatch -- ${guarded[@]}");

        assertThat(outcome.exit()).as("Correct these paths in .ci/proofs: %s", outcome.error()).isZero();
    }

    @Test
    void eachResultBelongsToAPart() throws IOException {
        List<String> parts = withTable("printf '%s\\n' \"${parts[@]}\"").output().lines().toList();

        assertThat(Files.readAllLines(Path.of(".ci/full-results")).stream().skip(1).map(line -> line.split("[ /]")[0])).isSubsetOf(parts);
    }

    private RealTool.Outcome withTable(String commands) {
        return RealTool.require("bash").run(folder, "-ec", "cd \"$0\"; . .ci/proofs.bash; " + commands,
                Path.of("").toAbsolutePath().toString());
    }
}
