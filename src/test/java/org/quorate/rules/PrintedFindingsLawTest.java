package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;
import org.quorate.text.Sentence;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Checks that the text of `check` prints or counts every finding of the JSON, and gives the manual fix of a rule once.
class PrintedFindingsLawTest {

    private static final Pattern HEADING = Pattern.compile("\\S.*?: ((?:error|warning|info) [A-Z]+-\\d+): (.*)");
    private static final Pattern COUNTED = Pattern.compile(" {2}(\\d+) similar findings? for .*");
    private static final ServiceGoal GOAL =
            new ServiceGoal(List.of(), List.of(FailureKind.HOST, FailureKind.POWER), Optional.empty(), Optional.empty(), false);

    @TempDir
    Path folder;

    static LongStream seeds() {
        return LongStream.range(0, 20);
    }

    static List<String> files() throws IOException {
        List<String> files = new ArrayList<>(List.of("samples/review-me", "src/test/resources/cases/drafts/render-farm.yaml"));
        for (String designs : List.of("samples", "src/test/resources/advice")) {
            try (Stream<Path> all = Files.list(Path.of(designs))) {
                all.map(Path::toString).filter(file -> file.endsWith(".yaml")).sorted().forEach(files::add);
            }
        }
        return files;
    }

    @ParameterizedTest
    @MethodSource("files")
    void inSamplesAndFirstDrafts(String file) throws IOException {
        assertLaw(file);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void inADesignWithAFault(long seed) throws IOException {
        assertLaw(saved(Fault.any(seed).design()));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void inAMachineRoomWithGoals(long seed) throws IOException {
        assertLaw(saved(RandomMachineRoom.of(seed).withGoals(List.of(GOAL))));
    }

    private String saved(Design design) throws IOException {
        return Files.writeString(folder.resolve("design.yaml"), DesignText.write(design, Comments.NONE)).toString();
    }

    private static void assertLaw(String file) throws IOException {
        Answer text = Answer.to("check", file);
        Answer json = Answer.to("check", file, "--format", "json");
        assertThat(text.code()).as(text.err()).isEqualTo(json.code()).isLessThan(2);
        List<JsonNode> findings = new ObjectMapper().readTree(json.out()).get("findings").valueStream().toList();

        List<String> covered = new ArrayList<>();
        List<String> manualFixes = new ArrayList<>();
        for (String line : text.out().lines().toList()) {
            Matcher heading = HEADING.matcher(line);
            Matcher counted = COUNTED.matcher(line);
            if (heading.matches()) {
                covered.add(heading.group(1));
                assertThat(findings).as(line).anyMatch(finding -> label(finding).equals(heading.group(1))
                        && heading.group(2).startsWith(Sentence.withoutStop(finding.get("message").asString())));
            } else if (counted.matches()) {
                covered.addAll(Collections.nCopies(Integer.parseInt(counted.group(1)), covered.getLast()));
            } else if (line.startsWith("  Manual fix: ")) {
                manualFixes.add(covered.getLast() + line);
            }
        }
        assertThat(covered).as(text.out())
                .containsExactlyInAnyOrderElementsOf(findings.stream().map(PrintedFindingsLawTest::label).toList());
        assertThat(manualFixes).as(text.out()).doesNotHaveDuplicates();
    }

    private static String label(JsonNode finding) {
        return finding.get("severity").asString() + " " + finding.get("rule").asString();
    }
}
