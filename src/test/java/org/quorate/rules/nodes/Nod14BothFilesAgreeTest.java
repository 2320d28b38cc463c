package org.quorate.rules.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedFix.changing;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Listings;
import org.quorate.cli.CheckAnswer;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.RuleVerdict;

class Nod14BothFilesAgreeTest {

    @Test
    void aFenceDeviceGoesByTheOldName() {
        CheckAnswer answer = CheckAnswer.to("ipmi3.xml", "n3-other-name.conf");
        assertThat(answer.errors()).contains("NOD-14 node:node3");
        assertThat(answer.places("NOD-14")).containsExactly("ipmi3.xml:8");
        assertThat(answer.places("FEN-03")).as("a node that only corosync.conf has").containsExactly("n3-other-name.conf:23");
        Design design = Listings.cases("ipmi3.xml", "n3-other-name.conf");
        RuleVerdict.of("NOD-14", design)
                .finds(on("node.node3").ofCase("only-in-cib").as(Severity.ERROR))
                .cites("f3", "db3");
        assertThat(answer.only("FEN-03").objects()).containsExactly("node:db3");
        changing("resource.f3").writing("db3").asChoice().verify(design, RuleVerdict.of("FEN-09", design).first().fixes().getFirst());
    }

    @Test
    void aNodeThatHasLeftIsCountedNoMore() {
        CheckAnswer answer = CheckAnswer.to("ipmi3.xml", "n2.conf");
        assertThat(answer.warnings()).contains("NOD-14 node:node3");
        answer.only("NOD-14").cites("crm_node", "--remove", "node3");
        assertThat(answer.rules()).doesNotContain("QUO-04").doesNotContain("NET-02");
    }

    @Test
    void bothHaveTheSameNodes() {
        assertThat(CheckAnswer.to("ipmi3.xml", "n3.conf").rules()).doesNotContain("NOD-14");
        assertThat(CheckAnswer.to("ipmi3.xml").rules()).doesNotContain("NOD-14");
    }
}
