package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// The commands show how guest nodes are fenced.
class FencedGuestsTest {

    private static final String DESIGN = "src/main/resources/lessons/15-fence-a-guest/solution.yaml";

    @Test
    void jsonListsGuestsApartFromOtherNodes() throws IOException {
        JsonNode json = SimulateAnswer.typing(Files.readString(Path.of(DESIGN)), "--do", "crash:vm-shop").json();

        assertThat(json.path("fenced")).isEmpty();
        assertThat(json.path("fencedGuests")).singleElement().hasToString("""
                {"node":"shop","resource":"vm-shop","host":"node1","possible":true,"method":"stop"}""");
    }

    @Test
    void theGuestsOfARackAreOneEntry() {
        String text = Answer.to("simulate", "samples/scale-out-16-64-64.yaml", "--fail", "rack-a").out();

        assertThat(text).containsOnlyOnce("fencing its host").contains("and 15 similar nodes: guest02")
                .containsOnlyOnce("are fenced together");
    }

    @Test
    void theReportHasTheFencingOfAGuest() {
        String report = Answer.to("export", DESIGN, "--format", "report").out().replaceAll("<[^>]*>", "");

        assertThat(report).contains("shop is fenced by stopping vm-shop on node1.", "1 node and 1 guest are fenced.");
    }
}
