package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.Listings;
import org.quorate.Stated;
import org.quorate.cli.Answer;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.JsonAnswers;
import org.quorate.cli.SimulateAnswer;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import tools.jackson.databind.JsonNode;

/// A CIB alone, a corosync.conf alone: what the other file would say is neither true nor false.
class MissingFilesTest {

    @Test
    void aCorosyncConfAloneSaysNothingOfFencing() {
        CheckAnswer answer = CheckAnswer.to("n2.conf");

        assertThat(answer.code()).isZero();
        assertThat(answer.rules()).doesNotContain("FEN-02");
        assertThat(answer.rules("unjudged")).contains("FEN-02");
    }

    @Test
    void aCibAloneSaysNothingOfCorosync() {
        CheckAnswer alone = CheckAnswer.to("ipmi2.xml");

        assertThat(alone.rules()).doesNotContain("NOD-10", "QUO-06", "FEN-28");
        assertThat(alone.rules("unjudged")).contains("NOD-10", "QUO-06", "FEN-28");
        assertThat(CheckAnswer.to("ipmi2.xml", "n2.conf").rules()).contains("FEN-28");
        assertThat(new Checker(RuleCatalogue.standard()).check(Listings.cases("ipmi2.xml", "n2.conf")).unjudged())
                .noneMatch(CheckResult.Unjudged::ofFile);
    }

    @Test
    void aPredictionNamesWhatItAssumes() {
        assertThat(SimulateAnswer.to("ipmi2.xml", "--fail", "host:node1").assumed()).containsOnlyKeys("two_node", "token")
                .containsEntry("token", "3000 ms").hasEntrySatisfying("two_node", taken -> assertThat(taken).startsWith("1"));
        assertThat(SimulateAnswer.to("ipmi2.xml", "n2.conf", "--fail", "host:node1").assumed()).isEmpty();
    }

    @Test
    void aCorosyncConfNamesNoFenceDeviceAndSoNobodyKnowsWhetherNodesCanBeFenced() {
        SimulateAnswer lost = SimulateAnswer.to("n3.conf", "--fail", "node1");
        JsonNode sweep = JsonAnswers.to("sweep", "n3.conf");

        assertThat(lost.fenced()).containsExactly("node1 by node2 [] gone");
        assertThat(lost.assumed()).hasSize(1);
        assertThat(JsonAnswers.texts(sweep.at("/fencing/0/causes"))).containsExactly("devices-unknown");
        assertThat(sweep.path("failures")).hasSize(3).allMatch(failure -> failure.path("quorate").asBoolean()
                && failure.required("unfenceable").isEmpty() && failure.required("lost").isEmpty());
    }

    @Test
    void whatIsToldIsNoLongerAssumed() {
        SimulateAnswer answer = SimulateAnswer.to("ipmi2.xml", "--assume", "two_node=0", "--assume", "token=10000", "--fail", "host:node1");

        assertThat(answer.assumed()).isEmpty();
        assertThat(answer.partitions()).containsExactly("[node2] 1/2");
        assertThat(answer.seconds("detection", "typical")).as("token and consensus").containsExactly(10.0 + 12.0);
    }

    @Test
    void whatCannotBeAssumedIsRefusedWithAReason() {
        Answer option = Answer.to("check", "ipmi2.xml", "--assume", "two_nodes=1");
        Answer value = Answer.to("check", "ipmi2.xml", "--assume", "two_node=perhaps");

        assertThat(List.of(option, value)).extracting(Answer::code, Answer::out).containsOnly(tuple(2, ""));
        Stated.assertIn(option.err(), "two_nodes=1", "--assume", "help");
        Stated.assertIn(value.err(), "two_node", "1", "0", "perhaps");
        assertThat(Answer.to("check", "--assume", "help").out()).contains("SBD_DEVICE", "concurrent-fencing");
    }

    @Test
    @Tag("wording")
    void aMulticastFileAloneNamesNoNodeToPredictFor() {
        assertThat(Answer.typing("""
                totem {
                  version: 2
                  interface {
                    bindnetaddr: 192.0.2.0
                    mcastaddr: 239.255.1.1
                  }
                }
                """, "simulate", "-").err()).contains("A prediction needs nodes", "Add the CIB");
    }

    @Test
    @Tag("wording")
    void fixSaysWhyItFindsNothingInAPart() {
        assertThat(Answer.typing("pcs resource create web ocf:heartbeat:Dummy", "fix", "-", "--dry-run").err())
                .contains("parts of the cluster are not known");
    }

    @Test
    @Tag("wording")
    void aMissingFileIsNamedOnce() {
        assertThat(Answer.to("check", "n2.conf").out().lines().filter(line -> line.contains("The CIB is missing.")).distinct()).hasSize(1);
        assertThat(Answer.to("check", "ipmi2.xml").out().lines().filter(line -> line.contains("corosync.conf is missing.")).distinct())
                .hasSize(1);
    }
}
