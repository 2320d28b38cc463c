package org.quorate.rules.network;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Components;
import org.quorate.model.Network;
import org.quorate.rules.RuleVerdict;

class Net14OpenPortsTest {

    private final Net14OpenPorts rule = new Net14OpenPorts();

    @Test
    void theSecondLinkAndRemoteNodes() {
        RuleVerdict.of(rule, open("22/tcp", "5405/udp").remote("r1"))
                .finds(on("lan").stating("5406/udp", "1", "3121/tcp")).everyFixRemoves();
    }

    @Test
    void theLockManager() {
        RuleVerdict.of(rule, open("5404-5412/udp").resource("dlm", "ocf:pacemaker:controld"))
                .finds(on("lan").stating("21064/tcp"));
    }

    @Test
    void theServiceHasThemAll() {
        RuleVerdict.of(rule, open("ssh", "high-availability").remote("r1")).findsNothing();
    }

    @Test
    void theServiceLacksThePortsOfFenceDevices() {
        RuleVerdict.of(rule, open("high-availability").fence("bmc", "fence_ipmilan", "node1").param("bmc", "ip", "10.9.0.200"))
                .finds(on("lan").stating("623/udp")).everyFixRemoves();
    }

    @Test
    void anUnknownServiceMayOpenThem() {
        RuleVerdict.of(rule, open("high-availability", "our-ipmi").fence("bmc", "fence_ipmilan", "node1").param("bmc", "ip", "10.9.0.200"))
                .findsNothing();
    }

    @Test
    void nothingIsKnownOfFirewalls() {
        RuleVerdict.of(rule, open()).findsNothing();
    }

    private static Designs open(String... ports) {
        return Designs.cluster().nodes(2).network("lan", Network.Purpose.CLUSTER).link(0, "lan").link(1, "lan")
                .change(Network.class, "lan",
                        lan -> Components.with(lan.withOpenPorts(List.of(ports)), "subnet", Optional.of("10.9.0.0/24")));
    }
}
