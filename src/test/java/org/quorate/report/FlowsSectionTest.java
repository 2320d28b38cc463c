package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.cli.Answer;

class FlowsSectionTest {

    @Test
    void fencingFlowsAreFoldedWithTheirSourcesAndDestinations() {
        String report =
                Answer.to("export", "src/test/resources/fixed-designs/stretched-two-site.yaml", "--format", "report").out()
                        .replaceAll("(<[^>]*>\\s*)+", "|");

        assertThat(report).containsOnlyOnce("623/udp").contains("|Fencing|node1 to node4|BMC of node1 to node4|623/udp|management|")
                .containsPattern("node1 to node4.pdu-n11.{0,80}161/udp");
    }
}
