package org.quorate.rules.network;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.Network;
import org.quorate.rules.MissingData;
import org.quorate.rules.RuleVerdict;

class Net06LinksApartTest {

    private final Net06LinksApart rule = new Net06LinksApart();

    private static Designs twoNetworks() {
        return Designs.cluster().hosts(2).network("ring0", Network.Purpose.CLUSTER).network("ring1", Network.Purpose.CLUSTER)
                .link(0, "ring0").link(1, "ring1");
    }

    @Test
    void oneSwitchForBoth() {
        RuleVerdict.of(rule, twoNetworks().switches("sw1", "ring0", "ring1"))
                .finds(on("sw1", "node1", "node2").ofCase("shared")).about("sw1", "node1", "node2");
    }

    @Test
    void oneHostIsPluggedInWrongly() {
        RuleVerdict.of(rule, twoNetworks().switches("sw1", "ring0", "ring1").switches("sw2", "ring0", "ring1")
                        .port("host1", "ring0", "sw1").port("host1", "ring1", "sw2").port("host2", "ring0", "sw1").port("host2", "ring1", "sw1"))
                .finds(on("sw1", "node2").ofCase("shared"));
    }

    @Test
    void crossedCablingLeavesNoCommonLink() {
        Designs crossed = twoNetworks().switches("sw1", "ring0", "ring1").switches("sw2", "ring0", "ring1")
                .port("host1", "ring0", "sw1").port("host1", "ring1", "sw2").port("host2", "ring0", "sw2").port("host2", "ring1", "sw1");

        RuleVerdict.of(rule, crossed).finds(on("sw1", "node2").ofCase("crossed").stating("node1"), on("sw2", "node2").ofCase("crossed"));
    }

    @Test
    void aHostOnNoneOfTheNetworksHasNoLinkToLose() {
        RuleVerdict.of(rule, twoNetworks().network("other", Network.Purpose.CLUSTER).switches("sw1", "ring0", "other").switches("sw2", "ring1")
                .port("host2", "other", "sw1")).finds(on("node2").ofCase("no-port").as(Severity.INFO));
    }

    @Test
    void bothPortsOfABondAreOnOneSwitch() {
        RuleVerdict.of(rule, bond("sw1")).finds(on("host1", "sw1", "lan").ofCase("bond"));
        RuleVerdict.of(rule, bond("sw2")).findsNothing();
    }

    private static Designs bond(String second) {
        return twoNetworks().network("lan", Network.Purpose.SERVICE).switches("sw1", "ring0", "lan").switches("sw2", "ring1", "lan")
                .port("host1", "ring0", "sw1").port("host1", "ring1", "sw2").port("host1", "lan", "sw1").port("host1", "lan", second);
    }

    @Test
    void twoSwitches() {
        RuleVerdict.of(rule, twoNetworks().switches("sw1", "ring0").switches("sw2", "ring1")).findsNothing();
    }

    @Test
    void networksAreNotKnown() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).links(2)).lacks(MissingData.LINK_NETWORKS);
    }
}
