package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Foreign;
import org.quorate.model.TicketConstraint;
import org.quorate.simulate.whatif.timeline.Lane;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// What is told of each step, and when it begins and ends.
class TimelineTest {

    private static Designs three() {
        return Designs.cluster().hosts(3).fenceEach().resource("web").location("web", "node1", "100").resourceDefault("resource-stickiness", "1")
                .location("web", "node2", "50");
    }

    private static Designs levels() {
        return three().fenceAt("pdu", "fence_apc", "node1").level("node1", 1, "fence-node1").level("node1", 2, "pdu");
    }

    private static List<TimelineStep> play(Designs designs, String... instants) {
        Play play = Play.on(designs);
        Outcome outcome = null;
        for (String events : instants) {
            outcome = play.then(events.split(" "));
        }
        return outcome == null ? List.of() : outcome.timeline();
    }

    private static Stream<TimelineStep> fencing(List<TimelineStep> steps) {
        return steps.stream().filter(step -> step.kind() == TimelineStep.Kind.FENCING);
    }

    private static String bar(TimelineStep step) {
        return String.format(Locale.ROOT, "%s %.1f-%.1f %s %s", step.lane().title(), step.begin() / 1000.0, step.typical() / 1000.0, step.ending(), step.label());
    }

    private static List<String> remotes(String... events) {
        return Play.on(FixedDesigns.named("three-node-remotes-guests")).then(events).timeline().stream()
                .filter(step -> step.kind() == TimelineStep.Kind.DETECTION || step.kind() == TimelineStep.Kind.FENCING || step.kind() == TimelineStep.Kind.MACHINES).map(TimelineTest::bar).toList();
    }

    @Test
    void aRemoteNodeThatIsLostWithTheHolderOfItsConnectionIsNoticedWhenNobodyCanConnect() {
        assertThat(remotes("rack-b")).containsExactly("Membership 0.0-8.0 DONE node2 lost: token + consensus 8.0 s", "Fence node2 8.5-98.5 IN_VAIN levels 1, 2 fail",
                "Fence node2 98.5-108.5 DONE 3: watchdog", "guest3 108.5-108.5 DONE fenced",
                "guest3 108.5-113.5 DONE VM starts on node3", "Fence remote2 108.5-168.5 DONE no connection",
                "Fence remote2 168.5-238.5 IN_VAIN levels 1, 2 fail", "Fence remote2 238.5-248.5 DONE 3: watchdog");
    }

    @Test
    void aRemoteNodeWhoseConnectionIsHeldByASurvivorIsNoticedByItsMonitor() {
        assertThat(remotes("host:node1", "host:remote2")).contains("Fence remote2 0.0-60.0 DONE monitor fails").anySatisfy(bar -> assertThat(bar).startsWith("Fence node1 8.5-"))
                .anySatisfy(bar -> assertThat(bar).startsWith("Fence remote2 60.5-"));
    }

    @Test
    void theStepsOfALaneFollowEachOther() {
        assertThat(play(three(), "host1")).extracting(TimelineTest::bar).containsExactly("Events 0.0-0.0 DONE host1 fails",
                "Membership 0.0-8.0 DONE node1 lost: token + consensus 8.0 s", "Membership 8.0-8.0 DONE quorum kept", "Membership 8.0-8.5 DONE plan",
                "Fence node1 8.5-20.5 DONE fence-node1", "web 20.5-22.5 DONE start on node2");
    }

    @Test
    void aLostNodeIsNoticedInTheSameTimeWhereNobodyIsFenced() {
        assertThat(play(three().property("stonith-enabled", "false"), "host1")).extracting(TimelineTest::bar).containsExactly("Events 0.0-0.0 DONE host1 fails",
                "Membership 0.0-8.0 DONE node1 lost: token + consensus 8.0 s", "Membership 8.0-8.0 DONE quorum kept", "Membership 8.0-8.5 DONE plan", "web 8.5-10.5 DONE start on node2");
        assertThat(play(Designs.cluster().hosts(3).property("stonith-enabled", "false").resource("d").clone("d-clone", "d"), "host1")).extracting(TimelineStep::kind)
                .containsExactly(TimelineStep.Kind.EVENT, TimelineStep.Kind.DETECTION, TimelineStep.Kind.QUORUM);
    }

    @Test
    void levelsThatFailComeBeforeTheOneThatWorks() {
        assertThat(fencing(play(levels().location("fence-node1", "node2", "100"), "fence-node1 host1"))).extracting(TimelineTest::bar)
                .containsExactly("Fence node1 8.5-29.5 IN_VAIN level 1 fails", "Fence node1 29.5-37.5 DONE 2: pdu");
    }

    @Test
    void aLevelWaitsForTheFailingStartOfADeviceThatRanOnTheLostNode() {
        assertThat(fencing(play(levels().location("fence-node1", "node1", "100"), "fence-node1 host1"))).extracting(TimelineTest::bar)
                .containsExactly("Fence node1 8.5-49.5 IN_VAIN level 1 fails", "Fence node1 49.5-57.5 DONE 2: pdu");
    }

    @Test
    void aDeviceThatDoesNotAnswerIsTriedAsOftenAsItSays() {
        assertThat(fencing(play(levels().param("fence-node1", "pcmk_reboot_retries", "1"), "fence-node1", "host1"))).first()
                .satisfies(step -> assertThat(step.typical() - step.begin()).isEqualTo(10_000));
        assertThat(fencing(play(levels().param("fence-node1", "pcmk_reboot_retries", "9"), "fence-node1", "host1"))).first().as("30 % of 60 s are left")
                .satisfies(step -> assertThat(step.typical() - step.begin()).isEqualTo(4 * 10_000 + 3 * 1_000));
    }

    @Test
    void nodesAreFencedOneAfterTheOtherUnlessItIsConcurrent() {
        assertThat(fencing(play(three().property("no-quorum-policy", "ignore"), "host2 host3"))).extracting(TimelineTest::bar)
                .containsExactly("Fence node2 8.5-20.5 DONE fence-node2", "Fence node3 20.5-32.5 DONE fence-node3");
        assertThat(fencing(play(three().property("no-quorum-policy", "ignore").property("concurrent-fencing", "true"), "host2 host3"))).extracting(TimelineTest::bar)
                .containsExactly("Fence node2 8.5-20.5 DONE fence-node2", "Fence node3 8.5-20.5 DONE fence-node3");
    }

    private static List<TimelineStep> fenceTwo(Designs designs, String pacemaker) {
        Design design = designs.property("no-quorum-policy", "ignore").design();
        Design made = new Design(Components.with(design.info(), "pacemaker", Optional.of(pacemaker)), design.topology(), design.diagram(),
                design.settings(), design.scenarios(), List.of());
        return fencing(Play.on(made).then("host2", "host3").timeline()).toList();
    }

    @Test
    void thePacemakerThatTheDesignIsForSaysWhetherItIs() {
        assertThat(fenceTwo(three(), "2.1")).extracting(TimelineStep::begin).containsExactly(8530L, 20_530L);
        assertThat(fenceTwo(three(), "2.1").getLast().origin()).endsWith("nodes are fenced one at a time: concurrent-fencing is false by default in Pacemaker 2.1");
        assertThat(fenceTwo(three(), "3.0")).extracting(TimelineStep::begin).containsExactly(8530L, 8530L);
        assertThat(fenceTwo(three(), "3.0").getLast().origin()).endsWith("nodes are fenced in parallel: concurrent-fencing is true by default in Pacemaker 3.0");
    }

    @Test
    void aDeviceFencesOneNodeAtATime() {
        Designs one = Designs.cluster().hosts(3).fenceAt("pdu", "fence_apc", "node1", "node2", "node3").param("pdu", "pcmk_host_list", "node1 node2 node3");

        assertThat(fenceTwo(one, "3.0")).extracting(TimelineTest::bar).containsExactly("Fence node2 8.5-16.5 DONE pdu", "Fence node3 16.5-24.5 DONE pdu");
        assertThat(fenceTwo(one, "3.0").getLast().origin()).endsWith("pdu fences one node at a time (pcmk_action_limit)");
        assertThat(fenceTwo(one.param("pdu", "pcmk_action_limit", "-1"), "3.0")).extracting(TimelineStep::begin).containsExactly(8530L, 8530L);
    }

    @Test
    void theDelaysOfADeviceComeFirst() {
        assertThat(fencing(play(three().param("fence-node1", "pcmk_delay_base", "2s").param("fence-node1", "pcmk_delay_max", "6s"), "host1")))
                .singleElement().satisfies(step -> {
                    assertThat(step.typical()).isEqualTo(step.begin() + 6000 + 12_000);
                    assertThat(step.origin()).endsWith("; pcmk_delay_base; the longest random delay (pcmk_delay_max)");
                });
        assertThat(fencing(play(Designs.cluster().hosts(2).fenceEach().quorum("two_node", "1").resource("web").meta("web", "priority", "5").location("web", "node1", "100")
                .property("priority-fencing-delay", "30s"), "host1"))).singleElement().satisfies(step -> assertThat(step.origin()).endsWith("; priority-fencing-delay"));
    }

    @Test
    void aTicketThatIsLostHasANodeFencedThatAnswers() {
        List<TimelineStep> steps = play(three().with(new TicketConstraint(Designs.id("needs-t"), "needs-t", "t", new TicketConstraint.Named("web", Optional.empty()),
                Optional.of("fence"), Foreign.NONE)), "grant:t", "revoke:t");

        assertThat(steps).extracting(TimelineStep::kind).doesNotContain(TimelineStep.Kind.DETECTION, TimelineStep.Kind.QUORUM);
        assertThat(fencing(steps)).extracting(TimelineStep::text)
                .containsExactly("node1 is fenced by node2 with fence-node1: a resource on the node has lost a ticket with loss-policy=fence.");
    }

    @Test
    void whatANodeRunsIsLostWhenSbdResetsIt() {
        List<TimelineStep> steps = play(three().sbd().property("stonith-watchdog-timeout", "10s"), "split:node1/node2/node3");

        assertThat(steps).filteredOn(step -> step.kind() == TimelineStep.Kind.LOSS).singleElement().satisfies(loss -> {
            assertThat(loss.text()).isEqualTo("web stays stopped: SBD has reset node1.");
            assertThat(fencing(steps)).extracting(TimelineStep::typical).contains(loss.typical());
        });
    }

    @Test
    void whatCannotBeFencedStaysOpen() {
        List<TimelineStep> steps = play(three(), "fence-node1", "host1");

        assertThat(steps).filteredOn(step -> step.ending() == TimelineStep.Ending.OPEN).extracting(TimelineTest::bar).containsExactly(
                "web 8.5-8.5 OPEN blocked: node1 cannot be fenced and may still be running resources", "Fence node1 29.5-29.5 OPEN blocked: needs manual confirmation");
    }

    @Test
    void whatMovesFromANodeThatLivesIsStoppedThereFirst() {
        assertThat(play(three(), "standby:node1")).extracting(TimelineTest::bar).containsExactly("Events 0.0-0.0 DONE node1 goes into standby",
                "Membership 0.0-0.5 DONE plan", "web 0.5-2.5 DONE stop on node1", "web 2.5-4.5 DONE start on node2");
        assertThat(play(three(), "shutdown:node1")).extracting(TimelineTest::bar).contains("web 0.5-2.5 DONE stop on node1");
    }

    static Stream<Arguments> sentences() {
        return Stream.of(
                Arguments.of(three(), "host1", "EVENT", "host1 fails."),
                Arguments.of(three(), "host1", "DETECTION", "Corosync detects the loss of node1."),
                Arguments.of(three(), "host1", "QUORUM", "node2 and node3 keep quorum (2 votes, 2 required)."),
                Arguments.of(three(), "host1", "PLAN", "The DC schedules these actions: fence node1; start web."),
                Arguments.of(three(), "host1", "FENCING", "node1 is fenced by node2 with fence-node1."),
                Arguments.of(three(), "host1", "SERVICES", "web is running on node2."),
                Arguments.of(levels(), "fence-node1 host1", "FENCING", "Fencing of node1 fails with level 1 (fence-node1 has failed)."),
                Arguments.of(three().sbd().property("stonith-watchdog-timeout", "10s"), "fence-node1 then host1", "FENCING",
                        "Fencing of node1 fails with fence-node1 (fence-node1 has failed)."),
                Arguments.of(three(), "fence-node1 then host1", "LOSS", "web stays blocked: node1 cannot be fenced and may still be running resources."),
                Arguments.of(three(), "host1 host2", "QUORUM", "Quorum is lost: node3 (1 vote, 2 required)."),
                Arguments.of(three(), "host1 host2 host3", "QUORUM", "All cluster nodes are down."),
                Arguments.of(three(), "host2 host3", "STOP", "The partition of node1 has no quorum, so all resources stop."),
                Arguments.of(three(), "host2 host3", "PLAN", "Without quorum, the DC starts no resources and fences no nodes."),
                Arguments.of(three(), "split:node1/node2+node3", "DETECTION", "The cluster splits into partitions: node1 | node2 and node3."),
                Arguments.of(three(), "split:node1/node2+node3", "QUORUM", "node2 and node3 keep quorum (2 votes, 2 required); node1 has no quorum."),
                Arguments.of(three(), "host1 then return:host1", "DETECTION", "node1 has rejoined the cluster."),
                Arguments.of(three(), "fence-node2", "LOSS", "fence-node2 stays stopped: the resource has failed permanently."),
                Arguments.of(three().feed("A").pdu("spare", "A"), "spare", "EVENT", "spare fails: the cluster continues unchanged."),
                Arguments.of(three(), "standby:node1", "STOP", "web stops on node1."),
                Arguments.of(Designs.cluster().hosts(3).remote("remote1").fenceEach(), "remote1-host", "DETECTION",
                        "The connection monitor detects the loss of remote1."),
                Arguments.of(Designs.cluster().host("a").node("a").on("a", "a").host("b").node("b").on("b", "b"), "host:a", "EVENT", "Host a fails."));
    }

    @ParameterizedTest(name = "{1}: {3}")
    @MethodSource
    void sentences(Designs designs, String instants, String kind, String sentence) {
        assertThat(play(designs, instants.split(" then "))).filteredOn(step -> step.kind() == TimelineStep.Kind.valueOf(kind)).first()
                .satisfies(step -> assertThat(step.text()).isEqualTo(sentence));
    }

    @Test
    void theOneThatFencesSaysWhatFailedBeforeIt() {
        assertThat(fencing(play(levels(), "fence-node1 host1"))).last()
                .satisfies(step -> assertThat(step.text()).isEqualTo("node1 is fenced by node2 with pdu (level 2), because fence-node1 has failed."));
        assertThat(fencing(play(three().sbd().property("stonith-watchdog-timeout", "10s"), "fence-node1", "host1"))).last().satisfies(step -> {
            assertThat(step.text()).isEqualTo("node1 is assumed fenced after the watchdog timeout, because fence-node1 has failed.");
            assertThat(step.origin()).isEqualTo("stonith-watchdog-timeout 10s");
        });
    }

    @Test
    void manyAreCounted() {
        assertThat(Lane.of(Lane.Subject.SERVICES, List.of("a", "b")).title()).isEqualTo("a, b");
        assertThat(Lane.of(Lane.Subject.SERVICES, List.of("a", "b")).shortTitle()).isEqualTo("2 services");
        assertThat(Lane.of(Lane.Subject.GUESTS, List.of("a", "b", "c", "d")).title()).isEqualTo("4 guests");
    }

    @Test
    void aClusterThatStartsAnewWaitsForADcAndOneThatRegainsQuorumForMoreNodes() {
        Designs designs = Designs.cluster().hosts(3).fenceEach().resource("web");
        Play all = Play.on(designs);
        assertThat(all.then("host:host1", "host:host2", "host:host3").fate("web").orElseThrow().why()).isEqualTo("all cluster nodes are down");
        assertThat(texts(all.then("return:host:host1", "return:host:host2"))).contains("node1 and node2 start the cluster; node3 is still missing.",
                "node1 and node2 gain quorum (2 votes, 2 required).");
        assertThat(all.condition().placement()).containsKey("web");

        Play one = Play.on(designs);
        one.then("host:host1", "host:host2", "host:host3");
        Outcome alone = one.then("return:host:host1");
        assertThat(texts(alone)).containsExactly("host1 returns.", "node1 starts the cluster alone.", "The cluster has no quorum: node1 (1 vote, 2 required).");
        Outcome two = one.then("return:host:host2");
        assertThat(texts(two)).contains("node2 has rejoined the cluster; node3 is still missing.");
        assertThat(origin(two)).startsWith("5s for more nodes to join");
        assertThat(two.placement()).hasEntrySatisfying("web", node -> assertThat(node).isPresent());
        assertThat(Play.fenced(two)).matches("node3 by node. fence-node3");

        Play slow = Play.on(designs.property("dc-deadtime", "1min"));
        slow.then("host:host1", "host:host2", "host:host3");
        assertThat(origin(slow.then("return:host:host1", "return:host:host2"))).startsWith("60s to find a DC (dc-deadtime)");
    }

    @Test
    void aFailureIsNoticedOnlyByAMonitor() {
        Designs designs = Designs.cluster().hosts(3).fenceEach().resource("web").operation("web", "monitor", "20s").resource("ip");
        assertThat(texts(Play.on(designs).then("crash:web"))).startsWith("web crashes.", "The monitor detects the failure of web.");
        assertThat(texts(Play.on(designs).then("ip"))).containsExactly("ip fails: the cluster continues unchanged.");
        assertThat(texts(Play.on(designs).then("ip", "web"))).contains("The monitor detects the failure of web.");
    }

    @Test
    void aGuestNodeIsMissedByItsConnection() {
        Designs designs = Designs.cluster().hosts(2).fenceEach().guest("vm", "guest1");
        assertThat(texts(Play.on(designs).then("crash:vm:vm"))).contains("The connection monitor detects the loss of guest1.");
    }

    @Test
    void theDelayIsNamedAsItIsSet() {
        Designs designs = Designs.cluster().hosts(2).fenceEach();
        assertThat(fencing(Play.on(designs.param("fence-node1", "delay", "15")).then("host:host1"))).endsWith("; delay");
        assertThat(fencing(Play.on(designs.param("fence-node1", "pcmk_delay_base", "15")).then("host:host1"))).endsWith("; pcmk_delay_base + delay");
    }

    @Test
    void whatIsSoAlreadyIsSaid() {
        Play play = Play.on(Designs.cluster().hosts(3).fenceEach().resource("web").location("web", "node1", "10"));
        assertThat(texts(play.then("return:host:host2"))).containsExactly("host2 returns: the cluster was already in this state.");
        assertThat(texts(play.then("unstandby:node3"))).singleElement().asString().endsWith(": the cluster was already in this state.");
        play.then("host:host3");
        assertThat(texts(play.then("host:host3"))).singleElement().asString().endsWith(": the cluster was already in this state.");
        assertThat(texts(Play.on(Designs.cluster().hosts(3).rack("spare").fenceEach()).then("spare"))).singleElement().asString().endsWith(": the cluster continues unchanged.");
    }

    @Test
    void onlyWhatRunsInsideOfAGuestWaitsUntilItHasBooted() {
        Designs designs = Designs.cluster().hosts(3).fenceEach().guest("vm1", "guest1").location("vm1", "node1", "100").resource("db").confine("db", "guest1")
                .resource("web").location("web", "node1", "100").location("web", "guest1", "-INFINITY");
        List<TimelineStep> timeline = Play.on(designs).then("host:host1").timeline();
        long booted = timeline.stream().filter(step -> step.kind() == TimelineStep.Kind.CONNECTION).mapToLong(TimelineStep::typical).max().orElseThrow();
        assertThat(timeline).filteredOn(step -> step.kind() == TimelineStep.Kind.SERVICES).satisfiesExactly(
                web -> assertThat(web).satisfies(step -> assertThat(step.text()).startsWith("web is running on")).satisfies(step -> assertThat(step.typical()).isLessThan(booted)),
                db -> assertThat(db).satisfies(step -> assertThat(step.text()).isEqualTo("db is running on guest1.")).satisfies(step -> assertThat(step.begin()).isEqualTo(booted)));
    }

    private static List<String> texts(Outcome outcome) {
        return outcome.timeline().stream().map(TimelineStep::text).toList();
    }

    private static String fencing(Outcome outcome) {
        return outcome.timeline().stream().filter(step -> step.kind() == TimelineStep.Kind.FENCING).map(TimelineStep::origin).findFirst().orElse("");
    }

    private static String origin(Outcome outcome) {
        return outcome.timeline().stream().filter(step -> step.kind() == TimelineStep.Kind.PLAN).map(TimelineStep::origin).findFirst().orElse("");
    }

    @Test
    void thePlanStopsTheCloneInstanceOfANodeInStandby() {
        Outcome outcome = Play.on(Designs.cluster().nodes(3).fenceEach().resource("web").clone("webs", "web")).then("standby:node2");

        assertThat(outcome.timeline()).extracting(TimelineStep::text).anyMatch(text -> text.contains("stop web:"));
    }

    private static Designs withQuorumDevice(int nodes, String timeout) {
        return Designs.cluster().hosts(nodes).fenceEach().qdevice("ffsplit", "timeout", timeout);
    }

    private static String vote(Designs designs, String event) {
        TimelineStep step = play(designs, event).stream().filter(each -> each.kind() == TimelineStep.Kind.QUORUM).findFirst().orElseThrow();
        return step.typical() + " " + step.bound();
    }

    @Test
    void theVoteOfAQuorumDeviceWaitsUntilQnetdDropsTheLostNode() {
        assertThat(vote(withQuorumDevice(2, "10000"), "host1")).isEqualTo("11600 37150");
        assertThat(vote(withQuorumDevice(2, "100000"), "host1")).isEqualTo("80000 120000");
        assertThat(vote(withQuorumDevice(2, "900000"), "host1")).isEqualTo("120000 180000");
    }

    @Test
    void aNodeThatIsCutOffFromQnetdDelaysTheVoteToo() throws UnusableFileException {
        Design design = DesignText.parse("cut.yaml", """
                quorate: 7
                topology:
                  networks: [{name: lan, purpose: cluster}]
                  switches: [{name: sw, networks: [lan]}]
                  hosts: [{name: n1..n3, ports: [{network: lan, through: sw, address: "10.1.0.{n}"}]}]
                cluster:
                  name: pair
                  quorumDevices: [{name: qdevice, place: n3, options: {timeout: 100000}, net: {host: 10.1.0.3, algorithm: ffsplit}}]
                  nodes: [{node: n1..n2, addresses: ["10.1.0.{n}"]}]
                """).design();

        assertThat(vote(Designs.from(design.topology()), "n1/port1")).isEqualTo("80000 120000");
    }

    @Test
    void nodesThatDoNotNeedTheVoteWaitOnlyForTheSyncTimeout() {
        assertThat(vote(withQuorumDevice(4, "900000"), "host1")).isEqualTo("39460 40010");
    }

    @Test
    void aReversedMoveRestartsTheResourceAndItsDependentsTwice() {
        Designs designs = three().resource("app").order("web", "app");
        Outcome lasting = Play.on(designs.resourceDefault("resource-stickiness", "1000")).then("move:web@node3");
        Outcome reversed = Play.on(designs.resourceDefault("resource-stickiness", "1")).then("move:web@node3");

        assertThat(reversed.timeline()).extracting(TimelineStep::text).containsSubsequence("web stops on node1.",
                "web is running on node3.", "web stops on node3.", "web is running on node1.");
        for (String resource : List.of("web", "app")) {
            assertThat(reversed.downtimes().get(resource).typical()).isEqualTo(2 * lasting.downtimes().get(resource).typical());
        }
    }

    /// Both stops take 10 s and both starts 5 s, but only the second boot of 35 s ends.
    @Test
    void theReturnOfAVmInterruptsItsFirstBoot() {
        Designs designs = three().resource("vm", "ocf:heartbeat:VirtualDomain").location("vm", "node1", "100");

        assertThat(Play.on(designs).then("move:vm@node3").downtimes().get("vm").seconds()).isEqualTo(65);
    }
}
