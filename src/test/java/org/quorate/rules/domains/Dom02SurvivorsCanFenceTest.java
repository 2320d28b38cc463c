package org.quorate.rules.domains;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.advice.Advise;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.model.Design;
import org.quorate.model.Network;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Switch;
import org.quorate.rules.RuleVerdict;

class Dom02SurvivorsCanFenceTest {

    private final Dom02SurvivorsCanFence rule = new Dom02SurvivorsCanFence();

    private static Designs rackWithController(String rackOfSwitch) {
        return Designs.cluster().rack("A").rack("B").hosts(3).place("host1", "A").place("host2", "B").place("host3", "B")
                .network("mgmt", Network.Purpose.MANAGEMENT).switches("msw", "mgmt")
                .change(Switch.class, "msw", each -> each.withPlace(Optional.of(Designs.id(rackOfSwitch)))).fenceEach();
    }

    /// Applies the advice, which must remove all findings.
    private Design advised(Design design) {
        Design changed = Advise.finding(design, "DOM-02").edit().orElseThrow().apply(design);
        RuleVerdict.of(rule, changed).findsNothing();
        return changed;
    }

    @Test
    void theControllerIsInTheRackThatBurns() {
        RuleVerdict.of(rule, rackWithController("B").controller("host1", "10.8.0.1", "mgmt", "msw"))
                .finds(on("A", "node1"));
    }

    @Test
    void watchdogsNeedNobody() {
        RuleVerdict.of(rule, rackWithController("B").sbd().property("stonith-watchdog-timeout", "10s")).findsNothing();
    }

    @Test
    void aPduElsewhereOnTheSameFeed() {
        RuleVerdict.of(rule, Designs.cluster().feed("A").feed("B").hosts(2).supplies("host1", "A").supplies("host2", "B").fenceEach())
                .finds(on("A", "node1"),
                        on("B", "node2"));
        RuleVerdict.of(rule, Designs.cluster().feed("A").feed("B").hosts(2).supplies("host1", "A", "B").supplies("host2", "B",
                "A").fenceEach()).findsNothing();
    }

    @Test
    void oneRemedyIsForAllRacks() {
        Designs threeRacks = rackWithController("B").rack("C").place("host3", "C");
        assertThat(advised(threeRacks.design()).topology().cluster().sbd()).isPresent();
    }

    @Test
    void twoNodesGetWatchdogsOnlyWithAQuorumDevice() {
        Designs two = Designs.cluster().rack("A").rack("B").hosts(2).place("host1", "A").place("host2", "B").fenceEach();
        assertThat(advised(two.design()).topology().all(QuorumDevice.class)).hasSize(1);
    }

    @Test
    void theHiddenDependencyIsNamed() {
        assertThat(RuleVerdict.of("DOM-02", CabledDesigns.design("vcenter-by-address")).first().because()).anyMatch(each -> each.contains("fence-vc"));
    }

    @Test
    void manyFeedsGetOnePieceOfAdvice() {
        Designs designs = Designs.cluster().hosts(9).network("mgmt", Network.Purpose.MANAGEMENT).switches("msw", "mgmt");
        for (int i = 1; i <= 9; i++) {
            designs = designs.feed("feed" + i).supplies("host" + i, "feed" + i).controller("host" + i, "10.8.0." + i, "mgmt", "msw");
        }
        assertThat(Advise.finding(designs.fenceEach().design(), "DOM-02").advice()).hasSize(1);
    }
}
