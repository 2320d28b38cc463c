package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Listings;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.SimulateAnswer;
import org.quorate.finding.Fix;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.RuleVerdict;

/// Checks that findings, predictions and the fencing matrix agree about the targets of fence devices.
class FenceTargetCasesTest {

    private static final String CASES = "src/test/resources/cases/targets/";

    @ParameterizedTest
    @CsvSource({"fix-drops-other-targets, birch, true", "fix-drops-other-targets, cedar, false", "two-target-lists, birch, false",
            "two-target-lists, cedar, false", "plugin-list-with-vm-names, birch, true", "fix-misses-target-parameter, cedar, false",
            "unknown-targets-called-error, a1, true", "hyphen-in-fence-parameter, a3, true"})
    void allAnswersAgree(String name, String node, boolean isFenced) {
        assertThat(CheckAnswer.to(CASES + name).errors().stream().noneMatch(error -> error.endsWith("node:" + node))).isEqualTo(isFenced);
        assertThat(SimulateAnswer.to(CASES + name, "--fail", node).fenced()).hasSize(isFenced ? 1 : 0);
        assertThat(verdict(design(name), node).isPossible()).isEqualTo(isFenced);
    }

    @ParameterizedTest
    @CsvSource({"fix-drops-other-targets, FEN-03, kvm, hostlist, alder birch cedar",
            "fix-misses-target-parameter, FEN-09, bmc-3, hostname, cedar"})
    void aFixEditsThePluginsOwnList(String name, String rule, String device, String parameter, String value) {
        Design design = design(name);
        Fix fix = RuleVerdict.of(rule, design).first().fixes().getFirst();
        Design fixed = fix.edit().apply(design);

        assertThat(device(fixed, device).parameter(parameter)).contains(value);
        assertThat(List.of("alder", "birch", "cedar")).allMatch(node -> verdict(fixed, node).isPossible());
    }

    @Test
    void theFindingNamesTheOnlyListThatHasTheNode() {
        RuleVerdict.of("FEN-03", design("two-target-lists")).cites("hostlist");
    }

    @Test
    void renamingAndDeletingANodeUpdateThePluginsList() {
        Design design = design("plugin-list-with-vm-names");
        ClusterNode birch = design.topology().named(ClusterNode.class, "birch").orElseThrow();

        assertThat(device(Edit.rename(birch.id(), "oak").apply(design), "kvm").parameter("hostlist"))
                .contains("alder:vm1 oak:vm2 cedar:vm3");
        assertThat(device(Edit.remove("", List.of(birch.id())).apply(design), "kvm").parameter("hostlist")).contains("alder:vm1 cedar:vm3");
        Edit removeAll = Edit.remove("", design.topology().all(ClusterNode.class).map(ClusterNode::id).toList());
        assertThat(removeAll.apply(design).topology().fenceDevices()).isEmpty();
    }

    @Test
    void renamingANodeUpdatesTheListOfATemplate() {
        Design design = Listings.text("""
                node 1: a
                node 2: b
                rsc_template virt stonith:external/libvirt params hostlist="a b"
                primitive kvm @virt
                """);

        Design renamed = Edit.rename(design.topology().named(ClusterNode.class, "b").orElseThrow().id(), "c").apply(design);

        assertThat(Facts.of(renamed.topology()).fencing().devices().getFirst().targets()).containsExactly("a", "c");
    }

    @Test
    void unknownTargetsAreOneWarning() {
        CheckAnswer answer = CheckAnswer.to(CASES + "unknown-targets-called-error");

        assertThat(answer.errors()).isEmpty();
        assertThat(answer.warnings()).containsExactly("FEN-53 tell-nova", "REM-33 resource:cpu1");
    }

    @Test
    void aHyphenIsNoMistake() {
        assertThat(CheckAnswer.to(CASES + "hyphen-in-fence-parameter").rules()).doesNotContain("RES-20");
    }

    @Test
    void resourcesNeedFencingAlsoIfNoClusterNodeIsNamed() {
        assertThat(CheckAnswer.to(CASES + "no-nodes-no-fencing.sh", "--assume", "rest=none").rules()).contains("FEN-02");
        assertThat(CheckAnswer.to(CASES + "no-nodes-no-fencing.sh").code()).isZero();
    }

    @Test
    void outletsThatRebootInTurnLeaveTheNodeRunning() {
        assertThat(CheckAnswer.to(CASES + "pdu-off-reboots.sh").errors()).singleElement().asString().startsWith("FEN-64");
        assertThat(SimulateAnswer.to(CASES + "pdu-off-reboots.sh", "--do", "split:n1/n2+n3").warnings()).contains("pretended");
        assertThat(verdict(Listings.cases("targets/pdu-off-reboots.sh"), "n1").reasons()).extracting(Verdict.Reason::cause)
                .containsExactly(Verdict.Cause.PRETENCE);
    }

    private static Design design(String name) {
        return Listings.cases("targets/" + name + "/crm.txt", "targets/" + name + "/corosync.conf");
    }

    private static Primitive device(Design design, String name) {
        return design.topology().named(Primitive.class, name).orElseThrow();
    }

    private static Verdict verdict(Design design, String node) {
        return FencingMatrix.of(Facts.of(design.topology())).row(node).orElseThrow().verdict();
    }
}
