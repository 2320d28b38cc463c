package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignFile;
import org.quorate.model.Design;
import org.quorate.simulate.Placement;

/// Where things run.
class PlacementTest {

    private static final String SAMPLE = "samples/review-me";

    /// The machine db has the name of its guest node, and Pacemaker connects to that all the same.
    @Test
    void aGuestNodeWithTheNameOfItsMachineIsConnected() {
        Answer answer = Answer.to("simulate", SAMPLE, "--fail", "host:shop2");
        assertThat(answer.lines("restarted")).singleElement().asString().startsWith("postgres on db");
        assertThat(answer.lines("moved")).singleElement().asString().contains("db on ");
    }

    @Test
    void crmSimulateSaysTheSame() {
        RealTool.require("crm_simulate");
        Answer answer = Answer.to("simulate", SAMPLE, "--fail", "fence-pdu", "--engine", "crm_simulate");
        assertThat(answer.code()).as(answer.err()).isZero();
        assertThat(answer.lines("moved")).isEmpty();
        assertThat(answer.lines("lost")).singleElement().asString().startsWith("fence-pdu");
    }

    @Test
    void whatAnAgentSetsIsThereWhereItRuns() {
        assertThat(Answer.to("simulate", "ping-rule.xml", "--fail", "vip").lines("lost"))
                .containsExactly("vip, which ran on n1: it has failed");
        assertThat(Answer.to("simulate", "ping-rule.xml", "--fail", "host:n1").lines("moved")).first().asString().contains("vip on n2");
        assertThat(Answer.to("simulate", "ping-rule.xml", "--fail", "vip").out()).doesNotContain("pingd");
        assertThat(Answer.to("simulate", "ping-attribute-of-nobody.xml", "--fail", "host:n1").out())
                .contains("gateway is not known: taken as set on no node");
    }

    /// What starts first starts elsewhere: the guest node is up only later.
    @Test
    void theDrawingShowsWhereThingsComeToRest() throws Exception {
        Design design = DesignFile.read(Path.of("src/test/resources/cases/address-drawn-elsewhere.yaml")).design();
        assertThat(Placement.estimate(Facts.of(design.topology())).node("vip")).contains("guest1");
    }

    @Test
    void whatCanRunNowhereIsAnErrorThatNamesTheConstraints() {
        assertThat(Answer.to("check", "banned-primitive.xml").lines("error"))
                .containsExactly("RES-22  web can run nowhere: a and b rule every node out for it.");
        assertThat(Answer.to("check", "banned-group.xml").lines("error"))
                .containsExactly("RES-22  web can run nowhere: a and b rule every node out for it.");
        assertThat(Answer.to("check", "drbd-not-promotable.xml").lines("error"))
                .containsExactly("RES-22  fs can run nowhere: it needs ms promoted, which never is (o1).");
    }

    @Test
    void whatIsSwitchedOffIsANoteAndWhatWaitsForItAWarning() {
        Answer answer = Answer.to("check", "target-role-stopped.xml");
        assertThat(answer.code()).isZero();
        assertThat(answer.lines("info")).isEmpty();
        assertThat(answer.lines("warning")).singleElement().asString().contains("RES-22", "db", "web");
        Answer byDefault = Answer.to("check", "default-stopped.xml");
        assertThat(byDefault.lines("info")).containsExactly("RES-22  A is switched off by target-role.");
        assertThat(byDefault.lines("error")).contains("FEN-17  f1 is disabled.", "FEN-17  f2 is disabled.");
    }

    @Test
    void whatWaitsForAnAttributeThatNobodySetsIsAWarning() {
        assertThat(Answer.to("check", "ping-attribute-of-nobody.xml").lines("warning")).filteredOn(line -> line.startsWith("RES-22"))
                .singleElement().asString().contains("gateway");
        assertThat(Answer.to("check", "ping-rule.xml").out()).doesNotContain("RES-22");
    }

    @Test
    void rulesReadWhatCountsInTheEnd() {
        assertThat(Answer.to("check", "template-dev.xml").out()).doesNotContain("FEN-48");
        assertThat(Answer.to("check", "util.xml").lines("error"))
                .contains("CAP-07  The utilization cpu=4.5 of A is no whole number, and counts as 4.");
        assertThat(Answer.to("check", "res07-clone-node-max.xml").out()).contains("RES-07");
        assertThat(Answer.to("check", "clone-node-max-of-pacemaker3.xml").out()).doesNotContain("RES-07");
    }

    @Test
    void aVirtualMachineThatMayMigrateDoesNotStop() {
        Answer alone = Answer.to("simulate", "vm-migrates.xml", "--do", "standby:n1");
        assertThat(alone.lines("migrated")).containsExactly("vm1 on n2, from n1");
        assertThat(alone.out()).contains("vm1 migrates live to n2.").doesNotContain("vm1 stops");
        Answer guests = Answer.to("simulate", "samples/three-node-remotes-guests.yaml", "--do", "standby:node1");
        assertThat(guests.lines("migrated")).containsExactly("remote1 on node2, vm-guest2 on node2, from node1");
        assertThat(guests.lines("restarted")).as("what runs in the guest runs on").isEmpty();
        assertThat(Answer.to("simulate", "vm-migrates.xml", "--fail", "host:n1").lines("moved")).first().asString().contains("vm1");
    }

    /// crm_simulate: Restart b:0, due to required A running
    @Test
    void aNodesReturnShowsWhatItRestarts() {
        Answer answer = Answer.to("simulate", "clone-not-interleaved.xml", "--do", "standby:n1", "--then", "unstandby:n1");
        assertThat(answer.lines("restarted")).containsExactly("b:1 on n2, b:2 on n3: they have to wait for A, which starts anew");
    }

    /// crm_simulate: Restart C, due to required A-clone running
    @ParameterizedTest
    @ValueSource(strings = {"builtin", "crm_simulate"})
    void whatWaitsForACloneStartsAnewWithTheInstanceBesideIt(String engine) {
        RealTool.require("crm_simulate");
        assertThat(Answer.to("simulate", "clone-before-one.xml", "--do", "crash:A@n1", "--engine", engine).lines("restarted"))
                .contains("C on n1: it has to wait for A-clone, which starts anew");
        assertThat(Answer.to("simulate", "clone-before-one.xml", "--do", "crash:A@n2", "--engine", engine).lines("restarted")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ordered-after-start-not-promote", "without-order", "colocated-without-role", "without-constraints"})
    void aFileSystemThatDoesNotWaitForItsDeviceIsAnError(String fault) {
        assertThat(Answer.to("check", "drbd-fs-" + fault + ".xml").lines("error"))
                .contains("RES-32  fs may start before drbd-clone is promoted, and cannot be mounted then.");
    }

    @Test
    void aCloneThatFollowsAnAddressIsAWarning() {
        assertThat(Answer.to("check", "clone-follows-primitive.xml").lines("warning"))
                .contains("RES-33  web-clone runs on one node alone, that of ip.");
    }

    @Test
    void startsThatWaitForEachOtherNeverHappen() {
        assertThat(Answer.to("simulate", "order-circle.xml").lines("stopped"))
                .containsExactly("x, y, z: they wait for each other to start");
        assertThat(Answer.to("check", "order-circle.xml").lines("error")).containsExactly("RES-01  x, y, z wait for each other.");
    }
}
