package org.quorate.rules.domains;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedFix.changing;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.CabledDesigns;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Switch;
import org.quorate.rules.ExpectedFix;
import org.quorate.rules.RuleVerdict;

class Dom02SurvivorsCanFenceTest {

    private final Dom02SurvivorsCanFence rule = new Dom02SurvivorsCanFence();

    private static Designs rackWithController(String rackOfSwitch) {
        return Designs.cluster().rack("A").rack("B").hosts(3).place("host1", "A").place("host2", "B").place("host3", "B")
                .network("mgmt", Network.Purpose.MANAGEMENT).switches("msw", "mgmt")
                .change(Switch.class, "msw", each -> each.withPlace(Optional.of(Designs.id(rackOfSwitch)))).fenceEach();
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
        RuleVerdict.of(rule, threeRacks).everyFixRemoves();
        ExpectedFix watchdogs = changing("host1", "host2", "host3").writing("stonith-watchdog-timeout").asChoice();
        RuleVerdict.of(rule, threeRacks).offers(watchdogs, watchdogs, watchdogs);
    }

    @Test
    void twoNodesGetWatchdogsOnlyWithAQuorumDevice() {
        Designs two = Designs.cluster().rack("A").rack("B").hosts(2).place("host1", "A").place("host2", "B").fenceEach();
        RuleVerdict.of(rule, two).everyFixRemoves();
        ExpectedFix both = changing("host1", "host2").writing("ffsplit", "stonith-watchdog-timeout").asChoice();
        RuleVerdict.of(rule, two).offers(both, both);
    }

    @Test
    void theHiddenDependencyIsNamed() {
        assertThat(RuleVerdict.of("DOM-02", CabledDesigns.design("vcenter-by-address")).first().because()).anyMatch(each -> each.contains("fence-vc"));
    }

    @Test
    void oneFixPowersTheBmcsOnManyFeeds() {
        Designs designs = Designs.cluster().hosts(9).network("mgmt", Network.Purpose.MANAGEMENT).switches("msw", "mgmt");
        for (int i = 1; i <= 9; i++) {
            designs = designs.feed("feed" + i).supplies("host" + i, "feed" + i).controller("host" + i, "10.8.0." + i, "mgmt", "msw");
        }
        Design design = designs.fenceEach().design();

        Design fixed = RuleVerdict.of(rule, design).first().fixes().getLast().edit().apply(design);

        assertThat(fixed.topology().all(Host.class)).allMatch(host -> host.controller().orElseThrow().power().isPresent());
        RuleVerdict.of(rule, fixed).findsNothing();
    }
}
