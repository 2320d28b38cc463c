package org.quorate.rules.fencing.devices;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen11OneOutletOneNodeTest {

    private final Fen11OneOutletOneNode rule = new Fen11OneOutletOneNode();

    @Test
    void oneOutletForTwo() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("pdu", "fence_apc_snmp").param("pdu", "pcmk_host_map", "node1:1;node2:1"))
                .finds(on("pdu").ofCase("port").at("pcmk_host_map").stating("node1", "node2", "1")).about("pdu");
    }

    @Test
    void twoDevicesForOneUnit() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("p1", "fence_apc_snmp").param("p1", "ip", "10.8.1.1")
                .param("p1", "pcmk_host_map", "node1:1,2")
                .fence("p2", "fence_apc_snmp").param("p2", "ip", "10.8.1.1").param("p2", "pcmk_host_map", "node2:2"))
                .finds(on("p1", "p2").ofCase("port").at("pcmk_host_map").stating("node1", "node2", "2", "10.8.1.1")).about("p1", "p2");
    }

    @Test
    void anOutletForEach() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("pdu", "fence_apc_snmp")
                .param("pdu", "pcmk_host_map", "node1:1,3;node2:2")).findsNothing();
    }

    @Test
    void oneReservationKeyForTwoNodes() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("f", "fence_mpath", "node1", "node2").param("f", "key", "1"))
                .finds(on("f").ofCase("reservation-key").at("key").stating("node1", "node2", "1"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("f1", "fence_mpath", "node1").param("f1", "key", "1")
                .fence("f2", "fence_mpath", "node2").param("f2", "key", "2")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("f", "fence_mpath").param("f", "pcmk_host_map", "node1:1;node2:2")).findsNothing();
    }

    @Test
    void aKeyOrUuidCountsInsteadOfTheMap() {
        RuleVerdict.of(rule, mapped("fence_mpath").param("f", "key", "abc"))
                .finds(on("f").ofCase("reservation-key").at("key").stating("node1", "node2", "abc"));
        RuleVerdict.of(rule, mapped("fence_vmware_soap").param("f", "uuid", "42"))
                .finds(on("f").ofCase("plug").at("plug").stating("node1", "node2", "42"));
    }

    private static Designs mapped(String agent) {
        return Designs.cluster().nodes(2).fence("f", agent).param("f", "pcmk_host_map", "node1:1;node2:2");
    }

    @Test
    void aFixedPlugIsSwitchedForEachTarget() {
        Designs design = Designs.cluster().nodes(2).fence("f", "fence_virsh", "node1", "node2").param("f", "ip", "kvm");
        RuleVerdict.of(rule, design.param("f", "plug", "vm1"))
.finds(on("f").ofCase("plug").at("plug").stating("node1", "node2", "vm1"));
    }
}
