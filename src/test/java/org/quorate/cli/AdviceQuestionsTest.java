package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.advice.Advice;
import org.quorate.advice.Advise;
import org.quorate.advice.Plan;
import org.quorate.advice.PlanStep;
import org.quorate.advice.Proposal;
import tools.jackson.databind.JsonNode;

class AdviceQuestionsTest {

    private static String copy(Path folder) throws IOException {
        return Files.copy(Path.of("src/test/resources/paths/three-weaknesses.yaml"), folder.resolve("shop.yaml")).toString();
    }

    private static List<JsonNode> missed(String design) throws IOException {
        return Answer.to("check", design, "--format", "json").findings("GOAL-01");
    }

    @Test
    void oneAnswerAppliesAllChanges(@TempDir Path folder) throws IOException {
        String design = copy(folder);

        assertThat(Answer.typing("1\n", "fix", design, "GOAL-01", "--ask").err()).contains("1 storage array, 1 switch")
                .containsOnlyOnce("Your choice");
        assertThat(missed(design)).isEmpty();
    }

    @Test
    void aRiskCanBeAcceptedInstead(@TempDir Path folder) throws IOException {
        String design = copy(folder);

        Answer.typing("a\nNo budget.\n\n", "fix", design, "GOAL-01", "--ask");

        assertThat(Path.of(design)).content().contains("No budget.", "failure: room-a", "failure: rack-a1").doesNotContain("mirrors");
    }

    @Test
    void withoutAskNoHardwareIsAdded(@TempDir Path folder) throws IOException {
        String design = copy(folder);

        Answer answer = Answer.to("fix", design);

        assertThat(answer.out() + answer.err()).contains("1 of 2 services misses a goal. Use --ask");
        assertThat(Path.of(design)).content().doesNotContain("mirrors", "sw-san-2");
        assertThat(missed(design)).isNotEmpty();
    }

    @Test
    void theQuestionTheSweepAndTheReportShowOnePlan(@TempDir Path folder) throws IOException {
        String design = copy(folder);
        Advice advice = Advise.first(GoalCases.parsed(Files.readString(Path.of(design))));

        List<String> outputs = List.of(Answer.typing("\n", "fix", design, "--ask").err(), Answer.to("sweep", design).out(),
                Answer.to("export", design, "--format", "report").out().replaceAll("<[^>]*>", " "));

        PlanStep step = new Plan(List.of(advice), true).steps().getFirst();
        assertThat(outputs).allSatisfy(text -> assertThat(text.replaceAll("\\s+", " "))
                .contains(step.overview().stream().map(Proposal.Line::value).toList()));
        assertThat(List.of(Answer.typing("\n", "fix", design, "--ask", "--verbose").err(), Answer.to("sweep", design, "--verbose").out()))
                .allSatisfy(text -> assertThat(text.replaceAll("\\s+", " ")).contains(step.lines().stream().map(Proposal.Line::value)
                        .toList()));
        assertThat(outputs.getFirst().strip()).as("missed goals come first").startsWith("GOAL-01 ");
    }

    @Test
    void alikeRacksGetOneLineOneQuestionAndNoUnaskedUnsafeChange(@TempDir Path folder) throws IOException {
        Path original = Files.writeString(folder.resolve("original.yaml"), GoalCases.inCloud(Path.of(
                "src/test/resources/cases/verdicts/pair-rack.yaml")));
        String design = Files.copy(original, folder.resolve("racks.yaml")).toString();

        assertThat(Answer.to("check", design).out()).containsOnlyOnce("DOM-02").contains("2 similar findings for rack2 and rack3");
        assertThat(Answer.typing("\n\n\n", "fix", design, "--ask").err()).containsOnlyOnce("Your choice").contains("(unsafe).");
        assertThat(Answer.to("fix", design, "DOM-02").err()).contains("--ask");
        assertThat(Path.of(design)).hasSameTextualContentAs(original);
        assertThat(Answer.to("export", design, "--format", "report").out()).contains("Ready for acceptance tests")
                .doesNotContain("Required fixes", "Enable watchdog", "warnings (DOM-02)");
    }

    @Test
    void namingTheRuleAppliesSafeAdvice(@TempDir Path folder) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/cases/verdicts/pair-rack.yaml"));
        Path design =
                Files.writeString(folder.resolve("racks.yaml"), text.replaceFirst("(?s)(name: fern1..fern2\n)\\s+place: [^\n]*\n", "$1"));

        assertThat(Answer.to("fix", design.toString(), "DOM-02").err()).contains("DOM-02 Enable watchdog fencing for all cluster nodes (");
        assertThat(Answer.to("check", design.toString(), "--format", "json").findings("DOM-02")).isEmpty();
    }
}
