package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.unknown.Gap;
import org.quorate.model.Network;
import org.quorate.model.Pdu;

class PredictionCaveatsTest {

    private static List<String> assumed(Designs design, String event) {
        return WhatIf.of(design.facts()).gaps(List.of(Play.on(design).then(event))).stream().map(Gap::option).toList();
    }

    @Test
    void anAgentSaysWhichInstanceIsPromoted() {
        Designs design = Designs.cluster().hosts(3).fenceEach().resource("db", "ocf:pacemaker:Stateful").clone("c", "db")
                .meta("c", "promotable", "true").operation("db", "monitor", "11s").operation("db", "monitor", "10s", "role", "Promoted");

        assertThat(assumed(design, "crash:db")).containsExactly("which instance of db its agent prefers after the failure");
        assertThat(assumed(design, "standby:node3")).isEmpty();
    }

    @Test
    void anotherNodeMayLackTheInterface() {
        Designs design = Designs.cluster().hosts(2).fenceEach().resource("ip", "ocf:heartbeat:IPaddr2").param("ip", "ip", "192.0.2.9")
                .param("ip", "nic", "en0").location("ip", "node1", "100");

        assertThat(assumed(design, "standby:node1")).containsExactly("whether node2 has the interface en0 of ip");
        assertThat(assumed(design, "standby:node2")).isEmpty();
    }

    @Test
    void whatHangsOnNoKnownFeedIsTakenToHavePower() {
        Pdu unfed = new Pdu(Designs.id("pdu2"), "pdu2", Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.empty(), Optional.empty());
        Designs design = Designs.cluster().feed("A").pdu("pdu1", "A").with(unfed).hosts(3).fenceEach().supplies("host1", "pdu1", "pdu2");

        assertThat(assumed(design, "A")).containsExactly("what feeds pdu2");
        assertThat(assumed(design, "pdu1")).isEmpty();
        assertThat(assumed(design, "host1")).isEmpty();
    }

    @Test
    void clientsMayNeedWhatTheClusterDoesNotWatch() {
        Designs design = Designs.cluster().hosts(3).fenceEach().network("front", Network.Purpose.SERVICE).switches("s", "front")
                .port("host1", "front", "s");

        assertThat(assumed(design, "host1/port1")).containsExactly("whether clients reach the services without front");
        assertThat(assumed(design, "front")).hasSize(1);
        assertThat(assumed(design, "host1")).isEmpty();
    }

    @Test
    void nodeUtilizationMayLeaveNoHypervisorMemory() {
        assertThat(assumed(measured(), "standby:node1")).contains("the hypervisor of node1 and node2");
        assertThat(assumed(measured().param("vm1", "hypervisor", "qemu:///system"), "standby:node1"))
                .contains("whether NodeUtilization has set hv_memory of node1 and node2 to 0");
    }

    @Test
    void hypervisorMemoryThatIsMeasuredOrUnusedNeedsNoAssumption() {
        List<String> usual = assumed(measured().property("placement-strategy", "default"), "standby:node1");

        assertThat(usual).doesNotContain("the hypervisor of node1 and node2");
        assertThat(assumed(measured().param("vm1", "hypervisor", "xen:///system"), "standby:node1")).isEqualTo(usual);
        assertThat(assumed(measured().param("vm1", "autoset_utilization_hv_memory", "false"), "standby:node1")).isEqualTo(usual);
        assertThat(assumed(measured().param("measure", "utilization_hv_memory", "false"), "standby:node1")).isEqualTo(usual);
    }

    private static Designs measured() {
        return Designs.cluster().nodes(2).fenceEach().property("placement-strategy", "balanced").opaque("vm1")
                .resource("measure", "ocf:heartbeat:NodeUtilization").clone("measure-all", "measure");
    }
}
