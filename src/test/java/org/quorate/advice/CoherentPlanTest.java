package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.cli.GoalCases;
import org.quorate.finding.Finding;
import org.quorate.model.ClusterNode;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Pdu;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Assumed;
import org.quorate.simulate.fencing.PowerSources;

/// A plan agrees with its own notes, and says each thing in the step that needs it.
class CoherentPlanTest {

    private static String draft(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/advice", name + ".yaml"));
    }

    private static String soundDesign(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/slips/designs", name + ".yaml"));
    }

    private static Plan plan(String draft) {
        return Advise.goals(GoalCases.parsed(draft));
    }

    private static Topology finished(Plan plan) {
        return plan.advice().getLast().after().design().topology();
    }

    private static List<String> texts(PlanStep step) {
        return step.lines().stream().map(Proposal.Line::text).toList();
    }

    @Test
    void aWrongTargetIsCorrectedWithoutAnotherFencingMethod() throws IOException {
        Plan plan = plan(draft("wrong-target"));

        assertThat(finished(plan).cluster().sbd()).isEmpty();
        assertThat(plan.advice()).singleElement().satisfies(step -> assertThat(step.changes()).singleElement().asString()
                .isEqualTo("Change clerk2 to clerk3 in pcmk_host_list of ilo3"));
    }

    @Test
    void aFullPduGetsNoFurtherCord() throws IOException {
        Topology topology = finished(plan(draft("full-pdu")));

        assertThat(topology.all(Pdu.class)).hasSize(2).allMatch(pdu -> new PowerSources(Facts.of(topology)).freeOutlets(pdu) >= 0);
    }

    @Test
    void fencingNeedsNoSecondSwitchIfTheOnlyOneStoppedAllServicesBefore() throws IOException {
        assertThat(finished(plan(draft("full-pdu"))).all(Switch.class)).hasSize(1);
    }

    @Test
    void anOmittedNodeIsAddedWithoutAPurchase() throws IOException {
        Plan plan = plan(soundDesign("watchdog").replace("node: n1..n3", "node: n2..n3"));

        assertThat(plan.advice()).singleElement()
                .satisfies(step -> assertThat(step.changes()).containsExactly("Add the existing host n1 as a cluster node"));
        assertThat(texts(plan.steps().getFirst())).contains("Assumed role of n1: cluster node, because of its name; no other use.");
    }

    @Test
    void anOmittedRemoteNodeIsAddedWithoutAPurchase() throws IOException {
        Plan plan = plan(soundDesign("sbd-disk").replace("primitive: r1..r2", "primitive: r2").replace("10.1.0.{n+20}\", re",
                "10.1.0.22\", re"));

        assertThat(plan.advice().getFirst().changes()).containsExactly("Add the existing host r1 as a remote node");
    }

    @Test
    void aNewNodeMayShareAnErrorOfItsPeer() throws IOException {
        assertThat(finished(plan(draft("one-cluster-node"))).all(ClusterNode.class)).hasSize(2);
    }

    @Test
    void hardwareWorkThatStopsTheClusterIsAnInterruption() throws IOException {
        Plan plan = plan(Files.readString(Path.of("docs/screenshots/goals.yaml")));

        assertThat(PlanOutline.of(plan, false).opening()).extracting(Proposal.Line::text)
                .contains("Interruption: The work on array-a stops the whole cluster.");
    }

    @Test
    void aWrongAddressOfQnetdIsCorrectedWithoutAPurchase() throws IOException {
        Plan plan = plan(soundDesign("ffsplit").replace("host: 10.1.0.50", "host: 10.1.0.1"));

        assertThat(plan.advice()).singleElement()
                .satisfies(step -> assertThat(step.changes()).containsExactly("Connect to qnetd at 10.1.0.50, the address of third"));
    }

    @ParameterizedTest
    @CsvSource({"lan, 10.1.0.50, choice for QUO-20", "far, 10.7.0.50, route"})
    void qnetdGetsAnAddressThatTheNodesReach(String network, String address, String assumed) throws IOException {
        String ports = "[{network: far, address: 10.7.0.50}, {network: %s, address: 10.1.0.50}]".formatted(network);
        Plan plan = plan(soundDesign("ffsplit").replace("host: 10.1.0.50", "host: 10.1.0.1").replace("networks: [",
                "networks: [{name: far, purpose: management}, ")
                .replace("[{network: lan, address: 10.1.0.50}]", ports));

        assertThat(finished(plan).quorumDevice().orElseThrow().host()).contains(address);
        assertThat(plan.edit().orElseThrow().assumed()).first().extracting(Assumed::what).isEqualTo(assumed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", controller: {port: {network: oob, through: oob-west}}"})
    void aMissingBmcAddressIsNamedAndNeverGuessed(String bmc) throws IOException {
        Plan plan = plan(draft("rooms-without-a-bmc").replace("far5, place: west", "far5, place: west" + bmc));

        assertThat(finished(plan).named(Host.class, "far5").orElseThrow().controller().flatMap(ManagementController::address)).isEmpty();
        assertThat(texts(plan.steps().getFirst())).anyMatch(text -> text.contains("no BMC address for far5"));
        assertThat(plan.advice().getLast().after().goals().misses()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void remoteNodesWithoutFencingAndCapacityGetBoth(boolean clusterNodesHaveBmcs) throws IOException {
        String draft = draft("one-cluster-node").replace("node: boss", "node: boss1..boss3").replace("name: boss", "name: boss1..boss3")
                .replace("address: 10.4.0.1", "address: \"10.4.0.{n}\"");
        Plan plan = plan(clusterNodesHaveBmcs ? draft.replace("10.4.9.1", "\"10.4.9.{n}\"")
                : draft.replace("controller: {address: 10.4.9.1}, ", "").replace("fencing: {by: [controller], secret: bmc}", ""));

        assertThat(plan.advice()).isNotEmpty();
        assertThat(plan.advice().getLast().after().goals().misses()).isEmpty();
    }

    @Test
    void anSbdTargetSharesARackThatThePlanBuysAnyway() throws IOException {
        Plan plan = plan(draft("ferry"));
        Topology topology = finished(plan);

        assertThat(topology.all(Rack.class)).hasSize(3);
        SharedStorage target = topology.named(SharedStorage.class, "sbd-target").orElseThrow();
        assertThat(target.supplies()).hasSize(2)
                .allMatch(cord -> topology.find(cord.source(), Pdu.class).flatMap(Pdu::rack).equals(target.place()));
        assertThat(texts(plan.steps().getFirst())).anyMatch(text -> text.contains("no BMC address for crew5"))
                .anyMatch(text -> text.startsWith("Manual work: Enable SBD"));
        assertThat(texts(plan.steps().getLast())).noneMatch(text -> text.startsWith("Manual work"));
    }

    @Test
    void qnetdStaysOutOfTheRackOfTheNodes() throws IOException {
        Plan plan = plan(draft("bakery"));

        assertThat(plan.advice().getLast().after().findings()).extracting(Finding::rule).doesNotContain("QUO-20");
        assertThat(texts(plan.steps().getFirst())).anyMatch(text -> text.contains("install corosync-qdevice"));
    }

    @Test
    void twoNodesWithBmcsNeedNoQuorumDevice() throws IOException {
        String bmc = "      controller: {address: \"172.20.9.{n}\", port: {network: oob, through: lom}}\n";
        Plan plan = plan(draft("bakery").replace("host, network, power", "host").replace("      ports:", bmc + "      ports:")
                .replace("networks: [", "networks: [{name: oob, purpose: management, subnet: 172.20.9.0/24}, ")
                .replace("switches: [", "switches: [{name: lom, place: cab, networks: [oob], supplies: [{source: strip, outlet: 4}]}, "));

        assertThat(plan.advice().getLast().after().goals().misses()).isEmpty();
        assertThat(plan.remarks()).noneMatch(text -> text.startsWith("Buy"));
    }

    @Test
    void theFirstStepAsksTheQuestionsOfAllSteps() throws IOException {
        List<PlanStep> steps = plan(draft("mill")).steps();

        assertThat(texts(steps.getFirst()).getFirst()).startsWith("First specify the volume of vm-sack1 to vm-sack3.");
        assertThat(texts(steps.getLast())).noneMatch(text -> text.contains("shared storage"));
    }
}
