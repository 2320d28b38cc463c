package org.quorate.rules.domains;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Network;
import org.quorate.rules.RuleVerdict;

class Dom13ServiceNodesApartTest {

    private final Dom13ServiceNodesApart rule = new Dom13ServiceNodesApart();

    private static Designs racks() {
        return Designs.cluster().rack("A").rack("B").hosts(3).place("host1", "A").place("host2", "A").place("host3", "B").resource("app");
    }

    private static Designs switches() {
        return Designs.cluster().hosts(3).links(1).network("ring0", Network.Purpose.CLUSTER).link(0, "ring0").switches("sw1", "ring0")
                .switches("sw2", "ring0").port("host1", "ring0", "sw1").port("host2", "ring0", "sw1").resource("app")
                .location("app", "node3", "-INFINITY");
    }

    @Test
    void bothNodesAreInOneRack() {
        RuleVerdict.of(rule, racks().location("app", "node3", "-INFINITY")).finds(on("app", "A"));
    }

    @Test
    void nodesInTwoRacksAreApart() {
        RuleVerdict.of(rule, racks().location("app", "node1", "-INFINITY")).findsNothing();
    }

    @Test
    void otherRulesReportASingleNodeAVmAndAWholeCluster() {
        RuleVerdict.of(rule, racks().location("app", "node2", "-INFINITY").location("app", "node3", "-INFINITY")).findsNothing();
        RuleVerdict.of(rule, racks().opaque("vm1").location("vm1", "node3", "-INFINITY")).findsNothing();
        RuleVerdict.of(rule, racks().place("host3", "A")).findsNothing();
        RuleVerdict.of(rule, switches().port("host3", "ring0", "sw1")).findsNothing();
    }

    @Test
    void bothNodesAreOnOneSwitch() {
        RuleVerdict.of(rule, switches().port("host3", "ring0", "sw2")).finds(on("app", "sw1"));
    }

    @Test
    void oneNodeWithASecondSwitchIsEnough() {
        RuleVerdict.of(rule, switches().port("host3", "ring0", "sw2").port("host2", "ring0", "sw2")).findsNothing();
    }

    @Test
    void remoteNodesShareARackOnlyIfThereIsAnother() {
        RuleVerdict.of(rule, remotes()).findsNothing();
        RuleVerdict.of(rule, remotes().rack("B")).finds(on("app", "A"));
    }

    private static Designs remotes() {
        return Designs.cluster().nodes(1).rack("A").host("h1").host("h2").place("h1", "A").place("h2", "A").remote("r1").remote("r2")
                .machine("r1", "h1").machine("r2", "h2").resource("app").location("app", "node1", "-INFINITY");
    }
}
