package org.quorate.compose.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.compose.fencing.Setups.device;
import static org.quorate.compose.fencing.Setups.levels;
import static org.quorate.compose.fencing.Setups.paste;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.compose.Offer;
import org.quorate.compose.cabling.Replugging;
import org.quorate.compose.copying.Copying;
import org.quorate.compose.fencing.FencingSetup.Consent;
import org.quorate.compose.fencing.PlannedLevel.Setting;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.Table.Position;
import org.quorate.compose.table.TableEdit;
import org.quorate.designfile.DesignFile;
import org.quorate.fencing.DeviceParameters;
import org.quorate.finding.Finding;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.FencingLevel;
import org.quorate.model.Foreign;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Nv;
import org.quorate.model.Pdu;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

class FencingSetupTest {

    private final Design fenced = Setups.fenced();

    private static List<String> notices(FencingSetup setup) {
        return SetupNotice.of(FencingTable.of(setup)).stream().map(notice -> notice.kind() + " " + String.join(",", notice.nodes()))
                .toList();
    }

    private static List<String> changed(Design before, Design after) {
        return after.topology().elements().stream().filter(element -> !before.topology().find(element.id()).equals(Optional.of(element)))
                .map(Element::name).toList();
    }

    @Test
    void ipmiThenPdusWritesDevicesLevelsAndHardware() {
        assertThat(levels(fenced, "node2")).containsExactly("1 fence-node2", "2 fence-pdu-b1,fence-pdu-b2");
        assertThat(device(fenced, "fence-node2").parameter("pcmk_host_list")).contains("node2");
        assertThat(device(fenced, "fence-node2").instanceAttributes().getFirst().pair("password").map(Nv::value))
                .contains(new Value.Secret("bmc-password"));
        Primitive pdu = device(fenced, "fence-pdu-a1");
        assertThat(pdu.parameter("pcmk_host_map")).contains("node1:1;node3:2");
        assertThat(pdu.parameter("ip")).contains("10.0.9.101");
        assertThat(pdu.instanceAttributes().getFirst().pair("community").map(Nv::value)).contains(new Value.Secret("pdu-community"));
        Host host = fenced.topology().named(Host.class, "host3").orElseThrow();
        assertThat(host.controller().flatMap(ManagementController::address)).contains("10.0.9.3");
        assertThat(host.supplies()).extracting(PowerSupply::outlet).containsOnly(Optional.of("2"));
        assertThat(notices(Setups.of(fenced))).isEmpty();
    }

    @Test
    void noSeriesLeadsToAnotherPdu() {
        Design lastWithoutPdus =
                Setups.rooms(3).change(Host.class, "host3", host -> host.withSupplies(List.of())).design();
        FencingSetup ipmi = paste(Setups.of(lastWithoutPdus), 0, 1, "10.0.9.1\n10.0.9.2\n10.0.9.3");
        FencingSetup firstRack = paste(ipmi.adding(FencingMethod.PDU), 0, 3, "1\t10.0.9.101\tpdu-a2\t1\t10.0.9.102");
        FencingTable table = FencingTable.of(firstRack);

        assertThat(TableEdit.firstGap(table).map(gap -> table.columns().get(gap.column()).title())).contains("PDU address");
    }

    @Test
    void aNewDeviceGetsTheRetriesOfItsPeers() {
        Design two = paste(Setups.of(Setups.rooms(3).design()), 0, 1, "10.0.9.1\n10.0.9.2").result().design();
        Design tuned = Edit.put("", List.of(DeviceParameters.with(device(two, "fence-node1"), "pcmk_reboot_retries", "4"),
                DeviceParameters.with(device(two, "fence-node2"), "pcmk_reboot_retries", "4"))).apply(two);

        Design three = paste(Setups.of(tuned), 2, 1, "10.0.9.3").result().design();

        assertThat(device(three, "fence-node3").parameter("pcmk_reboot_retries")).contains("4");
    }

    @Test
    void nothingIsCreatedFromMissingValues() {
        Design bare = Setups.rooms(3).design();
        FencingSetup setup = Setups.of(bare).adding(FencingMethod.PDU).adding(FencingMethod.SCSI);
        assertThat(setup.result().design()).isEqualTo(bare);
        assertThat(notices(setup)).containsExactly("MISSING_VALUES node1,node2,node3", "MISSING_DISK node1,node2,node3");
    }

    @Test
    void aNodeWithAMissingOutletHasNoPduLevelAndIsInNoHostMap() {
        FencingSetup setup = paste(paste(Setups.of(fenced).adding(FencingMethod.WATCHDOG), 2, 5, ""), 1, 3, "");
        Design after = setup.result().design();
        assertThat(levels(after, "node3")).containsExactly("1 fence-node3", "3 watchdog");
        assertThat(device(after, "fence-pdu-a1").parameter("pcmk_host_map")).contains("node1:1");
        assertThat(after.topology().fenceDevices().map(Primitive::name)).doesNotContain("fence-pdu-b1", "fence-pdu-b2");
        assertThat(notices(setup)).containsExactly("MISSING_VALUES node2,node3");
    }

    @Test
    void aValueOrSettingChangesOnlyItsOwnObjects() {
        assertThat(changed(fenced, paste(Setups.of(fenced), 0, 1, "10.0.9.77").result().design())).containsExactlyInAnyOrder("host1",
                "fence-node1");
        assertThat(changed(fenced, paste(Setups.of(fenced), 2, 3, "9").result().design())).containsExactlyInAnyOrder("host3",
                "fence-pdu-a1");
        FencingSetup one = Setups.of(fenced).forNodes(Setups.of(fenced).nodesAmong(List.of(Designs.id("host2"))));
        Design after = one.with(0, Setting.AGENT, "fence_redfish").with(0, Setting.USER, "root").result().design();
        assertThat(changed(fenced, after)).containsExactly("fence-node2");
        assertThat(device(after, "fence-node2").parameter("username")).contains("root");
        assertThat(device(after, "fence-node2").parameter("lanplus")).isEmpty();
        assertThat(Setups.of(after).levels().getFirst().settings()).containsOnlyKeys(Setting.SECRET);
    }

    @Test
    void anotherPduForgetsTheOutlet() {
        FencingSetup setup = paste(Setups.of(fenced), 0, 2, "pdu-new");
        assertThat(FencingTable.of(setup).cell(new Position(0, 3)).state()).isEqualTo(Table.State.MISSING);
        Design after = paste(setup, 0, 3, "5\t10.0.9.105").result().design();
        assertThat(after.topology().named(Pdu.class, "pdu-new").flatMap(Pdu::rack)).contains(Designs.id("rack-a"));
        assertThat(levels(after, "node1")).contains("2 fence-pdu-new,fence-pdu-a2");
        assertThat(device(after, "fence-pdu-a1").parameter("pcmk_host_map")).contains("node3:2");
    }

    @Test
    void reorderingKeepsIdsAndTheWatchdogStaysLast() {
        Design after = Setups.of(fenced).moving(1, 0).result().design();
        assertThat(after.topology().elements().ids()).isEqualTo(fenced.topology().elements().ids());
        assertThat(levels(after, "node1")).containsExactly("1 fence-pdu-a1,fence-pdu-a2", "2 fence-node1");
        assertThat(Setups.of(fenced).adding(FencingMethod.WATCHDOG).moving(2, 0).levels().getLast().method())
                .isEqualTo(FencingMethod.WATCHDOG);
    }

    @Test
    void sbdWorksWithAWatchdogOrWithADisk() {
        Design watched = Setups.of(fenced).adding(FencingMethod.WATCHDOG).with(2, Setting.TIMEOUT, "15").result().design();
        assertThat(watched.topology().cluster().property("stonith-watchdog-timeout")).contains("30s");
        assertThat(watched.topology().cluster().sbd().orElseThrow().options()).containsEntry("SBD_WATCHDOG_TIMEOUT", "15");
        assertThat(device(watched, "watchdog").parameter("pcmk_host_list")).contains("node1,node2,node3");

        Design disk = Setups.of(watched).with(2, Setting.DISKS, "/dev/sdb").result().design();
        assertThat(disk.topology().cluster().property("stonith-watchdog-timeout")).isEmpty();
        assertThat(disk.topology().cluster().sbd().orElseThrow().disks()).containsExactly("/dev/sdb");
        assertThat(device(disk, "fence-sbd").parameter("devices")).contains("/dev/sdb");
        assertThat(levels(disk, "node1")).endsWith("3 fence-sbd");

        Design without = Setups.of(disk).removing(2).result().design();
        assertThat(without.topology().cluster()).isEqualTo(fenced.topology().cluster());
        assertThat(without.topology().elements().ids()).isEqualTo(fenced.topology().elements().ids());
    }

    @Test
    void eachNodeGetsTheMethodsThatSuitItsMachine() {
        Design design = Setups.everyMethod();
        assertThat(levels(design, "node3")).containsExactly("3 fence-hypervisor", "4 fence-scsi", "5 watchdog");
        assertThat(levels(design, "node2")).containsExactly("1 fence-node2", "2 fence-pdu-a1,fence-pdu-a2", "4 fence-scsi", "5 watchdog");
        assertThat(device(design, "fence-hypervisor").parameter("pcmk_host_map")).contains("node3:vm3");
        assertThat(device(design, "fence-scsi").meta("provides")).contains("unfencing");
        assertThat(FencingMethod.HYPERVISOR.agents()).contains("fence_vmware_rest").doesNotContain("fence_aws");
    }

    @Test
    void levelsByPatternAreReadOnlyUntilOverridden() {
        FencingLevel pattern =
                new FencingLevel(Designs.id("all"), "all", new FencingLevel.PatternTarget("node[12]"), "1", List.of("virt"), Foreign.NONE);
        Design design = Designs.cluster().nodes(3).fenceAt("virt", "fence_virsh", "node1", "node2", "node3").with(pattern).design();
        FencingSetup setup = Setups.of(design).adding(FencingMethod.WATCHDOG);
        assertThat(notices(setup)).containsExactly("LOCKED node1,node2");
        assertThat(FencingTable.of(setup).cell(new Position(0, 1)).editable()).isFalse();
        assertThat(levels(setup.result().design(), "node1")).containsExactly("1 virt");
        Design after = setup.with(Consent.OVERRIDE).result().design();
        assertThat(levels(after, "node1")).containsExactly("1 virt", "2 watchdog");
        assertThat(after.topology().find(pattern.id())).contains(pattern);
    }

    @Test
    void aNodeThatDiffersGetsTheLevelsOnRequest() {
        Design design = Edit.remove("", List.of(device(fenced, "fence-node2").id())).apply(fenced);
        FencingSetup setup = Setups.of(design);
        assertThat(notices(setup)).containsExactly("DIFFERENT node2");
        assertThat(changed(design, setup.with(Consent.ALL_NODES).result().design())).containsExactly("fence-node2", "fl-node2-1");
    }

    @Test
    void copyingAndMovingLeaveNoPduDeviceWithoutAHostMap() {
        Design moved = Changes.element(fenced, Designs.id("host2"), Host.class, host -> host.withPlace(Optional.of(Designs.id("rack-a"))));
        Stream<Offer> copies = fenced.topology().elements().stream()
                .flatMap(element -> Copying.paste(fenced, Copying.clip(fenced, List.of(element.id()))).stream());
        assertThat(Stream.concat(copies.map(copy -> copy.edit().apply(fenced)),
                Stream.of(Replugging.after(fenced.topology(), moved.topology()).orElseThrow().edit().apply(moved))))
                .allSatisfy(design -> assertThat(Facts.of(design.topology()).fencing().devices())
                        .filteredOn(device -> device.agent() == FenceAgent.OUTLET && device.ports().isEmpty()).extracting(FenceDevice::name)
                        .isEmpty());
    }

    @Test
    void conflictingValuesAreKeptAndFlagged() {
        FencingSetup setup = paste(Setups.of(fenced), 2, 3, "1");
        assertThat(FencingTable.of(setup).cell(new Position(0, 3)).state()).isEqualTo(Table.State.ERROR);
        assertThat(notices(setup)).containsExactly("CONFLICT node1,node3");
    }

    @Test
    void fencingIsEnabledOnlyOnRequest() {
        FencingSetup setup = Setups.of(Changes.property(fenced, "stonith-enabled", Optional.of("false")));
        assertThat(notices(setup)).containsExactly("DISABLED node1,node2,node3");
        assertThat(setup.with(Consent.ENABLE_FENCING).result().design().topology().cluster().property("stonith-enabled")).contains("true");
    }

    @Test
    void aPduWithoutAHostMapHidesNoErrorOfTheOtherRoomAndGetsItsMap() throws Exception {
        Design design = DesignFile.read(Path.of("src/test/resources/fencing/pdu-without-map.yaml")).design();
        assertThat(new Checker(RuleCatalogue.standard()).check(design).findings()).filteredOn(finding -> finding.rule().equals("DOM-02"))
                .flatExtracting(Finding::subjects).contains(design.topology().named(ClusterNode.class, "node2").orElseThrow().id());
        FencingSetup setup = paste(paste(Setups.of(design), 1, 4, "10.0.9.203"), 0, 7, "10.0.9.202\n10.0.9.204");
        Design after = setup.result().design();
        assertThat(device(after, "fence-pdu-1").parameter("pcmk_host_map")).contains("node1:1;node3:2;remote2:3;remote4:4");
        assertThat(levels(after, "remote3")).containsExactly("1 fence-remote3", "2 fence-pdu-3,fence-pdu-4");
        assertThat(new Checker(RuleCatalogue.standard()).check(after).findings()).extracting(Finding::rule).doesNotContain("FEN-24");
    }

    @Test
    void aLongWatchdogWaitRaisesTheFencingTimeout() {
        Design watched = Setups.of(fenced).adding(FencingMethod.WATCHDOG).with(2, Setting.TIMEOUT, "35").result().design();
        assertThat(watched.topology().cluster().property("stonith-timeout")).contains("120s");
    }

    @Test
    void aNewWatchdogOfARemoteNodeIsNamed() {
        FencingSetup setup = Setups.of(Designs.cluster().nodes(3).remote("r1").fenceEach().design()).adding(FencingMethod.WATCHDOG);
        assertThat(notices(setup)).containsExactly("REMOTE_WATCHDOG r1");
        assertThat(notices(Setups.of(setup.result().design()))).isEmpty();
    }
}
