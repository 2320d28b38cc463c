package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.cli.GoalCases;
import org.quorate.export.ExportOptions;
import org.quorate.export.pcs.OfflineBuild;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Ports;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Assumed;
import org.quorate.simulate.fencing.FencingBuilder;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.safety.CheckedDesign;

/// First drafts that need SBD disks or a third place are finished by one safe plan.
class SbdAdviceTest {

    private static final String RACKS = "remote-racks-need-sbd-disk";

    /// @param replacements pairs of a text and its replacement
    private static Design draft(String name, String... replacements) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/cases/drafts", name + ".yaml"));
        for (int i = 0; i < replacements.length; i += 2) {
            assertThat(text).contains(replacements[i]);
            text = text.replace(replacements[i], replacements[i + 1]);
        }
        return GoalCases.parsed(text);
    }

    /// Returns the last step of a plan that leaves no error.
    private static Advice finished(Design draft) {
        Plan plan = Advise.goals(draft);
        String text = plan.proposals().stream().map(Proposal::text).toList().toString();
        assertThat(plan.advice()).as(text).isNotEmpty().noneMatch(Advice::isUnsafe);
        CheckedDesign result = plan.advice().getLast().after();
        assertThat(result.goals().misses()).as(text).isEmpty();
        assertThat(result.findings()).as(text).noneMatch(finding -> finding.severity() == Severity.ERROR);
        assertThat(plan.edit().orElseThrow().apply(draft).topology().cluster().sbd()).isEqualTo(result.design().topology().cluster().sbd());
        return plan.advice().getLast();
    }

    private static List<SharedStorage> withSbdDisks(Facts facts) {
        List<String> disks = facts.sbd().disks().value().orElseThrow();
        return facts.topology().all(SharedStorage.class)
                .filter(array -> array.luns().stream().anyMatch(lun -> disks.stream().anyMatch(lun::holds))).toList();
    }

    private static void assertDiskIsLastLevel(Facts facts) {
        assertThat(facts.nodes().all())
                .allSatisfy(node -> assertThat(facts.fencing().levels(node.name()).getLast().devices()).containsExactly("fence-sbd"));
    }

    @Test
    void remoteNodesInRacksGetThreeDisksSoThatNoArrayResetsThem() throws IOException {
        Advice advice = finished(draft(RACKS));
        Facts facts = advice.after().facts();

        assertDiskIsLastLevel(facts);
        assertThat(withSbdDisks(facts)).extracting(SharedStorage::name).containsExactly("array", "sbd-target", "sbd-target-2");
        assertThat(facts.sbd().disks().value().orElseThrow()).as("no existing volume is overwritten").doesNotContain(
                "/dev/disk/by-id/spare");
        assertThat(advice.edit().assumed()).extracting(Assumed::what).contains("SBD disk");
        assertThat(advice.text()).contains("pcs cluster stop --all", "sbd query-watchdog", "Without sbd_remote")
                .doesNotContain("cannot verify sbd");
    }

    private static Design withOneDisk() throws IOException {
        StringBuilder rest = new StringBuilder("""
                    - primitive: fence-sbd
                      agent: stonith:fence_sbd
                      parameters: {devices: /dev/disk/by-id/spare, pcmk_host_list: "n1,n2,n3,r1,r2"}
                  sbd: {disks: [/dev/disk/by-id/spare], options: {SBD_DELAY_START: "yes"}, header: {watchdog: 15, msgwait: 30}}
                  fencingLevels:
                """);
        for (String node : List.of("n1", "n2", "n3", "r1", "r2")) {
            rest.append("    - {level: %1$s-1, node: %1$s, index: 1, devices: [fence-%1$s]}\n".formatted(node));
            rest.append("    - {level: %1$s-2, node: %1$s, index: 2, devices: [fence-sbd]}\n".formatted(node));
        }
        return draft(RACKS, "  constraints:", rest + "  constraints:");
    }

    @Test
    void aPromiseSaysThatItReliesOnTheExistingSbdOfRemoteNodes() throws IOException {
        Design stricter = withOneDisk().withGoals(GoalCases.parsed("quorate: 7\ngoals: [{survive: [storage]}]").goals());

        assertThat(finished(stricter).promise().text()).contains("cannot verify sbd");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"rooms | watchdog 35s, stonith-watchdog-timeout 70s and stonith-timeout 91s",
            "rooms-with-remotes | watchdog 15s, msgwait 30s and stonith-timeout 67s"})
    void timeoutsAreThoseOfCrmshAndAreMarkedAsAssumed(String name, String timeouts) throws IOException {
        Plan plan = Advise.goals(draft("../chosen-settings/" + name));
        assertThat(plan.edit().orElseThrow().assumed()).containsOnlyOnce(new Assumed("SBD timeouts", timeouts));
    }

    @Test
    void anArrayThatFailsWithARackGetsDisksInTwoOtherRacks() throws IOException {
        Facts facts = finished(draft(RACKS, "array, place: hall", "array, place: rack1")).after().facts();

        assertThat(withSbdDisks(facts)).extracting(SharedStorage::place).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    void aGoalForStorageGetsThreeDisks() throws IOException {
        Design stricter = withOneDisk().withGoals(draft(RACKS, "[rack]", "[rack, storage]").goals());

        assertThat(withSbdDisks(finished(stricter).after().facts())).hasSize(3);
    }

    @Test
    void noDiskIsOnAFileServerOrInsideAHost() throws IOException {
        Design design = draft(RACKS, "storage: [{name: array, place: hall, protocol: iSCSI",
                "storage: [{name: ssd, place: n3}, {name: filer, place: hall, protocol: NFS");

        assertThat(withSbdDisks(finished(design).after().facts())).extracting(SharedStorage::name).isNotEmpty()
                .allMatch(name -> name.startsWith("sbd-target"));
    }

    @Test
    void aDiskReplacesDisklessSbdThatLeavesOutTheRemoteNodes() throws IOException {
        Design design = draft(RACKS);
        Design diskless = new FencingBuilder(design).addWatchdog(Facts.of(design.topology()).nodes().clusterNodes()).build();

        Facts facts = finished(diskless).after().facts();

        assertDiskIsLastLevel(facts);
        assertThat(facts.sbd().waits()).isFalse();
        assertThat(facts.sbd().messageWait()).contains(30_000L);
        assertThat(facts.fencing().device("watchdog")).isEmpty();
    }

    @Test
    void twoVotesOnOneHypervisorAreSeparatedAndGetADisk() throws IOException {
        Facts facts = finished(draft("two-votes-on-one-hypervisor")).after().facts();

        assertThat(facts.topology().all(VirtualMachine.class).map(VirtualMachine::host)).doesNotHaveDuplicates();
        assertThat(facts.nodes().all()).allMatch(node -> facts.fencing().isByDisk(node) == node.isClusterNode());
    }

    @Test
    void nodesOnVmwareGetADiskAndTheLimitsOfItsSupport() throws IOException {
        Advice advice = finished(draft("pair-on-vmware"));

        assertDiskIsLastLevel(advice.after().facts());
        assertThat(advice.text()).contains("virtual watchdog", "vSphere 7", "Red Hat");
        assertThat(finished(draft("pair-on-vmware", "RHEL 9.4", "Debian 12")).text()).doesNotContain("Red Hat");
    }

    @Test
    void twoRoomsGetOneThirdPlaceThatPcsCanBuild(@TempDir Path folder) throws IOException {
        CheckedDesign result = finished(draft("two-rooms-mirrored")).after();
        Topology topology = result.design().topology();
        List<Optional<ElementId>> sites = topology.all(Site.class).map(site -> Optional.of(site.id())).toList();
        List<SharedStorage> disks = withSbdDisks(result.facts());

        assertDiskIsLastLevel(result.facts());
        assertThat(disks).extracting(SharedStorage::place).hasSize(3).isEqualTo(sites);
        assertThat(disks.getFirst().luns().getFirst().witness()).isEqualTo(sites.getLast());
        assertThat(topology.quorumDevice()).as("the disks break the tie between two nodes").isEmpty();
        assertThat(disks.getLast().supplies()).isNotEmpty();
        assertThat(topology.all(Host.class)).allMatch(host -> !Ports.on(host, ElementId.of("iscsi")).isEmpty());
        assertThat(result.goals().cells()).allMatch(cell -> cell.requirement().isEmpty() || cell.is(GoalVerdict.MET));
        assertThat(result.findings()).extracting(Finding::rule).doesNotContain("FEN-44", "FEN-54");
        OfflineBuild.assertBuilds(result.design(), new PcsExporter().export(result.design(), ExportOptions.DEFAULT).text(), folder);
    }
}
