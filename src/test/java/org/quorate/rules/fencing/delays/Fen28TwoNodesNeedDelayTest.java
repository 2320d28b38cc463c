package org.quorate.rules.fencing.delays;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedFix.changing;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.state.Warning;

class Fen28TwoNodesNeedDelayTest {

    private final Fen28TwoNodesNeedDelay rule = new Fen28TwoNodesNeedDelay();

    @Test
    void noDelay() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach())
                .finds(on("node1", "node2").omitting("fence-node1", "fence-node2")).everyFixRemoves();
    }

    @Test
    void oneDeviceForBoth() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("vc", "fence_vmware_rest", "node1", "node2"))
                .finds(on("node1", "node2").omitting("fence-node1", "fence-node2")).everyFixRemoves();
    }

    /// pcmk_delay_base has one value for each node since Pacemaker 2.1.2
    @Test
    void oneDeviceForBothOfAnOlderPacemaker() {
        Designs designs = Designs.cluster().nodes(2).fence("vc", "fence_vmware_rest", "node1", "node2");
        RuleVerdict.of(rule, designs.property("dc-version", "1.1.18+20180430.b12c320f5"))
                .offers(changing("vc").writing("pcmk_delay_max", "15s"));
    }

    @Test
    void aDelayOnOneSide() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().param("fence-node1", "pcmk_delay_base", "10s")).findsNothing();
    }

    /// without levels either device may be the first
    @Test
    void aDelayOfAnotherDevice() {
        Designs both = Designs.cluster().nodes(2).fence("azure", "fence_azure_arm", "node1", "node2")
                .fence("sbd", "external/sbd", "node1", "node2").param("sbd", "pcmk_delay_max", "15");
        RuleVerdict.of(rule, both).finds(on("node1", "node2").stating("azure")).everyFixRemoves();
        RuleVerdict.of(rule, both.level("node1", 1, "sbd").level("node2", 1, "sbd")).findsNothing();
    }

    @Test
    void aDelayByPriority() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().property("priority-fencing-delay", "15s")).findsNothing();
    }

    @Test
    void threeNodesVote() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).fenceEach()).findsNothing();
    }

    private static Designs twoLevels() {
        return Designs.cluster().nodes(2).fenceEach().fenceAt("first", "fence_bladecenter", "node1", "node2")
                .param("first", "pcmk_delay_base", "node1:10s").level("node1", 1, "first").level("node1", 2, "fence-node1")
                .level("node2", 1, "first").level("node2", 2, "fence-node2");
    }

    @Test
    void aDisabledLevelDelaysNothing() {
        Designs designs = twoLevels().meta("first", "target-role", "Stopped");

        RuleVerdict.of(rule, designs).finds(on("node1", "node2").stating("fence-node1")).everyFixRemoves();
        assertThat(Play.on(designs).then("split:node1/node2").warnings()).hasAtLeastOneElementOfType(Warning.FencingRace.class);
    }

    @Test
    void theDelayOfAFailedLevelDecidesTheRaceAtTheNext() {
        RuleVerdict.of(rule, twoLevels()).findsNothing();
        assertThat(Play.on(twoLevels()).then("first", "split:node1/node2").warnings())
                .contains(new Warning.OneFencesFirst(List.of("node1")));
    }

    @Test
    void delaysThatCancelOutAtLevelTwo() {
        RuleVerdict.of("FEN-29", twoLevels().param("fence-node2", "pcmk_delay_base", "10s").design()).everyFixRemoves();
    }
}
