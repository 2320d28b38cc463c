package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.SimulateAnswer;

/// Who survives when nodes fence each other. Held against crm_simulate, which writes the delay of each fencing into its graph, and
/// for guests against lib/pengine/native.c.
class RaceTest {

    @Test
    void afterARandomDelayOneSurvives() {
        assertThat(CheckAnswer.to("delay-random.xml", "n2.conf").rules()).doesNotContain("FEN-28");
        SimulateAnswer answer = SimulateAnswer.to("delay-random.xml", "n2.conf", "--do", "split:node1/node2");
        assertThat(answer.states("warnings", "node1").warnings()).containsExactly("random-race");
    }

    @ParameterizedTest
    @CsvSource({"prio-promoted.xml, node1", "prio-defaults.xml, node1", "prio-guest.xml, node2"})
    void thePromotedInstanceAndTheGuestsCountForTheirNode(String input, String survivor) {
        SimulateAnswer answer = SimulateAnswer.to(input, "n2.conf", "--do", "split:node1/node2");

        assertThat(answer.states("warnings", survivor).warnings()).containsExactly("one-fences-first");
        assertThat(answer.json().path("fenced").findValuesAsString("by")).containsExactly(survivor);
    }
}
