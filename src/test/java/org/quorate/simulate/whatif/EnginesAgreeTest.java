package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Foreign;
import org.quorate.model.Scenario;
import org.quorate.model.TicketConstraint;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.schedule.Role;
import org.quorate.simulate.schedule.Scheduler;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.StatusWriting;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.placement.Turn;

/// After failures the built-in scheduler and crm_simulate lose and place the same.
class EnginesAgreeTest {

    @ParameterizedTest
    @CsvSource({"three-node-remotes-guests, host:node1", "three-node-remotes-guests, rack-b", "three-node-remotes-guests, host:remote1", "three-node-remotes-guests, guest2",
            "three-node-remotes-guests, crash:guest2", "three-node-remotes-guests, standby:node1", "three-node-remotes-guests, host:node1+host:node2",
            "three-node-remotes-guests, vm-guest1", "three-node-remotes-guests, shutdown:node3", "stretched-two-site, host:node1", "two-node-qdevice, host:node1"})
    void onWhatRunsAfterAFailure(String sample, String events) throws IOException, UnusableFileException, UnclearEventException {
        RealTool.require("crm_simulate");
        agree(design(sample), List.of(List.of(events.split("\\+"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"three-node-remotes-guests", "two-node-qdevice", "stretched-two-site"})
    void onTheScenariosOfTheSamples(String sample) throws IOException, UnusableFileException, UnclearEventException {
        RealTool.require("crm_simulate");
        Design design = design(sample);
        assertThat(design.scenarios()).isNotEmpty();
        for (Scenario scenario : design.scenarios()) {
            agree(design, scenario.steps());
        }
    }

    @Test
    @Tag("full")
    void onTheScenariosOfTheReferenceDeployment() throws IOException, UnusableFileException, UnclearEventException {
        onTheScenariosOfTheSamples("scale-out-16-64-64");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shutdown:node1", "host1"})
    void onWhatIsKeptForItsNode(String event) throws UnclearEventException {
        RealTool.require("crm_simulate");
        agree(Designs.cluster().hosts(3).fenceEach().property("shutdown-lock", "true").guest("vm1", "guest1").location("vm1", "node1", "100")
                .resource("db").confine("db", "guest1").resource("web").location("web", "node1", "100").design(), List.of(List.of(event)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop", "demote", "fence", "freeze"})
    void onATicketThatIsLost(String policy) throws UnclearEventException {
        RealTool.require("crm_simulate");
        agree(Designs.cluster().hosts(3).fenceEach().guest("vm1", "guest1").location("vm1", "node2", "100").resource("db").confine("db", "guest1")
                .resource("web").location("web", "node1", "100").resource("ip").location("ip", "node1", "10")
                .with(needs("web", policy)).with(needs("db", policy)).design(), List.of(List.of("grant:t"), List.of("revoke:t")));
    }

    static Stream<Arguments> designs() {
        return Stream.of(
                arguments("waitForAll", VotesAfterLossesTest.cluster(4).quorum("wait_for_all", "1"), "host3 host4 then return:host3 then return:host4"),
                arguments("tieBreaker", VotesAfterLossesTest.cluster(4).quorum("auto_tie_breaker", "1"), "host3 host4 then host2 then return:host2"),
                arguments("lastManStanding", VotesAfterLossesTest.cluster(4).quorum("last_man_standing", "1").quorum("wait_for_all", "1"), "host1 then host4 then host2"),
                arguments("twoNodes", PartedNetworkTest.delayed(), "split:node1/node2 then return:node2 then join"),
                arguments("parted", PartedNetworkTest.racks(), "split:node1+node2/node3+node4"),
                arguments("partedAndLost", PartedNetworkTest.racks(), "split:node1+node2/node3+node4 host1 host2"),
                arguments("sites", PartedNetworkTest.sites(), "A-B B-C"),
                arguments("rings", PartedNetworkTest.rings(5), "sw1 then sw2 then return:sw1"),
                arguments("pair", PartedNetworkTest.rings(3), "node1/link0 node3/link1"),
                arguments("feed", FencingAfterLossesTest.halfOnOneFeed(), "B"),
                arguments("feedWithDevice", FencingAfterLossesTest.halfOnOneFeed().qdevice("ffsplit"), "B"),
                arguments("watchdogs", FencingAfterLossesTest.watchdogs(), "split:node1+node2/node3"),
                arguments("outlets", FencingAfterLossesTest.outlets(true), "pdu1 then host3"),
                arguments("outletsAlone", FencingAfterLossesTest.outlets(false), "pdu1 then host3"),
                arguments("hypervisor", FencingAfterLossesTest.libvirt().qdevice("ffsplit"), "hv1"),
                arguments("holderDies", RemoteAndGuestLossesTest.remote(), "host1"),
                arguments("holderIsApart", RemoteAndGuestLossesTest.remote(), "split:node1/node2+node3"),
                arguments("holderFreezes", RemoteAndGuestLossesTest.remote().property("no-quorum-policy", "freeze"), "split:node1/node2+node3"),
                arguments("darkRemote", RemoteAndGuestLossesTest.remote().feed("A").supplies("remote1-host", "A"), "A"),
                arguments("guestOfUnfenced", RemoteAndGuestLossesTest.guest(), "host1/bmc host1"),
                arguments("guestCrashes", RemoteAndGuestLossesTest.guest(), "crash:vm1-machine"));
    }

    @ParameterizedTest(name = "{0}: {2}")
    @MethodSource("designs")
    void onSmallDesigns(String what, Designs designs, String steps) throws UnclearEventException {
        RealTool.require("crm_simulate");
        agree(designs.design(), Stream.of(steps.split(" then ")).map(instant -> List.of(instant.split(" "))).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"node2", "node1"})
    void onATicketThatIsLostWhereANodeIsInMaintenance(String node) throws UnclearEventException {
        RealTool.require("crm_simulate");
        agree(Designs.cluster().hosts(3).fenceEach().guest("vm1", "guest1").location("vm1", "node2", "100").resource("db").confine("db", "guest1")
                .resource("ip").location("ip", "guest1", "10").with(needs("db", "fence")).design(), List.of(List.of("grant:t"), List.of("maintenance:" + node), List.of("revoke:t")));
    }

    @Test
    void onWhyAResourceIsStopped() throws UnclearEventException {
        RealTool.require("crm_simulate");
        Design design = Designs.cluster().hosts(2).fenceEach().property("placement-strategy", "utilization")
                .capacity("node1", "memory", "8").capacity("node2", "memory", "2").resource("db").demand("db", "memory", "4").design();
        WhatIf theirs = WhatIf.of(Facts.of(design.topology()), Engine.crmSimulate(CrmSimulate.find(60).orElseThrow()));

        Outcome outcome = ScenarioRun.play(theirs, List.of(List.of("standby:node1"))).getLast();

        assertThat(outcome.fate("db").orElseThrow().why()).isEqualTo("no node has enough free capacity");
    }

    @Test
    void onWhyAServiceStopsWithItsGuestNode() throws UnclearEventException {
        RealTool.require("crm_simulate");
        Design design = Designs.cluster().hosts(3).fenceEach().guest("vm1", "guest1").confine("vm1", "node1")
                .resource("db").confine("db", "guest1").design();
        Facts facts = Facts.of(design.topology());
        WhatIf theirs = WhatIf.of(facts, Engine.crmSimulate(CrmSimulate.find(60).orElseThrow()));
        List<List<String>> loss = List.of(List.of("fail:node1"));

        Outcome ourOutcome = ScenarioRun.play(WhatIf.of(facts, Engine.BUILT_IN), loss).getLast();
        Outcome theirOutcome = ScenarioRun.play(theirs, loss).getLast();

        assertThat(theirOutcome.fates()).hasSameElementsAs(ourOutcome.fates());
    }

    @Test
    void aStopThatOnlyCrmSimulatePlansIsNotBlamedOnOfflineNodes() throws CrmSimulate.Failure {
        RealTool.require("crm_simulate");
        Designs running = Designs.cluster().hosts(2).fenceEach().resource("db");
        SchedulingProblem enabled = SchedulingProblem.of(Facts.of(running.design().topology()));
        SchedulingProblem disabled = SchedulingProblem.of(Facts.of(running.meta("db", "target-role", "Stopped").design().topology()));
        Assignment ours = Scheduler.assign(enabled, ClusterState.fresh(enabled));

        Assignment theirs = CrmSimulate.find(60).orElseThrow().assign(StatusWriting.cib(ClusterState.fresh(disabled)));

        assertThat(theirs.explainedBy(ours).places().get("db").reason()).contains(Reason.UNEXPLAINED);
    }

    @Test
    void aBlockedActionHasOnlyTheReasonOfTheBuiltInScheduler() throws CrmSimulate.Failure {
        RealTool.require("crm_simulate");
        Design design = Designs.cluster().hosts(3).fenceEach().resource("db").location("db", "node2", "100")
                .resource("web").location("web", "node1", "100").design();
        SchedulingProblem problem = SchedulingProblem.of(Facts.of(design.topology()));
        ClusterState settled = ClusterState.settled(problem);
        CrmSimulate tool = CrmSimulate.find(60).orElseThrow();
        Map<ClusterState, Reason> reasons = Map.of(ClusterState.fresh(problem).quorate(false), Reason.QUORUM,
                settled.losing(List.of("node2")).quorate(false), Reason.UNFENCED);

        for (ClusterState state : reasons.keySet()) {
            Assignment theirs = tool.assign(StatusWriting.cib(state));

            assertThat(theirs.places().get("db").node()).isPresent();
            assertThat(theirs.explainedBy(Scheduler.assign(problem, state)).places().get("db").reason()).contains(reasons.get(state));
            assertThat(theirs.explainedBy(Scheduler.assign(problem, settled)).places().get("db").reason()).contains(Reason.UNEXPLAINED);
        }
    }

    /// The engine stands in for a version of crm_simulate that blocks a stop which the built-in scheduler performs.
    @Test
    void aStopThatOnlyCrmSimulateBlocksIsNotBlamedOnFencing() {
        Design design = Designs.cluster().hosts(3).fenceEach().resource("db").location("db", "node1", "100").design();
        Placed blocked = new Placed(Optional.of("node1"), Role.STOPPED, List.of("node1"), Optional.of(Reason.UNEXPLAINED), true, false, false);
        WhatIf whatIf = WhatIf.of(Facts.of(design.topology()), (state, situation) -> {
            Map<String, Placed> places = new LinkedHashMap<>(Engine.BUILT_IN.assign(state, situation).places());
            places.put("db", blocked);
            return new Assignment("crm_simulate", places, List.of(), false);
        });

        Outcome outcome = whatIf.next(whatIf.running(), List.of(new Event.Standby("node1", true)));

        assertThat(outcome.fates(Turn.BLOCKED)).filteredOn(fate -> fate.instance().equals("db")).singleElement()
                .extracting(Fate::reason).isEqualTo(Optional.of(new FateReason.Unplaced(Reason.UNEXPLAINED)));
    }

    private static TicketConstraint needs(String resource, String policy) {
        return new TicketConstraint(Designs.id(resource + "-t"), resource + "-t", "t", new TicketConstraint.Named(resource, Optional.empty()), Optional.of(policy), Foreign.NONE);
    }

    private static Design design(String sample) throws IOException, UnusableFileException {
        return DesignText.parse(sample, Files.readString(Path.of("samples", sample + ".yaml"))).design();
    }

    private static void agree(Design design, List<List<String>> steps) throws UnclearEventException {
        WhatIf ours = WhatIf.of(Facts.of(design.topology()));
        WhatIf theirs = WhatIf.of(Facts.of(design.topology()), Engine.crmSimulate(CrmSimulate.find(60).orElseThrow()));

        List<Outcome> predicted = ScenarioRun.play(ours, steps);
        List<Outcome> judged = ScenarioRun.play(theirs, steps);

        assertThat(judged).allSatisfy(outcome -> assertThat(outcome.engine()).startsWith("crm_simulate"));
        assertThat(predicted.stream().map(EnginesAgreeTest::services).toList()).as(steps.toString()).isEqualTo(judged.stream().map(EnginesAgreeTest::services).toList());
    }

    private static Map<String, Optional<String>> services(Outcome outcome) {
        Map<String, Optional<String>> services = new LinkedHashMap<>();
        outcome.placement().entrySet().stream().filter(entry -> !entry.getKey().startsWith("fence-")).sorted(Map.Entry.comparingByKey())
                .forEach(entry -> services.put(entry.getKey(), entry.getValue()));
        return services;
    }
}
