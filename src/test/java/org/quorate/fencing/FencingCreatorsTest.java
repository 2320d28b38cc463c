package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.CorpusDesigns;
import org.quorate.Designs;
import org.quorate.advice.Advise;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.compose.copying.Copying;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.fencing.FencingMethod;
import org.quorate.compose.fencing.FencingSetup;
import org.quorate.compose.fencing.FencingTable;
import org.quorate.compose.fencing.PlannedLevel.Setting;
import org.quorate.compose.fencing.Setups;
import org.quorate.compose.table.Table;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.template.Templates;

/// Checks that the dialog, wizard, palette, fixes and templates create the same, working fencing.
class FencingCreatorsTest {

    private static final Path CASES = Path.of("src/test/resources/fencing");

    private static Design read(String name) throws Exception {
        return DesignFile.read(CASES.resolve(name)).design();
    }

    private static FencingSetup dialog(Design design) {
        return FencingSetup.of(design, Facts.of(design.topology()));
    }

    private static Design fixed(Design design, String rule) {
        return OfferedChange.fixes(design, Facts.of(design.topology())).stream().filter(fix -> fix.source().equals(rule)).findFirst()
                .orElseThrow().edit().apply(design);
    }

    private static List<String> rules(Design design) {
        return OfferedChange.CHECKER.check(design).findings().stream().map(Finding::rule).toList();
    }

    @Test
    void theDialogTheWizardAndTheFixWriteTheSameWatchdogFencing() throws Exception {
        Design design = read("watchdog.yaml");
        Design byDialog = dialog(design).adding(FencingMethod.WATCHDOG).result().design();
        assertThat(Setups.levels(byDialog, "node2")).containsExactly("1 fence-node2", "2 watchdog");
        assertThat(byDialog.topology().cluster().sbd().orElseThrow().options()).containsEntry("SBD_DELAY_START", "yes");
        Design byAdvice = Advise.finding(design, "DOM-02").edit().orElseThrow().apply(design);
        assertThat(byAdvice.info().listedTasks()).as("the open work, which only advice saves").anyMatch(task -> task.text().contains(
                "watchdog"));
        assertThat(byAdvice).isEqualTo(byDialog.withInfo(byDialog.info().withTasks(byAdvice.info().listedTasks())));
    }

    @Test
    void addingALevelKeepsAMixedLevel() throws Exception {
        Design design = CorpusDesigns.cibs(CASES.resolve("mixed-first-level.xml")).findFirst().orElseThrow().getValue();
        assertThat(dialog(design).adding(FencingMethod.PDU).result().changesDesign()).isFalse();
        Design after = dialog(design).adding(FencingMethod.WATCHDOG).result().design();
        assertThat(Setups.levels(after, "n3")).containsExactly("1 ipmi-n3,san-port", "3 watchdog");
        assertThat(Setups.levels(after, "n1")).containsExactly("1 ipmi-n1", "3 watchdog");
    }

    @Test
    void aNewLevelPrecedesTheWatchdog() {
        Design watched = dialog(Setups.fenced()).adding(FencingMethod.WATCHDOG).result().design();
        Design after = dialog(watched).adding(FencingMethod.SCSI).with(2, Setting.DISKS, "/dev/sdb").result().design();
        assertThat(Setups.levels(after, "node1")).endsWith("3 fence-scsi", "4 watchdog");
    }

    @Test
    void theShortFormWithPdusKeepsItsRaceAndTheFixSuitsTheVersion() throws Exception {
        Primitive device = Setups.device(fixed(read("version-delay.yaml"), "FEN-28"), "fence-pdu1");
        assertThat(device.parameter(DeviceDelays.BASE)).isEmpty();
        assertThat(device.parameter(DeviceDelays.MAX)).contains("15s");
    }

    @Test
    void twoNodesGetADelayAndAreNotOfferedDisklessSbd() {
        FencingSetup setup = FencingTable.of(dialog(Setups.rooms(2).design())).with(new Table.Position(0, 1), "10.0.9.1")
                .with(new Table.Position(1, 1), "10.0.9.2").setup();
        assertThat(Setups.device(setup.result().design(), "fence-node1").parameter(DeviceDelays.BASE)).contains("10s");
        assertThat(setup.sbdMethod()).contains(FencingMethod.SBD_DISK);
    }

    @Test
    void diskSbdGetsTimeToFence() {
        Design design = Designs.cluster().nodes(2).qdevice("ffsplit").fenceEach().design();
        Design after = dialog(design).adding(FencingMethod.SBD_DISK).with(1, Setting.DISKS, "/dev/sdb").result().design();
        assertThat(after.topology().cluster().sbd().orElseThrow().header()).containsEntry("msgwait", 70);
        assertThat(rules(after)).doesNotContain("FEN-40");
    }

    @Test
    void everyAgentOfTheDialogGetsParametersThatItAccepts() {
        Design bare = Designs.cluster().named("bare").nodes(3).links(2).design();
        List<String> warnings = new ArrayList<>();
        for (FencingMethod method : List.of(FencingMethod.IPMI, FencingMethod.PDU, FencingMethod.HYPERVISOR)) {
            for (String agent : method.agents()) {
                Design after = filled(dialog(bare).withMethod(0, method).with(0, Setting.AGENT, agent));
                assertThat(after.topology().fenceDevices()).as(agent).isNotEmpty();
                // FEN-51: one PDU is a weakness of the hardware.
                FencingLaws.warnings(after).filter(finding -> !finding.rule().equals("FEN-51"))
                        .forEach(finding -> warnings.add(agent + " " + finding.rule() + " " + finding.message()));
            }
        }
        assertThat(String.join("\n", warnings)).isEmpty();
    }

    private static Design filled(FencingSetup setup) {
        FencingTable table = FencingTable.of(setup);
        for (int row = 0; row < table.rowCount(); row++) {
            for (int column = 0; column < table.columns().size(); column++) {
                Table.Position at = new Table.Position(row, column);
                if (table.cell(at).state() == Table.State.MISSING) {
                    table = table.with(at, (table.cell(at).hint().equals("Address") ? OfferedChange.ENTERED : "") + (row + 1));
                }
            }
        }
        return table.setup().result().design();
    }

    @Test
    void templatesGiveTheirPdusACommunity() {
        Templates.all().forEach(template -> assertThat(template.create(Map.of()).topology().fenceDevices())
                .filteredOn(device -> device.agent().type().equals(FenceDevices.PDU_AGENT)).isNotEmpty().allSatisfy(device -> {
                    assertThat(DeviceParameters.secret(device)).contains("pdu-community");
                    assertThat(DeviceParameters.user(device)).isEmpty();
                }));
    }

    @Test
    void aCopiedNodeJoinsTheWatchdogDeviceAndGetsNoPortOfItsOriginal() {
        Design design = Designs.cluster().hosts(3).fenceAt("san", "fence_brocade").param("san", FenceTargets.HOST_MAP, "node3:7")
                .sbd().fence("watchdog", "fence_watchdog", "node3").level("node3", 1, "san").level("node3", 2, "watchdog").design();
        Design after = Copying.duplicate(design, List.of(Designs.id("host3")), Design.EMPTY).orElseThrow().edit().apply(design);
        assertThat(Facts.of(after.topology()).fencing().covering("node4")).extracting(FenceDevice::name).containsExactly("watchdog");
        assertThat(Setups.levels(after, "node4")).containsExactly("2 watchdog");
    }

    @Test
    void aRestrictionToClusterNodesAlsoEndsTheProbes() {
        Design design = Designs.cluster().hosts(3).remote("remote1").fenceEach().resource("web", "ocf:heartbeat:nginx").design();
        assertThat(rules(fixed(design, "REM-22"))).doesNotContain("REM-22", "RES-19");
        PaletteDrop.of(design, Facts.of(design.topology()), PaletteItem.GUEST_NODE, Optional.empty()).choices()
                .forEach(offer -> assertThat(rules(offer.edit().apply(design))).doesNotContain("RES-19"));
    }

    @Test
    void theFixForANewNodeAlsoGivesItThePduLevelOfItsRack() {
        FencingSetup all = dialog(Setups.fenced());
        Design without = all.forNodes(all.nodes().subList(2, 3)).removing(1).removing(0).result().design();
        assertThat(Setups.levels(fixed(without, "FEN-03"), "node3")).containsExactly("1 fence-node3", "2 fence-pdu-a1,fence-pdu-a2");
    }
}
