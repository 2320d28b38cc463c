package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.analysis.unknown.Gap;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Foreign;
import org.quorate.model.OrderConstraint;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;

class TransitionsTest {

    private static Play sample() {
        return Play.on(FixedDesigns.named("three-node-remotes-guests"));
    }

    private static List<Long> begins(Outcome outcome, Kind kind, String name) {
        return outcome.timeline().stream().filter(step -> step.kind() == kind && step.lane().names().contains(name))
                .map(TimelineStep::begin).toList();
    }

    @Test
    void aServiceWaitsForTheRunningConnectionAttemptAndForTheNextFencing() {
        Outcome outcome = sample().then("rack-a");
        assertThat(Play.times(outcome, Kind.PLAN, Kind.CONNECTION, Kind.SERVICES))
                .isEqualTo("PLAN 8.5 CONNECTION 148.5 PLAN 168.5 SERVICES 250.5");
    }

    /// In the sample, the VM starts while the monitor of fence-remote1 can still fail. The lab measured 160 s without, and 225 s with that.
    @Test
    void aFailingMonitorLeavesTheConnectionOfAGuestNodeToALaterTransition() throws Exception {
        String sample = DesignText.print(DesignFile.read(Path.of("samples/three-node-remotes-guests.yaml")).design(), Comments.NONE);

        assertThat(secondsOfWeb2(sample)).isEqualTo(239);
        assertThat(secondsOfWeb2(sample.replace("interval: 60s", "interval: 20s"))).as("the monitors fail earlier").isEqualTo(179);
    }

    private static long secondsOfWeb2(String design) throws UnusableFileException {
        return Play.on(DesignText.parse("design.yaml", design).design()).then("rack-a").downtimes().get("web-2").seconds();
    }

    @Test
    void anAbortWithoutRunningActionsDelaysNothing() {
        assertThat(Play.times(sample().then("host:node1"), Kind.PLAN, Kind.SERVICES)).isEqualTo("PLAN 8.5 SERVICES 62.5");
    }

    @Test
    void aConnectionWaitsForFencingOnlyIfAGuestIsLost() {
        Designs design = Designs.cluster().hosts(3).remote("remote1").fenceEach().location("remote1", "node1", "100");
        assertThat(begins(Play.on(design).then("host1"), Kind.CONNECTION, "remote1")).containsExactly(8_530L);
        Designs withGuest = design.guest("vm", "guest").location("vm", "node1", "100");
        assertThat(begins(Play.on(withGuest).then("host1"), Kind.CONNECTION, "remote1")).containsExactly(20_530L);
    }

    @Test
    void theDevicesOfALevelRunOneAfterTheOther() {
        assertThat(Play.times(sample().then("host:node3/bmc", "host:node3"), Kind.FENCING)).isEqualTo(
                "FENCING 65.5 FENCING 81.5 FENCING 81.5");
    }

    /// Only its stickiness keeps the application on node2 when the database's address moves.
    private static Outcome failOver(Designs design) {
        Play play = Play.on(design.resource("app").order("ip", "app").location("ip", "node1", "100").location("app", "node3", "20")
                .location("app", "node2", "10").meta("app", "resource-stickiness", "100"));
        play.then("standby:node3");
        play.then("unstandby:node3");
        return play.then("host1");
    }

    private static Designs database() {
        return Designs.cluster().hosts(3).fenceEach().resource("db", "ocf:pacemaker:Stateful").clone("dbs", "db")
                .meta("dbs", "promotable", "true").location("dbs", "node1", "100").resource("ip");
    }

    @Test
    void aResourceThatStartsAfterAPromotionIsPlacedWithoutStickiness() {
        Outcome outcome = failOver(database().with(new OrderConstraint(Designs.id("after"), "after", "dbs", Optional.of("promote"), "ip",
                Optional.of("start"), Optional.empty(), Optional.empty(), Foreign.NONE)));
        assertThat(Play.changes(outcome)).contains("app node2>node3 MOVED");
        assertThat(outcome.fate("app").orElseThrow().reason()).contains(new FateReason.NeededStartsAnew("ip"));
        assertThat(outcome.after().placement()).containsEntry("app", "node3");
    }

    @Test
    void aRestartWithinOneTransitionKeepsItsNode() {
        assertThat(failOver(Designs.cluster().hosts(3).fenceEach().resource("ip")).fate("app").orElseThrow().turn())
                .isEqualTo(Turn.RESTARTED);
    }

    @Test
    void aServiceWaitsForTheFailingStartOfAFenceDevice() throws Exception {
        Design design = DesignText.parse("design", """
                quorate: 3
                topology:
                  hosts: [{name: node1..node3, controller: {address: "10.0.9.{n}"}}]
                cluster:
                  name: test
                  nodes: [{node: node1..node3}]
                  fencing: {by: [controller]}
                  resources:
                    - {primitive: ip, agent: "ocf:pacemaker:Dummy"}
                    - {primitive: db, agent: "ocf:pacemaker:Stateful"}
                    - {clone: dbs, of: db, meta: {promotable: "true"}}
                  constraints:
                    - {location: primary, resource: dbs, node: node1, role: Promoted, score: 100}
                    - {location: address, resource: ip, node: node1, score: 100}
                    - {location: device, resource: fence-node2, node: node1, score: 100}
                    - {order: after, first: dbs, firstAction: promote, then: ip, thenAction: start}
                """).design();
        assertThat(begins(Play.on(design).then("host:node1", "host:node2/bmc"), Kind.SERVICES, "ip")).containsExactly(28_530L);

        Play inTurn = Play.on(design);
        inTurn.then("host:node2/bmc");
        assertThat(begins(inTurn.then("host:node1"), Kind.SERVICES, "ip")).containsExactly(22_530L);
    }

    @Test
    void aLostRemoteNodeCanInterruptTheMigrationOfGuests() {
        WhatIf engine = Play.engine(FixedDesigns.named("three-node-remotes-guests"));
        Play play = sample();
        play.then("rack-a");
        assertThat(engine.gaps(List.of(play.then("standby:node3")))).extracting(Gap::option).contains(RecoveryCaveats.MIGRATION);
        assertThat(engine.gaps(List.of(sample().then("standby:node3")))).extracting(Gap::option).doesNotContain(RecoveryCaveats.MIGRATION);
    }

    @Test
    void aVmWithoutALinkedMachineTakesTheTimeOfAVm() {
        Designs design =
                Designs.cluster().hosts(3).fenceEach().resource("vm", "ocf:heartbeat:VirtualDomain").location("vm", "node1", "100");
        assertThat(Play.times(Play.on(design).then("host1"), Kind.MACHINES)).isEqualTo("MACHINES 25.5");
    }
}
