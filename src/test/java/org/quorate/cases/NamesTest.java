package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.cli.JsonAnswers;
import org.quorate.cli.SimulateAnswer;

/// What is meant by a name that a machine shares with the node on it.
class NamesTest {

    @Test
    void aMachineFailsWithTheNodeOnIt() {
        assertThat(SimulateAnswer.to("ipmi2.xml", "--fail", "node1").dead())
                .containsExactly("node:node1 < host:node1");
        assertThat(JsonAnswers.texts(SimulateAnswer.to("remote-no-monitor.xml", "--fail", "r1").json().path("failed")))
                .containsExactly("host:r1");
    }

    @Test
    void theKindBeforeTheNameMeansTheClusterSoftwareAlone() {
        assertThat(SimulateAnswer.to("ipmi2.xml", "--fail", "node:node1").dead()).isEmpty();
    }

    @Test
    void aHostWithoutPowerNamesItsLastSupply() {
        assertThat(SimulateAnswer
                .to("src/test/resources/fixed-designs/three-node-remotes-guests.yaml", "--fail", "pdu-b1", "--then", "pdu-b2").dead())
                .contains("host:node2 < host:node2/psu2", "host:node2/bmc < host:node2/psu2");
        assertThat(SimulateAnswer
                .to("src/test/resources/fixed-designs/three-node-remotes-guests.yaml", "--fail", "pdu-b2", "--then", "pdu-b1").dead())
                .contains("host:node2 < host:node2/psu1", "host:node2/bmc < host:node2/psu1");
    }
}
