package org.quorate.rules.fencing.levels;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.rules.MissingData;
import org.quorate.rules.RuleVerdict;

class Fen26PathApartFromLinksTest {

    private final Fen26PathApartFromLinks rule = new Fen26PathApartFromLinks();

    private static Designs room() {
        return Designs.cluster().network("cluster", Network.Purpose.CLUSTER).network("second",
                Network.Purpose.CLUSTER).network("management", Network.Purpose.MANAGEMENT)
                .switches("switch-a", "cluster", "second").switches("switch-b", "management").hosts(1)
                .port("host1", "cluster", "switch-a").port("host1", "second", "switch-a").link(0, "cluster").fenceEach().node("other");
    }

    @Test
    void oneSwitchForAll() {
        RuleVerdict.of(rule, room().controller("host1", "10.8.0.1", "cluster", "switch-a"))
                .finds(on("node1").as(Severity.ERROR)).cites("switch-a").about("node1");
    }

    @Test
    void twoLinksOnOneSwitch() {
        RuleVerdict.of(rule, room().link(1, "second").controller("host1", "10.8.0.1", "cluster", "switch-a"))
                .finds(on("node1")).cites("switch-a");
    }

    @Test
    void aSecondDeviceForTheSameBmcLeavesTheError() {
        Designs design = room().controller("host1", "10.8.0.1", "cluster", "switch-a");

        RuleVerdict.of(rule, withSecondLevel(design, "10.8.0.1")).finds(on("node1").as(Severity.ERROR));
        RuleVerdict.of(rule, withSecondLevel(design, "bmc1.example.org")).finds(on("node1").as(Severity.ERROR));
    }

    @Test
    void aDeviceWithoutWiringSharesThePathOfAnotherAtItsAddress() {
        RuleVerdict.of(rule, withSecondLevel(wiredDevice(), "10.8.0.1")).finds(on("node1").as(Severity.ERROR));
        RuleVerdict.of(rule, withSecondLevel(wiredDevice(), "10.9.0.1")).findsNothing();
    }

    private static Designs wiredDevice() {
        Port port = new Port(new ElementId("cluster"), Optional.of(new ElementId("switch-a")), Optional.empty());
        Primitive.Wiring wiring = new Primitive.Wiring(Optional.empty(), Optional.empty(), Optional.of(port));
        return room().change(Primitive.class, "fence-node1", device -> device.withWiring(Optional.of(wiring)));
    }

    private static Designs withSecondLevel(Designs design, String address) {
        return design.fence("second-device", "fence_ipmilan", "node1").param("second-device", "ip", address)
                .level("node1", 1, "fence-node1").level("node1", 2, "second-device");
    }

    @Test
    void aSwitchForManagement() {
        RuleVerdict.of(rule, room().controller("host1", "10.8.0.1", "management", "switch-b")).findsNothing();
    }

    @Test
    void withoutLinksItCannotJudge() {
        RuleVerdict.of(rule, Designs.cluster().hosts(1).fenceEach()).lacks(MissingData.LINK_NETWORKS);
    }
}
