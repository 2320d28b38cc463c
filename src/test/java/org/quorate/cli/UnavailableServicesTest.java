package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// The commands count a service that runs without its clients as down.
class UnavailableServicesTest {

    private static final String DESIGN = Path.of("src/test/resources/paths/client-switch.yaml").toAbsolutePath().toString();

    @Test
    void jsonListsThemBesideTheStoppedResources() {
        JsonNode outcome = SimulateAnswer.to(DESIGN, "--fail", "sw-public").json();
        assertThat(outcome.path("lost")).isEmpty();
        assertThat(outcome.path("unavailable").findValuesAsString("resource")).containsExactly("vip", "app");
        assertThat(outcome.path("unavailable").findValuesAsString("reason")).allMatch(reason -> reason.contains("sw-public"));

        JsonNode sweep = JsonAnswers.parse(JsonAnswers.run("", List.of("sweep"), DESIGN));
        assertThat(sweep.path("failures").findValuesAsString("resource")).containsExactly("shop", "shop");
        assertThat(sweep.path("failures").findValues("lost")).allMatch(JsonNode::isEmpty);
        assertThat(sweep.at("/cutSets/service/shop")).hasToString("[[\"sw-public\"],[\"host:n1/port3\"]]");
    }

    @Test
    @Tag("wording")
    void theTextNamesTheOutageAndItsFix(@TempDir Path folder) throws IOException {
        assertThat(Answer.to("simulate", DESIGN, "--fail", "n1/port3").out()).contains("shop runs, but is unreachable",
                "Add a location rule that keeps vip on nodes that can ping the gateway of public");
        assertThat(Answer.to("simulate", DESIGN, "--fail", "sw-public").out()).doesNotContain("Fix:");
        assertThat(Answer.to("sweep", DESIGN).out()).contains("leave services stopped or unavailable", "shop (running, but unavailable)");
        Answer.to("export", DESIGN, "--format", "report", "-o", folder.resolve("report.html").toString());
        assertThat(folder.resolve("report.html")).content().contains("shop is unreachable");
        String earlier = Files.readString(Path.of(DESIGN)).replace("192.0.2.80", "198.51.100.80");
        assertThat(Answer.typing(earlier, "diff", "-", DESIGN).out()).contains("shop runs, but is unavailable");
    }
}
