package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.cli.output.Display;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class SweepHeadroomTest {

    private static final String SAMPLE = "src/test/resources/fixed-designs/three-node-remotes-guests.yaml";

    private static JsonNode headroom(String... arguments) throws IOException {
        String[] all = Stream.concat(Stream.of("sweep", "--format", "json"), Stream.of(arguments)).toArray(String[]::new);
        return new ObjectMapper().readTree(Answer.shown(Display.PLAIN, "", all).out()).get("headroom");
    }

    @Test
    void eachSituationHasItsRoom() throws IOException {
        JsonNode headroom = headroom(SAMPLE);
        assertThat(headroom.findValuesAsString("loss")).containsExactly("none", "node", "rack", "site");
        assertThat(headroom.findValuesAsString("room")).containsExactly("20", "12", "12", "0");
        assertThat(headroom.get("enforced").asBoolean()).isFalse();
    }

    @Test
    void aDesignWithoutGuestsNeedsASize() throws IOException {
        assertThat(headroom("src/test/resources/fixed-designs/two-node-qdevice.yaml").isNull()).isTrue();
        assertThat(headroom("src/test/resources/fixed-designs/two-node-qdevice.yaml", "--guest-memory", "32G").findValuesAsString("room"))
                .startsWith("4", "2");
    }

    @Test
    void anInvalidSizeIsRefused() {
        assertThat(Answer.shown(Display.PLAIN, "", "sweep", SAMPLE, "--guest-memory", "0").code()).isEqualTo(2);
    }
}
