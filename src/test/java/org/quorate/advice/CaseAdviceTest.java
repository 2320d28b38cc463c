package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.cli.GoalCases;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.simulate.goal.cause.GoalCause;
import org.quorate.simulate.goal.search.WeakDesigns;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;

/// Ordinary designs with one fault get the advice of an expert.
class CaseAdviceTest {

    private static Design read(String name) throws IOException {
        return GoalCases.parsed(Files.readString(Path.of("src/test/resources/cases", name + ".yaml")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            advice/guests-too-big         | Add 16 GiB of memory to each of oak1 to oak3. Set utilization hv_memory=81920 on oak1 to oak3
            advice/remote-on-admin-switch | Set server=10.71.0.21 on fern1. Set server=10.71.0.22 on fern2
            advice/db-async               | Replicate stock-ha to oak1 and oak2 (synchronous). \
            Add a replica of stock-ha on oak3 (synchronous). Remove the constraint not-on-third. Set clone-max=3 on stock-ha
            advice/guests-threshold       | Set migration-threshold=3 and failure-timeout=10min in the resource defaults
            advice/fence-copied           | Set pcmk_host_list=fern2 on fence-fern2
            advice/shop-one-array         | Add the array san-2 in rack-2. Mirror the volume vm-disks of san-1 to san-2
            advice/disk-in-host           | Add the array san-1 in r1, powered by fa and fb, connected to swa and swb. \
            Mirror the volume images of netapp to san-1. Move the disks of erp from kvm1-ssd to netapp
            advice/rings-on-one-switch    | Move one hb0 cable of kvm1 to kvm3 from swa to swb
            advice/pinned-connections     | Remove the constraints avoid-app1-on-kvm2, avoid-app1-on-kvm3, avoid-app2-on-kvm2 \
            and avoid-app2-on-kvm3
            verdicts/pair-lun-one-host    | Map volume stock of shelf to fern2
            verdicts/guest-before-mount   | Start vm-moss3 after images-clone
            """)
    void theOnlyAdviceCuresTheCause(String name, String label) throws IOException {
        assertThat(Advise.goals(read(name)).advice()).singleElement()
                .satisfies(advice -> assertThat(String.join(". ", advice.instructions().headlines())).isEqualTo(label));
    }

    @Test
    void aSiteThatClientsReachThroughAnotherGetsAGatewayAndNoSwitch() throws IOException {
        Advice advice = Advise.first(read("advice/clients-behind-one-site"));

        assertThat(advice.text()).contains("kiel its own gateway");
        assertThat(advice.price().purchases()).contains("1 gateway", "1 switch");
        assertThat(advice.text()).as("only the qnetd host needs a switch").contains("Add the switch sw-site1 in site1");
    }

    @Test
    void aSwitchThatCarriesTheNetworkIsUsedBeforeOneIsBought() throws IOException {
        assertThat(Advise.first(read("advice/remotes-on-one-switch")).price().purchases()).containsExactly("1 network port",
                "1 network cable");
    }

    @Test
    void theFixOfAFindingThatWouldLeaveTheVerdictUnknownIsIncluded() throws IOException {
        String text = Files.readString(Path.of("src/test/resources/cases/advice/guests-too-big.yaml"));

        Advice advice = Advise.first(GoalCases.parsed(text.replace("autoset_utilization_cpu: \"false\", ", "")));

        assertThat(advice.changes()).hasSize(2).last().isEqualTo("Disable automatic utilization in VirtualDomain");
        assertThat(advice.promise().text()).contains("can survive any host failure");
    }

    @Test
    void aPlacementStrategySavesMemory() throws IOException {
        Advice advice = Advise.first(read("verdicts/guests-sized"));

        assertThat(advice.changes().getFirst()).startsWith("Set placement-strategy=balanced");
        assertThat(advice.price().purchases()).containsExactly("96 GiB of memory");
    }

    @Test
    void aMissingFactIsAskedForFirst() throws IOException {
        List<Proposal.Line> lines = Advise.first(read("advice/shop-one-array")).lines();

        assertThat(lines.stream().takeWhile(line -> line.role() == Proposal.Role.QUESTION).map(Proposal.Line::text))
                .anyMatch(text -> text.startsWith("First specify the volume of vm-till."));
    }

    @Test
    void theGoalsTheFailureAndTheFindingsGetOneListWithItsPrice() throws IOException, UnclearEventException {
        Design ship = read("window-ship/ship");
        Advisor advisor = Advise.advisor(ship);
        Plan goals = advisor.forGoals();
        Advice advice = goals.advice().getFirst();

        assertThat(advice.changes()).containsExactly(
                "Use a separate site with new links to engine and bridge as the third place: add a quorum device and enable diskless SBD");
        assertThat(advice.text()).contains("Buy: 1 site, 1 qnetd host, 1 switch, 2 site links and 1 network cable.",
                "Required, but built into most servers: 4 watchdogs.",
                "Interruption: This change stops the whole cluster.",
                "install corosync-qnetd", "gw1, gw2, gw3 cannot be fenced.");
        assertThat(goals.advice().getLast().weakness().errors()).extracting(Finding::rule).containsOnly("DOM-02");
        assertThat(List.of(advisor.forScenario(Advise.instants(ship, "engine")), Advise.finding(ship, "DOM-01")))
                .allSatisfy(plan -> assertThat(texts(plan)).isEqualTo(texts(goals)));
    }

    private static List<String> texts(Plan plan) {
        return plan.proposals().stream().map(Proposal::text).toList();
    }

    @Test
    void adviceHoldsOnEveryStepOfAScenario() throws IOException, UnclearEventException {
        Design ship = read("window-ship/ship");
        List<List<Event>> steps = Advise.instants(ship, "fail:engine then cold-start");

        Plan plan = Advise.advisor(ship).forScenario(steps);

        assertThat(StepSymptom.in(WhatIf.of(plan.advice().getLast().after().facts()), steps)).isEmpty();
    }

    @Test
    void aRemoteWatchdogIsMarkedInEachLineThatNamesIt() throws IOException {
        Design design = GoalCases.parsed(GoalCases.inCloud(Path.of("src/test/resources/cases/verdicts/pair-rack.yaml")));

        Plan plan = Advise.finding(design, "DOM-02");

        assertThat(plan.advice()).singleElement().satisfies(advice -> assertThat(advice.lines())
                .filteredOn(line -> line.role() == Proposal.Role.CHANGE).isNotEmpty().allMatch(line -> line.text().endsWith("(unsafe).")));
        assertThat(plan.edit().orElseThrow().label()).contains("fern1 and fern2").endsWith("(unsafe)");
        assertThat(Advise.CHECKER.check(design).findings()).filteredOn(each -> each.rule().equals("DOM-02")).hasSize(3)
                .allMatch(each -> each.fixes().isEmpty());
    }

    @Test
    void oneThresholdIsOneCause() throws IOException {
        Design design = read("advice/guests-threshold");

        assertThat(GoalCause.of(Facts.of(design.topology()), WeakDesigns.matrix(design).misses())).singleElement()
                .extracting(cause -> cause.chain().summary()).asString().contains("migration-threshold=1");
    }
}
