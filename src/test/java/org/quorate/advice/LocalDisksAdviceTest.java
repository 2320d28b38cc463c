package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.analysis.nodes.Node;
import org.quorate.cli.GoalCases;
import org.quorate.export.ExportOptions;
import org.quorate.export.pcs.OfflineBuild;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Ports;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Assumed;
import org.quorate.rules.DesignCheck;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.safety.CheckedDesign;

/// Data on the disks of nodes gets DRBD in a pair, and otherwise shared storage.
class LocalDisksAdviceTest {

    private static final String GUESTS = "drafts/kvm-pair-with-guests";
    private static final String FILES = "drafts/files-on-local-disk";

    /// @param edits pairs of an old and a new text
    private static Design draft(String name, String... edits) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/cases", name + ".yaml"));
        for (int i = 0; i < edits.length; i += 2) {
            assertThat(text).contains(edits[i]);
            text = text.replace(edits[i], edits[i + 1]);
        }
        return GoalCases.parsed(text);
    }

    /// Applies the plan, which must be one safe step that meets all goals and adds no warning.
    private static Design cured(Design draft) {
        Plan plan = Advise.goals(draft);
        assertThat(plan.advice()).singleElement().matches(advice -> !advice.isUnsafe(), "is safe");
        Design cured = plan.edit().orElseThrow().apply(draft);
        CheckedDesign checked = DesignCheck.of(Advise.CHECKER, cured);
        assertThat(checked.goals().required()).isNotEmpty().allMatch(cell -> cell.is(GoalVerdict.MET));
        assertThat(graveRules(checked.findings())).isSubsetOf(graveRules(Advise.CHECKER.check(draft).findings()));
        return cured;
    }

    private static List<String> graveRules(List<Finding> findings) {
        return findings.stream().filter(each -> each.severity() != Severity.INFO).map(Finding::rule).toList();
    }

    private static List<String> volumes(Topology topology) {
        return SharedVolume.in(topology).stream().map(volume -> "%s %s on %s".formatted(volume.lun().name(),
                volume.lun().device().orElse("-"), volume.copies().stream().map(ElementId::value).toList())).toList();
    }

    @Test
    void eachVmOfAPairGetsItsOwnDrbdResource() throws IOException {
        Topology after = cured(draft("data/local-disks")).topology();

        assertThat(volumes(after)).containsExactly("box1 /dev/drbd/by-res/box1/0 on [disk1, disk2]",
                "box2 /dev/drbd/by-res/box2/0 on [disk2, disk1]");
        assertThat(after.all(Clone.class)).hasSize(2).allSatisfy(clone -> assertThat(
                List.of("promotable", "notify", "clone-max", "promoted-max")).map(name -> clone.meta(name).orElseThrow())
                .containsExactly("true", "true", "2", "1"));
        assertThat(after.all(ColocationConstraint.class)).map(each -> each.resource() + " " + each.withRole().orElseThrow() + " " + each
                .with())
                .containsExactly("vm-box1 Promoted drbd-box1-clone", "vm-box2 Promoted drbd-box2-clone");
        assertThat(after.all(OrderConstraint.class)).map(each -> each.firstAction().orElseThrow() + " " + each.first() + " " + each.then())
                .containsExactly("promote drbd-box1-clone vm-box1", "promote drbd-box2-clone vm-box2");
    }

    @Test
    void theSetupOfDrbdIsManualWork() throws IOException {
        assertThat(Advise.first(draft("data/local-disks")).text()).contains("protocol C", "create-md", "resource-and-stonith",
                "box2 to /dev/drbd/by-res/box2/0 on n2", "Replicate the volume box2 from disk2 to disk1.",
                "Move the disks of box1 to /dev/drbd/by-res/box1/0.");
    }

    @Test
    void drbdBetweenTwoSitesNeedsNoStorageWitness() throws IOException {
        Plan plan = Advise.goals(draft("data/local-disks", "[host]", "[site]", "  hosts: [{name: n1..n2,",
                "  sites: [{name: room1..room2}]\n  hosts: [{name: n1..n2, watchdog: /dev/watchdog, place: \"room{n}\","));
        CheckedDesign after = plan.advice().getLast().after();

        assertThat(after.design().topology().all(Clone.class)).hasSize(2);
        assertThat(after.goals().required()).allMatch(GoalCell::isPromised).flatMap(GoalCell::conditions).map(Assumption::fact)
                .doesNotContain(MissingFact.WITNESS);
    }

    @Test
    void drbdStaysOffGuestNodesAndPcsBuildsIt(@TempDir Path folder) throws IOException {
        Design cured = cured(draft(GUESTS));
        Facts facts = Facts.of(cured.topology());

        assertThat(cured.topology().all(Clone.class)).hasSize(2).allSatisfy(clone -> {
            assertThat(facts.locations().allowed(clone)).map(Node::name).containsExactlyInAnyOrder("kvm1", "kvm2");
            assertThat(facts.locations().isLookedForEverywhere(clone)).isFalse();
        });
        assertThat(cured.topology().named(VirtualMachine.class, "guest1").orElseThrow().disks())
                .containsExactly("/dev/drbd/by-res/guest1/0");
        OfflineBuild.assertBuilds(cured, new PcsExporter().export(cured, ExportOptions.DEFAULT).text(), folder);
    }

    @Test
    void liveMigrationGetsTwoPrimaries() throws IOException {
        Design cured = cured(draft("data/local-disks", "machine: ", "meta: {allow-migrate: \"true\"}, machine: "));

        assertThat(cured.topology().all(Clone.class)).map(Clone::promotedMax).containsExactly(2, 2);
    }

    @Test
    void colocatedVmsShareOneDrbdResource() throws IOException {
        Design cured = cured(draft("data/local-disks", "  fencing:",
                "  constraints: [{colocation: both, resource: vm-box2, with: vm-box1, score: INFINITY}]\n  fencing:"));

        assertThat(cured.topology().all(VirtualMachine.class)).flatMap(VirtualMachine::disks)
                .containsExactly("/dev/drbd/by-res/box1/0", "/dev/drbd/by-res/box1/1");
    }

    @Test
    void aFileSystemGetsTheDrbdDeviceAndALogicalVolumeKeepsItsPath() throws IOException {
        Topology after = cured(draft(FILES)).topology();

        assertThat(volumes(after)).containsExactly("docs /dev/drbd/by-res/files/0 on [disk1, n2-disks]", "vgmail - on [disk1, n2-disks]");
        assertThat(after.all(Primitive.class).flatMap(each -> each.parameter("device").stream()))
                .containsExactly("/dev/drbd/by-res/files/0", "/dev/vgmail/spool");
    }

    @Test
    void threeHostsGetAnArrayWithAPlacePowerAndCables() throws IOException {
        Design draft = draft(GUESTS, "kvm1..kvm2", "kvm1..kvm3");
        Topology after = cured(draft).topology();
        SharedStorage array = after.named(SharedStorage.class, "san-1").orElseThrow();

        assertThat(after.all(VirtualMachine.class)).allMatch(vm -> vm.storage().equals(List.of(array.id())));
        assertThat(array.place()).contains(ElementId.of("rack1"));
        assertThat(array.supplies()).map(supply -> supply.source().orElseThrow().value()).containsExactlyInAnyOrder("feed-a", "feed-b");
        assertThat(array.ports()).map(port -> port.through().orElseThrow().value()).containsExactlyInAnyOrder("sw1", "sw2");
        assertThat(after.all(Host.class)).allMatch(host -> Ports.on(host, array.ports().getFirst().network()).size() == 2);
        assertThat(Advise.first(draft).edit().assumed()).contains(new Assumed("storage protocol", "iSCSI", List.of("san-1")),
                new Assumed("storage subnet", "10.0.3.0/24"));
    }

    @Test
    void aPairUsesTheArrayThatItHasAndMirrorsIt() throws IOException {
        Topology after = cured(draft(FILES, "  storage:\n", "  storage:\n    - {name: shelf, protocol: FC}\n")).topology();

        assertThat(volumes(after)).containsExactly("docs /dev/mapper/docs on [shelf, san-1]", "vgmail - on [shelf, san-1]");
        assertThat(after.named(SharedStorage.class, "shelf").orElseThrow().luns()).map(Lun::size).contains(Optional.of(500));
        assertThat(after.named(Primitive.class, "docs-fs").orElseThrow().parameter("device")).contains("/dev/mapper/docs");
        assertThat(after.all(Clone.class)).isEmpty();
    }

    @Test
    void aVmThatStaysOnOneHostKeepsItsDisks() throws IOException {
        Design cured = cured(draft("data/local-disks", "{survive", "{services: [vm-box1], survive", "  fencing:",
                "  constraints: [{location: home, resource: vm-box2, node: n1, score: -INFINITY}]\n  fencing:"));

        assertThat(volumes(cured.topology())).containsExactly("box1 /dev/drbd/by-res/box1/0 on [disk1, disk2]");
    }
}
