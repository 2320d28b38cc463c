package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Recoveries that need fencing, and the reasons that `simulate` gives.
class RecoveryCasesTest {

    private static final String CASES = "src/test/resources/cases/recovery/";

    private static JsonNode resource(SimulateAnswer answer, String name) {
        return answer.json().path("resources").valueStream().filter(each -> each.path("resource").asString().equals(name)).findFirst()
                .orElseThrow();
    }

    @Test
    void nothingLeavesAStrandedRemoteNodeThatCannotBeFenced() {
        SimulateAnswer answer = SimulateAnswer.to(CASES + "lost-node.xml", "--fail", "node2");

        assertThat(answer.unfenced()).containsExactly("remote1 []");
        assertThat(resource(answer, "app").path("turn").asString()).isEqualTo("blocked");
        assertThat(resource(answer, "app").path("reason").asString()).isEqualTo("may-still-run");
    }

    @Test
    @Tag("wording")
    void whatWasFoundBlockedIsNoFaultOfTheDesign() {
        String text = Answer.to("simulate", CASES + "lost-node.xml", "--now", "--do", "standby:node1").out();

        assertThat(text).contains("Already stopped or blocked").doesNotContain("even without a failure");
    }

    @Test
    void aBundleWithoutAPrimitiveIsDownUntilItsMonitorNotices() {
        SimulateAnswer answer = SimulateAnswer.to(CASES + "one-container.sh", "--do", "crash:wiki");

        assertThat(answer.resources("restarted")).singleElement().asString().contains("wiki-podman-0");
        assertThat(answer.seconds("detection", "typical")).as("half of Pacemaker's 60 s").containsExactly(30.0);
    }

    @Test
    void aMoveNamesTheScoresThatDecide() {
        SimulateAnswer answer = SimulateAnswer.to(CASES + "moves-back.crm", "--fail", "alder", "--then", "return:alder");

        assertThat(resource(answer, "vm-books").path("reason").asString()).isEqualTo("score");
        assertThat(resource(answer, "vm-books").path("why").asString()).contains("books-home", "500", "stickiness", "100");
    }

    @Test
    void anAddressStopsIfItsPromotedInstanceIsBlocked() {
        SimulateAnswer answer = SimulateAnswer.to("src/test/resources/cases/changes/blocked-after-failed-stop.xml", "--do",
                "stop-fails:db");

        assertThat(resource(answer, "vip").path("turn").asString()).isEqualTo("lost");
        assertThat(resource(answer, "vip").path("why").asString()).endsWith("(co)");
    }
}
