package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Listings;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.JsonAnswers;
import org.quorate.cli.SimulateAnswer;
import org.quorate.compose.Assumption;
import org.quorate.rules.RuleVerdict;

/// Who can fence whom in clusters as people have them. Held against the sources of Pacemaker and the fence agents.
class FencingTest {

    @Test
    void aControllerThatAnswersForEveryNodeSwitchesOffTheWrongMachine() {
        assertThat(CheckAnswer.to("hostcheck-none-nolist.xml").errors())
                .containsExactly("FEN-13 f1");
        assertThat(SimulateAnswer.to("hostcheck-none-nolist.xml", "--fail", "host:node3").warnings()).containsExactly("fencing-missed");
    }

    @Test
    void kdumpHearsOnlyAKernelThatHasCrashed() {
        assertThat(SimulateAnswer.to("kdump-only.xml", "--do", "split:n1/n2+n3").unfenced())
                .containsExactly("n1 [no-crash]");
    }

    @Test
    void aDeviceThatDoesNothingFencesNobodyWhateverItReports() {
        assertThat(CheckAnswer.to("fence-null.xml", "n2.conf").errors())
                .containsExactly("FEN-53 node:node1",
                        "FEN-53 node:node2");
        assertThat(SimulateAnswer.to("fence-null.xml", "n2.conf", "--do", "split:node1/node2").warnings())
                .contains("pretended");
        assertThat(JsonAnswers.texts(JsonAnswers.to("sweep", "fence-null.xml", "n2.conf").at("/fencing/0/causes")))
                .containsExactly("pretence");
    }

    @Test
    void kdumpWaitsForItsWholeTimeout() {
        SimulateAnswer answer = SimulateAnswer.to("kdump-only.xml", "--fail", "host:n1");

        assertThat(answer.unfenced()).containsExactly("n1 [no-crash]");
        assertThat(answer.seconds("fencing", "begin")).containsExactly(8.53, 68.53);
    }

    @Test
    void theSetOfThatNameComesBeforeOneWithAHigherScore() {
        assertThat(CheckAnswer.to("twosets.xml").errors()).isEmpty();
    }

    @Test
    void theOldWordForAMemberIsAMember() {
        assertThat(SimulateAnswer.to("type-normal.xml", "--fail", "node:alpha").fenced())
                .containsExactly("alpha by beta [f-alpha] gone");
    }

    @Test
    void theDefaultAlgorithmOfAQuorumDeviceIsFfsplit() {
        assertThat(SimulateAnswer.to("ipmi2.xml", "qdev-noalg2.conf", "--fail", "host:node1").partitions())
                .containsExactly("[node2] 2/2 quorate");
        assertThat(CheckAnswer.to("ipmi3.xml", "qdev-noalg3.conf").errors())
                .containsExactly("QUO-10 10.9.0.1");
    }

    @Test
    void aRemoteNodeIsTakenForDeadWhetherOrNotItHasAWatchdog() {
        assertThat(SimulateAnswer.to("watchdog-remote-monitored.quorate", "--fail", "host:r1").fenced()).hasSize(1);
        assertThat(CheckAnswer.to("watchdog-remote.quorate").warnings()).contains("FEN-46 resource:r1");
    }

    @Test
    void aListOfWatchdogsCoversNobodyElse() {
        assertThat(CheckAnswer.to("fence-watchdog-list.quorate").errors())
                .containsExactly("FEN-03 node:node3");
    }

    @ParameterizedTest
    @CsvSource({"watchdog-two-nodes-atb.quorate, FEN-42", "sbd-disk-header.quorate, FEN-44",
            "sbd-disk-header.quorate, FEN-40",
            "cisco-ucs.xml, OPS-07", "hpblade-list.xml, FEN-13"})
    void whatIsRightIsNotFound(String input, String rule) {
        CheckAnswer answer = CheckAnswer.to(input);

        assertThat(answer.rules()).doesNotContain(rule);
        assertThat(answer.rules("unjudged")).doesNotContain(rule);
    }

    @Test
    void theAgentsOwnDelayCounts() {
        RuleVerdict.of("FEN-28", Assumption.TWO_NODE.of("1").apply(Listings.cases("agent-delay.xml"))).findsNothing();
        SimulateAnswer both = SimulateAnswer.to("agent-delay.xml", "--do", "split:" + String.join("/", List.of("alpha", "beta")));

        assertThat(both.warnings()).containsExactly("one-fences-first");
    }

    @Test
    void whetherSeveralNodesAreFencedAtOnceDependsOnWhoBuiltPacemaker() {
        SimulateAnswer two = SimulateAnswer.to("one-uncovered.xml", "n5.conf", "--fail", "host:node1,host:node2");
        SimulateAnswer one = SimulateAnswer.to("one-uncovered.xml", "n5.conf", "--fail", "host:node2");
        SimulateAnswer said = SimulateAnswer.to("one-uncovered.xml", "n5.conf", "--assume", "concurrent-fencing=true", "--fail",
                "host:node1,host:node2");

        assertThat(two.unfenced()).hasSize(2);
        assertThat(two.assumed()).containsOnlyKeys("concurrent-fencing");
        assertThat(two.assumed().get("concurrent-fencing")).startsWith("false");
        assertThat(one.assumed()).isEmpty();
        assertThat(said.assumed()).isEmpty();
        assertThat(said.fenced()).containsExactly("node2 by node3 [f2] gone");
    }
}
