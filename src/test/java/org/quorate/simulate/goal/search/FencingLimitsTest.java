package org.quorate.simulate.goal.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.unknown.Gap;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.state.Warning;

/// Fencing that is slower, or does less, than it seems.
class FencingLimitsTest {

    private static String text(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/cases/fencing-limits", name + ".yaml"));
    }

    private static GoalVerdict verdict(String text, String service, FailureKind kind) throws UnusableFileException {
        Design design = DesignText.parse("case", text).design();
        return GoalSearch.of(Facts.of(design.topology())).required(design, LocalDate.EPOCH).cell(service, kind).orElseThrow().verdict()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"silent-ipmi, shop-ip, POWER, NOT_MET", "silent-redfish, shop-ip, POWER, NOT_MET",
            "silent-ipmi-rhel92, shop-ip, POWER, NOT_MET", "vcenter-only, proxy, HOST, NOT_MET",
            "fence-scsi-address, shop, NETWORK, UNKNOWN", "fence-scsi-address, shop, HOST, MET"})
    void verdicts(String name, String service, FailureKind kind, GoalVerdict expected) throws Exception {
        assertThat(verdict(text(name), service, kind)).isEqualTo(expected);
    }

    private static Designs virtual(String agent) {
        Designs design = Designs.cluster().nodes(3).resource("web").location("web", "node1", "100");
        for (int number = 1; number <= 3; number++) {
            design.host("esx" + number).vm("vm" + number, "esx" + number).on("node" + number, "vm" + number);
        }
        return design.fenceAt("manager", agent, "node1").param("manager", "pcmk_host_map", "node1:" + "1".repeat(32));
    }

    @ParameterizedTest
    @CsvSource({"fence_vmware_rest, false", "fence_vmware_soap, false", "fence_rhevm, false", "fence_pve, false", "fence_openstack, false",
            "fence_virsh, false", "fence_xvm, false", "fence_gce, true"})
    void onlyAPublicCloudIsAssumedToFenceAVmOnALostHost(String agent, boolean isFenced) {
        assertThat(Play.on(virtual(agent)).then("vm1").fenced().getFirst().possible()).isTrue();
        assertThat(Play.on(virtual(agent)).then("esx1").fenced().getFirst().possible()).isEqualTo(isFenced);
    }

    @Test
    void theNextLevelFencesItInstead() {
        Designs design = virtual("fence_vmware_rest").sbd().property("stonith-watchdog-timeout", "10").level("node1", 1, "manager")
                .level("node1", 2, "watchdog");

        assertThat(Play.on(design).then("esx1").fenced().getFirst().level()).contains(2);
    }

    @Test
    void leavingOutTheHostDoesNotMeetTheGoal() throws Exception {
        String one = text("vcenter-only").replace("lb1:lb1;lb2:lb2;lb3:lb3", "lb1:lb1").replace("name: lb1, host: esx1,", "name: lb1,")
                .replace("    - {primitive: vip",
                        "    - {primitive: other, agent: 'stonith:fence_site', parameters: {pcmk_host_list: lb2 lb3}}\n"
                                + "    - {primitive: vip");
        Design design = DesignText.parse("case", one).design();

        assertThat(Play.on(design).then("esx1", "vm:lb1").fenced().getFirst().possible()).isFalse();
        assertThat(verdict(one, "proxy", FailureKind.HOST)).isEqualTo(GoalVerdict.UNKNOWN);
    }

    @Test
    void aPredictionNamesTheUnknownHypervisor() {
        Design design = Designs.cluster().nodes(3).fenceAt("manager", "fence_vmware_rest", "node1").design();
        Outcome outcome = Play.on(design).then("node1");

        assertThat(Play.engine(design).gaps(List.of(outcome))).extracting(Gap::option).contains("whether the hypervisor of node1 is up");
    }

    private static Designs withAddress(String agent) {
        return Designs.cluster().nodes(3).resource("vip", "ocf:heartbeat:IPaddr2").param("vip", "ip", "192.0.2.80")
                .location("vip", "node1", "100").fenceAt("fence", agent, "node1", "node2", "node3");
    }

    @ParameterizedTest
    @CsvSource({"fence_scsi, no-quorum-policy, stop, split:node1/node2+node3, false",
            "fence_scsi, no-quorum-policy, freeze, split:node1/node2+node3, true",
            "fence_brocade, no-quorum-policy, freeze, split:node1/node2+node3, true", "fence_scsi, no-quorum-policy, freeze, node1, false",
            "fence_apc, no-quorum-policy, freeze, split:node1/node2+node3, false", "fence_scsi, fence-reaction, stop, stop-fails:vip, true",
            "fence_scsi, fence-reaction, panic, stop-fails:vip, false"})
    void storageFencingLeavesTheAddressOfARunningNodeUp(String agent, String property, String value, String event, boolean isKept) {
        Outcome outcome = Play.on(withAddress(agent).property(property, value)).then(event);

        assertThat(outcome.fenced().getFirst().possible()).isTrue();
        assertThat(outcome.warnings().contains(new Warning.AddressKept(List.of("node1"), List.of("vip")))).isEqualTo(isKept);
    }
}
