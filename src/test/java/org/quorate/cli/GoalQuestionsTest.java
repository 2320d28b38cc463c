package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GoalQuestionsTest {

    private static String copy(Path folder) throws IOException {
        return Files.copy(Path.of("src/test/resources/paths/three-weaknesses.yaml"), folder.resolve("shop.yaml")).toString();
    }

    private static List<JsonNode> missed(String design) throws IOException {
        return Answer.to("check", design, "--format", "json").findings("GOAL-01");
    }

    @Test
    void oneAnswerAppliesAllChanges(@TempDir Path folder) throws IOException {
        String design = copy(folder);

        assertThat(Answer.typing("1\n", "fix", design, "GOAL-01", "--ask").err()).contains("1 array, 1 switch")
                .containsOnlyOnce("Your choice");
        assertThat(missed(design)).isEmpty();
    }

    @Test
    void aRiskCanBeAcceptedInstead(@TempDir Path folder) throws IOException {
        String design = copy(folder);

        Answer.typing("a\nNo budget.\n\n", "fix", design, "GOAL-01", "--ask");

        assertThat(Path.of(design)).content().contains("No budget.", "failure: room-a").doesNotContain("mirrors", "failure: rack-a1");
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
    void theSearchContinuesAfterAFirstStep(@TempDir Path folder) throws IOException {
        String design = Files.copy(Path.of("src/test/resources/paths/witness-in-room.yaml"), folder.resolve("rooms.yaml")).toString();
        assertThat(Answer.typing("1\n1\n", "fix", design, "GOAL-01", "--ask").err()).containsOnlyOnce("First step");
        assertThat(missed(design)).isEmpty();
    }
}
