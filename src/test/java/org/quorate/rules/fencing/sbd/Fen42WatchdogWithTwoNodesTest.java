package org.quorate.rules.fencing.sbd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;
import org.quorate.simulate.quorum.QuorumTable;

class Fen42WatchdogWithTwoNodesTest {

    private final Fen42WatchdogWithTwoNodes rule = new Fen42WatchdogWithTwoNodes();

    @Test
    void twoNodes() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).sbd().property("stonith-watchdog-timeout", "10"))
                .finds(on("node1", "node2").ofCase("watchdogs-only")).about("node1", "node2");
    }

    @Test
    void aQuorumDevice() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).qdevice("ffsplit").sbd().property("stonith-watchdog-timeout", "10")).findsNothing();
    }

    @Test
    void powerFencingBesides() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().sbd().property("stonith-watchdog-timeout", "10"))
                .finds(on("node1", "node2").ofCase("beside-devices"));
        QuorumTable table = QuorumTable.of(Designs.cluster().nodes(2).fenceEach().sbd().facts());
        assertThat(table.tolerated()).hasValue(0);
        assertThat(table.lastIsReset()).isTrue();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().sbd("/dev/sdb")).findsNothing();
    }
}
