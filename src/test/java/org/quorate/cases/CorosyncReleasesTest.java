package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Listings;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.SimulateAnswer;
import org.quorate.rules.RuleVerdict;

/// What holds for one release of corosync and not for another.
class CorosyncReleasesTest {

    /// Source: corosync 2.4 exec/totemconfig.c: udpu is encrypted, and `rrp_mode` makes use of two rings
    @Test
    void corosync2EncryptsUdpuAndHasTwoRings() {
        CheckAnswer answer = CheckAnswer.to("corosync2-two-rings.conf");
        assertThat(answer.errors()).isEmpty();
        assertThat(answer.warnings()).isEmpty();
    }

    @Test
    void corosync1ListsAddressesAndRunsPacemakerAsAPlugin() {
        CheckAnswer answer = CheckAnswer.to("corosync1-members.conf");
        assertThat(answer.errors()).isEmpty();
        assertThat(answer.rules("unjudged")).contains("QUO-04");
        assertThat(SimulateAnswer.to("corosync1-members.conf", "ipmi2.xml", "--fail", "node1").fenced()).hasSize(1);
    }

    @Test
    void withMulticastTheNodesAreNotListed() {
        assertThat(CheckAnswer.to("corosync2-multicast.conf").errors()).isEmpty();
    }

    @Test
    void aCommentBehindAnAddressKeepsCorosyncFromStarting() {
        String conf = """
                totem {
                version: 2
                cluster_name: c
                }
                quorum {
                provider: corosync_votequorum
                }
                nodelist {
                node {
                name: a
                nodeid: 1
                ring0_addr: 192.0.2.1 # first
                }
                }
                """;

        RuleVerdict.of("NOD-13", Listings.text(conf)).finds(on("node.a").ofCase("comment").stating("192.0.2.1"));
        assertThat(SimulateAnswer.typing(conf).states("refusal", "Corosync", "192.0.2.1").code()).isOne();
    }
}
