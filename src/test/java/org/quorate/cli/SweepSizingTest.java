package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.quorate.cli.output.Display;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class SweepSizingTest {

    private static final String SAMPLE = "src/test/resources/fixed-designs/three-node-remotes-guests.yaml";

    private static String run(String... arguments) {
        return Answer.shown(Display.PLAIN, "", arguments).out();
    }

    private static JsonNode sizing(String input) throws IOException {
        return new ObjectMapper().readTree(run("sweep", "--format", "json", input)).get("sizing");
    }

    @Test
    void textJsonAndReportAgree() throws IOException {
        JsonNode sizing = sizing(SAMPLE);
        String probes = sizing.at("/probes/total").asInt() + " probes";

        assertThat(sizing.get("votes").asInt()).isEqualTo(3);
        assertThat(sizing.findValues("holds").stream().mapToInt(JsonNode::size).sum()).isEqualTo(6);
        assertThat(run("sweep", SAMPLE, "--verbose")).contains(probes);
        assertThat(run("export", SAMPLE, "--format", "report")).contains(probes);
    }

    @Test
    void unknownFiguresAreNull() throws IOException {
        assertThat(sizing("samples/review-me/cib.xml").get("votes").isNull()).isTrue();
        assertThat(sizing("samples/review-me/corosync.conf").get("probes").isNull()).isTrue();
    }
}
