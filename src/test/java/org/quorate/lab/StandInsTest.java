package org.quorate.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.operations.OperationTimes;
import org.quorate.model.Primitive;
import org.quorate.model.TypicalTimes;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;

class StandInsTest {

    private long now;
    private final Facts facts = LabPlanTest.plan("src/test/resources/fixed-designs/three-node-remotes-guests.yaml").facts();
    private final Journal journal = new Journal(() -> now);
    private final Hardware hardware = new Hardware(facts);
    private final ResourceStandIns resources = new ResourceStandIns(facts, hardware, journal);
    private final FenceStandIns fencing = new FenceStandIns(facts, hardware, resources, journal);
    private final LabMachine node1 = hardware.machine("node1").orElseThrow();

    @ParameterizedTest
    @CsvSource({"host:node1/bmc, fence-node1", "sw-m1, fence-node1", "rack-a, fence-node1", "feed-a, fence-pdu-a1", "sw-m2, fence-pdu-a1"})
    void aDeviceFailsWithItsHardware(String failure, String device) throws Exception {
        apply(failure);
        assertThat(fence("reboot", device)).isEqualTo(Reply.ERROR);
        apply("return:" + failure);
        assertThat(fence("reboot", device)).isEqualTo(Reply.SUCCESS);
    }

    @Test
    void aHostRunsUntilBothOutletsAreOffAndStaysDownUntilItReturns() throws Exception {
        fence("off", "fence-pdu-a1");
        assertThat(hardware.canRun(node1)).isTrue();
        fence("off", "fence-pdu-a2");
        fence("on", "fence-pdu-a1");
        assertThat(hardware.canRun(node1)).isFalse();
        journal.add(Observation.Kind.FENCED, "node1");
        assertThat(fencing.fenced(_ -> false).getFirst().level()).contains(2);
        apply("return:host:node1");
        assertThat(hardware.canRun(node1)).isTrue();
    }

    @Test
    void aFencedNodeDoesNotReturnWithItsRack() throws Exception {
        apply("rack-a");
        journal.add(Observation.Kind.FENCED, "node1");
        fencing.keepFencedNodesDown();

        apply("return:rack-a");
        assertThat(hardware.canRun(node1)).isFalse();
        apply("return:host:node1");
        assertThat(hardware.canRun(node1)).isTrue();
    }

    @Test
    void aSuccessAfterAFailureCountsOnlyIfPacemakerAcceptsIt() {
        journal.add(Observation.Kind.FENCING_FAILED, "node1");
        journal.add(Observation.Kind.FENCED, "node1");
        assertThat(fencing.fenced(_ -> true).getFirst().succeeded()).isFalse();
        assertThat(fencing.fenced(_ -> false).getFirst().succeeded()).isTrue();
    }

    @Test
    void aNodeRunsTwoActionsForEachCoreInTheDesign() {
        assertThat(Disks.actionLimit(facts, node1)).contains(32);
    }

    @Test
    void aSwitchCutsOnlyItsLink() throws Exception {
        apply("sw-1");
        LabMachine node2 = hardware.machine("node2").orElseThrow();
        assertThat(node2.addresses()).filteredOn(address -> resources.network().reaches(node1, node2, address))
                .extracting(LabMachine.Address::link).containsExactly(1);
    }

    @Test
    void aVmStartsAfterItsTimeAndFailsWithItsStorage() throws Exception {
        assertThat(resources.answer("node1", new Request.Call(false, "start", "vm-guest1", "", "0"))).isEqualTo(new Reply.Wait(5_000));
        assertThat(resources.nodes("vm-guest1")).isEmpty();
        Request.Call start = new Request.Call(true, "start", "vm-guest1", "", "0");
        assertThat(resources.answer("node1", start)).isEqualTo(Reply.SUCCESS);

        apply("san-1");
        resources.crashUnsupported();

        assertThat(resources.nodes("vm-guest1")).isEmpty();
        assertThat(resources.answer("node2", start)).isEqualTo(Reply.ERROR);
    }

    @Test
    void aTypicalTimeReplacesTheDefault() {
        Primitive database = facts.topology().named(Primitive.class, "db-3").orElseThrow()
                .withTimes(new TypicalTimes(Optional.of(40), Optional.empty(), Optional.empty()));
        assertThat(OperationTimes.of(facts, database, "start")).isEqualTo(40_000);
    }

    @Test
    void theWatchdogResetsOnlyANodeThatHadQuorum() {
        Watchdogs watchdogs = new Watchdogs(facts, hardware, journal);
        watchdogs.check(hardware.machines(), resources.network(), node1::equals);
        now = 4_000;
        watchdogs.check(hardware.machines(), resources.network(), _ -> false);
        assertThat(hardware.takeResets()).isEmpty();
        now = 6_000;
        watchdogs.check(hardware.machines(), resources.network(), _ -> false);
        assertThat(hardware.takeResets()).containsExactly(node1);
    }

    @Test
    void aPendingStartDelaysTheVerdict() {
        Facts withoutInterval = Facts.of(Designs.cluster().hosts(3).remote("edge").fenceEach().design().topology());
        Stability stability = new Stability(withoutInterval, journal);
        now = 200_000;
        assertThat(stability.check(true, List.of("edge"))).isFalse();
        now = 400_000;
        assertThat(stability.check(true, List.of("edge"))).isTrue();
    }

    @Test
    void endlessRetriesBecomeStable() {
        Stability stability = new Stability(facts, journal);
        journal.add(Observation.Kind.FENCING_FAILED, "node1");
        now = 90_000;
        assertThat(stability.check(true, List.of())).isFalse();
        now = 200_000;
        journal.add(Observation.Kind.FENCING_FAILED, "node1");
        assertThat(stability.check(true, List.of())).isTrue();
    }

    @Test
    void aFencingThatSeveralNodesReportCountsOnce() {
        ClusterReports reports = new ClusterReports(hardware.machines(), journal);
        Stream.of("10:00:00Z", "10:00:01.250000Z", "10:05:00 +00:00").map("""
                <pacemaker-result><fence_history>
                <fence_event action="reboot" target="node1" status="success" completed="2026-01-01 %s"/>
                </fence_history></pacemaker-result>"""::formatted)
                .forEach(xml -> reports.recordStatuses(ClusterStatus.parse(xml).stream().toList()));
        assertThat(journal.subjects(Observation.Kind.FENCED, "node1")).hasSize(2);
    }

    private Reply fence(String action, String device) {
        return fencing.answer("node2", new Request.Call(true, action, device, "node1", "0"));
    }

    @ParameterizedTest
    @CsvSource({"crash:vm-guest1, stop-fails:vm-guest1", "stop-fails:vm-guest1, crash:vm-guest1"})
    void theStopOfACrashedResourceFailsInAnyOrderOfTheEvents(String first, String second) throws Exception {
        resources.answer("node1", new Request.Call(true, "start", "vm-guest1", "", "0"));

        apply(first, second);

        assertThat(resources.answer("node1", new Request.Call(true, "stop", "vm-guest1", "", "0"))).isEqualTo(Reply.ERROR);
    }

    @Test
    void aBusyClusterIsStableAfterTheAnnouncedWait() {
        Stability stability = new Stability(facts, journal);
        now += stability.longestWait() - 1;
        assertThat(stability.check(true, List.of())).isFalse();
        assertThat(stability.longestWait()).isEqualTo(1);
        now++;
        assertThat(stability.check(true, List.of())).isTrue();
    }

    private void apply(String... events) throws UnclearEventException {
        new EventEffects(facts, hardware, resources).apply(WhatIf.of(facts).words().instants(List.of(List.of(events))).getFirst());
    }
}
