package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Listings;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.SimulateAnswer;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.RuleVerdict;
import org.quorate.simulate.Placement;

/// Where things run.
class PlacementTest {

    private static final String SAMPLE = "samples/review-me";

    /// The machine db has the name of its guest node, and Pacemaker connects to that all the same.
    @Test
    void aGuestNodeWithTheNameOfItsMachineIsConnected() {
        SimulateAnswer answer = SimulateAnswer.to(SAMPLE, "--fail", "host:shop2");
        assertThat(answer.resources("restarted")).containsExactly("postgres db>db machine-restarted");
        assertThat(answer.resources("moved")).contains("db shop2>shop1 node-gone");
    }

    @Test
    void crmSimulateSaysTheSame() {
        RealTool.require("crm_simulate");
        SimulateAnswer answer = SimulateAnswer.to(SAMPLE, "--fail", "fence-pdu", "--engine", "crm_simulate");
        assertThat(answer.code()).isZero();
        assertThat(answer.resources("moved")).isEmpty();
        assertThat(answer.resources("lost")).containsExactly("fence-pdu shop1>- failed");
    }

    @Test
    void whatAnAgentSetsIsThereWhereItRuns() {
        assertThat(SimulateAnswer.to("ping-rule.xml", "--fail", "vip").resources("lost"))
                .containsExactly("vip n1>- failed");
        assertThat(SimulateAnswer.to("ping-rule.xml", "--fail", "host:n1").resources("moved")).contains("vip n1>n2 node-gone");
        assertThat(SimulateAnswer.to("ping-rule.xml", "--fail", "vip").assumed()).doesNotContainKey("pingd");
        assertThat(SimulateAnswer.to("ping-attribute-of-nobody.xml", "--fail", "host:n1").assumed()).containsKey("gateway");
    }

    /// What starts first starts elsewhere: the guest node is up only later.
    @Test
    void theDrawingShowsWhereThingsComeToRest() throws Exception {
        Design design = DesignFile.read(Path.of("src/test/resources/cases/address-drawn-elsewhere.yaml")).design();
        assertThat(Placement.estimate(Facts.of(design.topology())).node("vip")).contains("guest1");
    }

    @Test
    void whatCanRunNowhereIsAnErrorThatNamesTheConstraints() {
        runsNowhere("banned-primitive.xml", "banned", "web", "a", "b");
        runsNowhere("banned-group.xml", "banned", "web", "a", "b");
        runsNowhere("drbd-not-promotable.xml", "dependency", "fs", "ms", "o1");
    }

    private static void runsNowhere(String file, String caseId, String... names) {
        CheckAnswer answer = CheckAnswer.to(file);

        assertThat(answer.errors()).hasSize(1);
        assertThat(answer.only("RES-22").states(names).severity()).isEqualTo("error");
        assertThat(RuleVerdict.of("RES-22", Listings.cases(file)).first().caseId()).contains(caseId);
    }

    @Test
    void whatIsSwitchedOffIsANoteAndWhatWaitsForItAWarning() {
        CheckAnswer answer = CheckAnswer.to("target-role-stopped.xml");
        assertThat(answer.code()).isZero();
        assertThat(answer.with(Severity.INFO)).isEmpty();
        assertThat(answer.warnings()).hasSize(1);
        assertThat(answer.only("RES-22").states("db", "web").severity()).isEqualTo("warning");
        CheckAnswer byDefault = CheckAnswer.to("default-stopped.xml");
        assertThat(byDefault.with(Severity.INFO)).containsExactly("RES-22 A");
        assertThat(byDefault.errors()).contains("FEN-17 f1", "FEN-17 f2");
    }

    @Test
    void whatWaitsForAnAttributeThatNobodySetsIsAWarning() {
        assertThat(CheckAnswer.to("ping-attribute-of-nobody.xml").only("RES-22").states("gateway").severity()).isEqualTo("warning");
        assertThat(CheckAnswer.to("ping-rule.xml").rules()).doesNotContain("RES-22");
    }

    @Test
    void rulesReadWhatCountsInTheEnd() {
        assertThat(CheckAnswer.to("template-dev.xml").rules()).doesNotContain("FEN-48");
        assertThat(CheckAnswer.to("util.xml").of("CAP-07")).filteredOn(finding -> finding.objects().equals(List.of("A"))).singleElement()
                .satisfies(finding -> assertThat(finding.states("cpu=4.5").severity()).isEqualTo("error"));
        assertThat(CheckAnswer.to("res07-clone-node-max.xml").rules()).contains("RES-07");
        assertThat(CheckAnswer.to("clone-node-max-of-pacemaker3.xml").rules()).doesNotContain("RES-07");
    }

    @Test
    void aVirtualMachineThatMayMigrateDoesNotStop() {
        SimulateAnswer alone = SimulateAnswer.to("vm-migrates.xml", "--do", "standby:n1");
        assertThat(alone.resources("migrated")).containsExactly("vm1 n1>n2 node-gone");
        assertThat(alone.steps("machines")).hasSize(1);
        assertThat(alone.steps("stop")).noneMatch(step -> step.path("text").asString().contains("vm1"));
        SimulateAnswer guests =
                SimulateAnswer.to("src/test/resources/fixed-designs/three-node-remotes-guests.yaml", "--do", "standby:node1");
        assertThat(guests.resources("migrated")).containsExactly("remote1 node1>node2 node-gone", "vm-guest2 node1>node2 node-gone");
        assertThat(guests.resources("restarted")).as("what runs in the guest runs on").isEmpty();
        assertThat(SimulateAnswer.to("vm-migrates.xml", "--fail", "host:n1").resources("moved")).contains("vm1 n1>n2 node-gone");
    }

    /// crm_simulate: Restart b:0, due to required A running
    @Test
    void aNodesReturnShowsWhatItRestarts() {
        SimulateAnswer answer = SimulateAnswer.to("clone-not-interleaved.xml", "--do", "standby:n1", "--then", "unstandby:n1");
        assertThat(answer.resources("restarted")).containsExactly("b:1 n2>n2 needed-starts-anew", "b:2 n3>n3 needed-starts-anew");
    }

    /// crm_simulate: Restart C, due to required A-clone running
    @ParameterizedTest
    @ValueSource(strings = {"builtin", "crm_simulate"})
    void whatWaitsForACloneStartsAnewWithTheInstanceBesideIt(String engine) {
        RealTool.require("crm_simulate");
        assertThat(SimulateAnswer.to("clone-before-one.xml", "--do", "crash:A@n1", "--engine", engine).resources("restarted"))
                .contains("C n1>n1 needed-starts-anew");
        assertThat(SimulateAnswer.to("clone-before-one.xml", "--do", "crash:A@n2", "--engine", engine).resources("restarted")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ordered-after-start-not-promote", "without-order", "colocated-without-role", "without-constraints"})
    void aFileSystemThatDoesNotWaitForItsDeviceIsAnError(String fault) {
        assertThat(CheckAnswer.to("drbd-fs-" + fault + ".xml").errors())
                .contains("RES-32 fs drbd-clone");
    }

    @Test
    void aCloneThatFollowsAnAddressIsAWarning() {
        assertThat(CheckAnswer.to("clone-follows-primitive.xml").warnings())
                .contains("RES-33 web-clone c");
    }

    @Test
    void startsThatWaitForEachOtherNeverHappen() {
        assertThat(SimulateAnswer.to("order-circle.xml").resources("idle"))
                .containsExactly("x ->- circle", "y ->- circle", "z ->- circle");
        assertThat(CheckAnswer.to("order-circle.xml").only("RES-01").states("x", "y", "z").severity()).isEqualTo("error");
    }
}
