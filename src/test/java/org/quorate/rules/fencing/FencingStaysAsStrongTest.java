package org.quorate.rules.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedFix.changing;
import static org.quorate.rules.ExpectedFix.removing;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.PowerSupply;
import org.quorate.rules.Checker;
import org.quorate.rules.ExpectedFix;
import org.quorate.rules.catalogue.RuleCatalogue;

/// A watchdog, or a device on another PDU, is no reason to take a node's fence device away unasked.
class FencingStaysAsStrongTest {

    @Test
    void deviceAndControllerAreMadeToAgreeEitherWay() {
        offers("FEN-50", third("node3", "10.0.9.7"), changing("f3").writing("10.0.9.3").asChoice(), changing("host3").writing("10.0.9.7")
                .asChoice());
    }

    @Test
    void aDeviceAtAnotherHostGetsItsOwnAddress() {
        offers("FEN-50", third("node3", "10.0.9.1"), changing("f3").writing("10.0.9.3"), removing("f3").asChoice());
    }

    @Test
    void aDeviceGoesWhoseLikeDoesItsWork() {
        offers("FEN-50", third("node3", "10.0.9.3").fence("old", "fence_ipmilan", "node3").param("old", "ip", "10.0.9.7"), removing("old"));
    }

    @Test
    void theOtherPduDoesNotCutThisSupply() {
        Designs design = watched().feed("a").pdu("pa", "a").pdu("pb", "a")
                .change(Host.class, "host3", host -> host.withSupplies(List.of(supply("pa"), supply("pb"))))
                .fence("fa", "fence_apc", "node3").param("fa", "pcmk_host_map", "node3:4").unit("fa", "pa")
                .fence("fb", "fence_apc", "node3").param("fb", "pcmk_host_map", "node3:3").unit("fb", "pb");
        offers("FEN-50", design, changing("fa").writing("node3:3").asChoice(), changing("host3").writing("4").asChoice());
    }

    @Test
    void aDeviceForNobodyMayBeForTheNodeThatHasOnlyAWatchdog() {
        offers("FEN-09", third("zeus", "bmc.example.com"), changing("f3").writing("node3").asChoice(), removing("f3").asChoice());
    }

    @Test
    void aDeviceForNobodyGoesWhereAllHaveTheirOwn() {
        offers("FEN-09", third("node3", "10.0.9.3").fence("old", "fence_ipmilan", "zeus").param("old", "ip", "10.0.9.7"), removing("old"));
    }

    @Test
    void theLevelBeforeTheWatchdogStays() {
        offersFirst("FEN-22", levels("node3", "f2"), changing("fl-node3-1").writing("f3").asChoice());
        offersFirst("FEN-21", levels("node3", "vanished"), changing("fl-node3-1").writing("f3").asChoice());
        offersFirst("FEN-21", levels("zeus", "f3"), changing("fl-zeus-1").writing("node3").asChoice());
    }

    private static Designs levels(String node, String device) {
        return third("node3", "10.0.9.3").level(node, 1, device).level("node3", 2, "watchdog");
    }

    private static PowerSupply supply(String pdu) {
        return new PowerSupply(Optional.of(ElementId.of(pdu)), Optional.of("3"));
    }

    private static Designs third(String target, String address) {
        return watched().fence("f3", "fence_ipmilan", target).param("f3", "ip", address);
    }

    private static Designs watched() {
        Designs designs = Designs.cluster().hosts(3).network("mgmt", Network.Purpose.MANAGEMENT).switches("sw", "mgmt").sbd()
                .property("stonith-watchdog-timeout", "10s").fence("watchdog", "fence_watchdog", "node1", "node2", "node3");
        for (int i = 1; i <= 3; i++) {
            designs = designs.controller("host" + i, "10.0.9." + i, "mgmt", "sw");
        }
        return designs.fence("f1", "fence_ipmilan", "node1").param("f1", "ip", "10.0.9.1").fence("f2", "fence_ipmilan", "node2")
                .param("f2", "ip", "10.0.9.2");
    }

    private static void offers(String rule, Designs designs, ExpectedFix... expected) {
        ExpectedFix.verify(designs.design(), remedies(rule, designs.design()), expected);
    }

    private static void offersFirst(String rule, Designs designs, ExpectedFix expected) {
        expected.verify(designs.design(), remedies(rule, designs.design()).getFirst());
    }

    /// The remedies of a rule's one finding, each of which must settle it.
    private static List<Fix> remedies(String rule, Design design) {
        assertThat(findings(rule, design)).hasSize(1);
        List<Fix> fixes = findings(rule, design).getFirst().fixes();
        fixes.forEach(fix -> assertThat(findings(rule, fix.edit().apply(design))).as(fix.label()).isEmpty());
        return fixes;
    }

    private static List<Finding> findings(String rule, Design design) {
        return new Checker(RuleCatalogue.standard()).check(design).findings().stream().filter(finding -> finding.rule().equals(rule))
                .toList();
    }
}
