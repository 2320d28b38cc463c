package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.unknown.Gap;
import org.quorate.simulate.explain.FateReasons;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// Each expectation was measured with Pacemaker 2.1.5.
class RemoteAttemptsTest {

    private static final String FAILS = "host:edge-host";
    private static final String RETURNS = "return:host:edge-host";
    private static final String START_FAILURES = "fail-count-edge#start_0";

    /// The monitor finds the loss after 15 s, and the BMC has fenced the node after 27.5 s. An attempt takes 20 s.
    private static Designs cluster(String... monitorOptions) {
        String[] options = monitorOptions.length == 0 ? new String[] {"timeout", "10s"} : monitorOptions;
        return Designs.cluster().hosts(3).remote("edge").fenceEach().resourceDefault("resource-stickiness", "100")
                .operation("edge", "monitor", "10s", options).operation("edge", "start", "0s", "timeout", "20s")
                .operation("edge", "migrate_from", "0s", "timeout", "30s").location("edge", "node1", "500").location("edge", "node2", "200")
                .resource("app").operation("app", "monitor", "10s").location("app", "edge", "50");
    }

    private static List<String> fenced(Outcome outcome) {
        return outcome.fenced().stream().map(FencingOutcome::node).toList();
    }

    private static List<String> banned(Outcome outcome) {
        return outcome.after().up().stream().filter(node -> outcome.after().running().node(node).attributes().containsKey(START_FAILURES))
                .toList();
    }

    private static long downtime(Outcome outcome, String resource) {
        return outcome.downtimes().get(resource).typical();
    }

    private static List<String> caveats(Designs designs, Outcome outcome) {
        return Play.engine(designs.design()).gaps(List.of(outcome)).stream().map(Gap::option).toList();
    }

    @Test
    void aHostThatReturnsLateNeedsACleanup() {
        Play play = Play.on(cluster());
        Outcome lost = play.then(FAILS);
        assertThat(banned(lost)).containsExactly("node1", "node2", "node3");
        assertThat(downtime(lost, "app")).isEqualTo(29_500);
        assertThat(lost.timeline()).anyMatch(step -> step.kind() == TimelineStep.Kind.RECONNECTION);
        assertThat(caveats(cluster(), lost)).contains(RemoteConsequences.RACE);

        Outcome back = play.then(RETURNS);
        assertThat(back.after().placement()).doesNotContainKey("edge");
        assertThat(back.warnings()).containsExactly(new Warning.NotReconnected(List.of("edge")));

        Outcome cleaned = play.then("return:resource:edge");
        assertThat(cleaned.after().placement()).containsEntry("edge", "node1");
        assertThat(banned(cleaned)).isEmpty();
    }

    /// The order of the actions is that of crm_simulate.
    @Test
    void aColdStartWaitsForTheFirstAttemptAndTheFencing() {
        Outcome outcome = Play.on(cluster()).then("cold-start-without:" + FAILS);
        assertThat(fenced(outcome)).containsExactly("edge");
        assertThat(downtime(outcome, "app")).isEqualTo(coldStartWithoutRemote() + 20_000 + 12_000);
        assertThat(banned(outcome)).containsExactly("node1", "node2", "node3");
    }

    @Test
    void withoutStartupFencingAColdStartWaitsForAllAttempts() {
        Outcome outcome = Play.on(cluster().property("startup-fencing", "false")).then("cold-start-without:" + FAILS);
        assertThat(fenced(outcome)).isEmpty();
        assertThat(downtime(outcome, "app")).isEqualTo(coldStartWithoutRemote() + 3 * 20_000);
    }

    private static long coldStartWithoutRemote() {
        return downtime(Play.on(Designs.cluster().hosts(3).fenceEach().resource("app")).then("cold-start"), "app");
    }

    @Test
    void aRestartedClusterNodeHasNoFailCount() {
        Play play = Play.on(cluster());
        play.then(FAILS);
        play.then(RETURNS);
        play.then("host:host3");

        assertThat(play.then("return:host:host3").after().placement()).containsEntry("edge", "node3");
    }

    @Test
    void failuresThatExpireLetTheNodeReturn() {
        for (Designs designs : List.of(cluster().param("edge", "reconnect_interval", "300s"),
                cluster().meta("edge", "failure-timeout", "300s"))) {
            Play play = Play.on(designs);
            play.then(FAILS);
            Outcome back = play.then(RETURNS);

            assertThat(back.after().placement()).containsEntry("edge", "node1");
            assertThat(back.warnings()).isEmpty();
            // The other two nodes try for 40 s of the 300 s.
            assertThat(back.settled()).isEqualTo(500 + 130_000 + 2_000);
        }
    }

    @Test
    void startsThatAreNotFatalAreRepeated() {
        Play play = Play.on(cluster().property("start-failure-is-fatal", "false"));
        play.then(FAILS);

        assertThat(play.then(RETURNS).after().placement()).containsKey("edge");
    }

    @Test
    void aStartInALaterTransitionWaitsForAllAttempts() {
        Designs designs = slowGroup(cluster());

        // Three attempts, the second fencing, and the start.
        assertThat(downtime(Play.on(designs).then(FAILS), "second")).isEqualTo(27_500 + 60_000 + 12_000 + 2_000);
        assertThat(downtime(Play.on(designs.param("edge", "reconnect_interval", "300s")).then(FAILS), "second"))
                .isEqualTo(27_500 + 24_000 + 2_000);
    }

    @Test
    void aShortIntervalWaitsForTheEndOfTheTransition() {
        Designs designs = slowGroup(cluster()).param("edge", "reconnect_interval", "10s");

        assertThat(downtime(Play.on(designs).then(FAILS), "second")).isEqualTo(27_500 + 24_000 + 2_000);
    }

    private static Designs slowGroup(Designs designs) {
        return designs.resource("slow", "ocf:heartbeat:Delay").param("slow", "startdelay", "24")
                .operation("slow", "start", "0s", "timeout", "60s")
                .resource("second").group("both", "slow", "second").location("both", "edge", "50");
    }

    @Test
    void aLaterFailoverNamesTheRunningAttempts() {
        Designs designs = cluster().param("edge", "reconnect_interval", "300s");
        Play play = Play.on(designs);
        play.then(FAILS);

        assertThat(caveats(designs, play.then("crash:app"))).contains(RemoteConsequences.RUNNING_ATTEMPT);
    }

    @Test
    void aBanThatExpiresDuringTheOtherAttemptsLeavesNoPause() {
        Designs designs = cluster().param("edge", "reconnect_interval", "30s");
        Play play = Play.on(designs);
        play.then(FAILS);

        assertThat(caveats(designs, play.then("crash:app"))).contains(RemoteConsequences.ENDLESS_ATTEMPTS);
    }

    @Test
    void aConnectionThatCannotMoveBackGetsTheNodeFenced() {
        Play play = Play.on(cluster());
        play.then("standby:node1");
        Outcome back = play.then("start-fails:edge@node1", "unstandby:node1");

        assertThat(fenced(back)).containsExactly("edge");
        assertThat(back.after().placement()).containsEntry("edge", "node2");
        assertThat(banned(back)).containsExactly("node1");
        // The service runs during the 30 s of the migration.
        assertThat(downtime(back, "app")).isEqualTo(12_000 + 2_000);
        assertThat(fenced(play.then("standby:node3"))).isEmpty();
    }

    @Test
    void soDoesAFailbackToANodeThatReturns() {
        Play play = Play.on(cluster());
        play.then("host:host1");

        assertThat(fenced(play.then("return:host:host1", "start-fails:edge@node1"))).containsExactly("edge");
    }

    @Test
    void withAnIntervalThatNodeStaysDisconnected() {
        Play play = Play.on(cluster().param("edge", "reconnect_interval", "300s"));
        play.then("standby:node1");
        Outcome back = play.then("start-fails:edge@node1", "unstandby:node1");

        assertThat(back.after().placement()).doesNotContainKey("edge");
        assertThat(back.warnings()).containsExactly(new Warning.ConnectionStuck("edge", "node1"));
    }

    @Test
    void aFailureOnANodeThatIsNotChosenHasNoEffect() {
        Play play = Play.on(cluster());

        assertThat(fenced(play.then("start-fails:edge@node2"))).isEmpty();
        assertThat(play.then("standby:node1").after().placement()).containsEntry("edge", "node3");
    }

    @Test
    void aCutPathMakesTheMigrationFail() {
        Play play = Play.on(cluster());
        assertThat(fenced(play.then("unreachable:10.9.0.10@node2"))).isEmpty();

        Outcome moved = play.then("standby:node1");
        assertThat(fenced(moved)).containsExactly("edge");
        assertThat(moved.after().placement()).containsEntry("edge", "node3");
    }

    @Test
    void aFailedTakeoverGetsTheNodeFenced() {
        Outcome outcome = Play.on(cluster()).then("host:host1", "start-fails:edge@node2");

        assertThat(fenced(outcome)).containsExactlyInAnyOrder("node1", "edge");
        assertThat(outcome.after().placement()).containsEntry("edge", "node3");
    }

    @Test
    void aRebootedNodeWaitsForItsInterval() {
        Designs designs =
                cluster().param("edge", "reconnect_interval", "300s").resource("local").confine("local", "edge").resource("homing")
                        .location("homing", "edge", "500");
        Outcome outcome = Play.on(designs).then("unreachable:10.9.0.10@node1");

        assertThat(downtime(outcome, "local")).isEqualTo(15_500 + 300_000 + 2_000);
        // It runs on a cluster node meanwhile.
        assertThat(downtime(outcome, "homing")).isLessThan(70_000);
    }

    @Test
    void onFailAffectsTheHolder() {
        assertThat(fenced(Play.on(cluster("on-fail", "fence")).then(FAILS))).containsExactlyInAnyOrder("edge", "node1");
        assertThat(Play.on(cluster("on-fail", "standby")).then(FAILS).after().standby()).containsExactly("node1");
    }

    @Test
    void onFailOfTheStartFencesTheNodeThatTries() {
        Designs designs =
                Designs.cluster().hosts(3).remote("edge").fenceEach().location("edge", "node1", "500").operation("edge", "start", "0s",
                        "on-fail", "fence");

        assertThat(fenced(Play.on(designs).then(FAILS))).containsExactlyInAnyOrder("edge", "node1");
    }

    @Test
    void onFailStopKeepsARebootedNodeOut() {
        Outcome outcome = Play.on(cluster("on-fail", "stop")).then("unreachable:10.9.0.10@node1");

        assertThat(fenced(outcome)).containsExactly("edge");
        assertThat(outcome.after().placement()).doesNotContainKey("edge");
    }

    @Test
    void theMonitorOfAResourceFindsAnIgnoredLoss() {
        assertThat(fenced(Play.on(cluster("on-fail", "ignore")).then(FAILS))).containsExactly("edge");
        assertThat(fenced(Play.on(cluster("on-fail", "block")).then(FAILS))).isEmpty();
    }

    /// With Pacemaker 2.1.5 and a start timeout of 60 s, the monitor failed after 44 s, and the node was fenced after 102 s.
    @Test
    void anIgnoredLossIsFencedOnlyAfterAnAttemptToReconnect() {
        long usual = downtime(Play.on(cluster()).then(FAILS), "app");
        Outcome ignored = Play.on(cluster("timeout", "10s", "on-fail", "ignore")).then(FAILS);

        assertThat(downtime(ignored, "app")).isEqualTo(usual + 20_000);
    }

    @Test
    void aDisabledNodeIsFencedOnlyAtTheStart() {
        Play play = Play.on(cluster().meta("edge", "target-role", "Stopped"));

        Outcome started = play.then();
        assertThat(fenced(started)).containsExactly("edge");
        assertThat(started.warnings()).containsExactly(new Warning.DisabledFenced(List.of("edge")));
        assertThat(fenced(play.then("standby:node1"))).isEmpty();
    }

    @Test
    void theReasonNamesTheAttemptsForWhichAGuestWaits() {
        Designs designs = slowGroup(cluster()).guest("vm1", "guest1").location("vm1", "node3", "50").order("slow", "vm1").resource("web")
                .confine("web", "guest1");

        assertThat(reason(designs, "web", FAILS))
                .isEqualTo("guest1 restarts; the start waits for failing attempts to reconnect to edge");
        assertThat(reason(designs, "web", "node3")).isEqualTo("guest1 restarts");
    }

    @Test
    void theReasonNamesTheRemoteNodeThatIsFencedAfterAGuestHasBooted() {
        Designs designs = Designs.cluster().hosts(3).remote("edge").fenceEach().location("edge", "node1", "500").guest("vm1", "guest1")
                .location("vm1", "node1", "50").resource("web").confine("web", "guest1");

        assertThat(reason(designs, "web", "node1", FAILS))
                .isEqualTo("guest1 restarts; the start waits for a failed reconnection and the fencing of edge");
    }

    private static String reason(Designs designs, String instance, String... events) {
        Outcome outcome = Play.on(designs).then(events);
        Fate fate = outcome.fates().stream().filter(each -> each.instance().equals(instance)).findFirst().orElseThrow();
        return FateReasons.of(designs.facts(), outcome).text(fate);
    }
}
