package org.quorate.rules.fencing.devices;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Network;
import org.quorate.rules.RuleVerdict;

class Fen50ReachesItsTargetTest {

    private final Fen50ReachesItsTarget rule = new Fen50ReachesItsTarget();

    @Test
    void theControllerOfAnotherHost() {
        RuleVerdict.of(rule, hosts().fence("f1", "fence_ipmilan", "node1").param("f1", "ip", "10.0.9.2"))
                .finds(on("f1", "node1").at("ip")).about("f1", "node1").everyFixRemoves();
    }

    @Test
    void anAddressOfNobodyWhereTheNodeHasItsOwn() {
        RuleVerdict.of(rule, hosts().fence("f1", "fence_ipmilan", "node1").param("f1", "ip", "10.0.9.1")
                .fence("f2", "fence_ipmilan", "node1").param("f2", "ip", "10.0.9.7"))
                .finds(on("f2", "node1").at("ip")).everyFixRemoves();
    }

    @Test
    void itsOwnController() {
        RuleVerdict.of(rule, hosts().fence("f1", "fence_ipmilan", "node1").param("f1", "ip", "10.0.9.1")).findsNothing();
    }

    @Test
    void aNameMayBeTheControllersToo() {
        RuleVerdict.of(rule, hosts().fence("f1", "fence_ipmilan", "node1").param("f1", "ip", "bmc1.example.com")).findsNothing();
    }

    private static Designs hosts() {
        return Designs.cluster().hosts(2).network("mgmt", Network.Purpose.MANAGEMENT).switches("sw", "mgmt")
                .controller("host1", "10.0.9.1", "mgmt", "sw").controller("host2", "10.0.9.2", "mgmt", "sw");
    }
}
