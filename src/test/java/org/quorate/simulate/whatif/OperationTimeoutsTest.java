package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.model.Primitive;
import org.quorate.model.TargetVersions;
import org.quorate.model.Topology;
import org.quorate.model.TypicalTimes;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.TimelineStep;

public class OperationTimeoutsTest {

    /// States one typical time of a resource.
    public static Designs timed(Designs designs, String resource, String key, int seconds) {
        List<Optional<Integer>> values =
                TypicalTimes.KEYS.stream().map(each -> Optional.of(seconds).filter(_ -> each.equals(key))).toList();
        TypicalTimes times =
                new TypicalTimes(values.get(0), values.get(1), values.get(2), values.get(3), values.get(4), values.get(5), values.get(6));
        return designs.change(Primitive.class, resource, each -> each.withTimes(times.or(each.times())));
    }

    private static Designs cluster(int nodes) {
        return Designs.cluster().hosts(nodes).fenceEach();
    }

    /// The default timeout is 20 s.
    private static Designs slow(String key) {
        return timed(
                cluster(3).resource("db").operation("db", "monitor", "10s").location("db", "node1", "100").location("db", "node2", "50"),
                "db", key, 30);
    }

    private static Designs promotable(String key) {
        return timed(cluster(3).resource("db", "ocf:pacemaker:Stateful").clone("db-clone", "db").meta("db-clone", "promotable", "true"),
                "db",
                key, 30);
    }

    private static List<String> attempts(Outcome outcome) {
        return outcome.timeline().stream().filter(step -> step.label().endsWith("times out"))
                .map(step -> "%s at %d".formatted(step.label().replace(" times out", ""), step.typical() / 1000)).toList();
    }

    private static List<String> failedNodes(Outcome outcome) {
        return attempts(outcome).stream().map(each -> each.replaceAll(".* on | at .*", "")).toList();
    }

    private static List<String> fenced(Outcome outcome) {
        return outcome.fenced().stream().map(each -> each.node()).toList();
    }

    @Test
    void aStartFailsOnOneNodeAfterTheOther() {
        Outcome outcome = Play.on(slow("start")).then("standby:node1");
        // plan 0.5 s, stop 2 s, start 20 s; then the same again
        assertThat(attempts(outcome)).containsExactly("start on node2 at 22", "start on node3 at 45");
        assertThat(Play.changes(outcome)).isEqualTo("db node1>- LOST");
        assertThat(outcome.fate("db").flatMap(Fate::reason)).containsInstanceOf(FateReason.TimedOut.class);
        assertThat(outcome.settled()).isEqualTo(47_000);
        assertThat(outcome.after().running().node("node3").attributes()).containsEntry("fail-count-db#start_0", "INFINITY");
        assertThat(outcome.after().running().node("node1").attributes()).doesNotContainKey("fail-count-db#start_0");
    }

    @Test
    void aStartThatFitsItsTimeoutSucceeds() {
        Outcome outcome = Play.on(slow("start").operation("db", "start", "0s", "timeout", "31s")).then("standby:node1");
        assertThat(Play.changes(outcome)).isEqualTo("db node1>node2 MOVED");
    }

    @Test
    void anEstimateDoesNotFail() {
        Designs designs = cluster(2).resource("db").location("db", "node1", "100").operation("db", "start", "0s", "timeout", "1s");
        assertThat(Play.changes(Play.on(designs).then("standby:node1"))).isEqualTo("db node1>node2 MOVED");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            restart | node2 node3 | false
            stop    | node2       | false
            block   | node2       | false
            standby | node2 node3 | false
            ignore  | ''          | true
            """)
    void onFailDecidesWhatFollowsAStart(String onFail, String tried, boolean runs) {
        Outcome outcome = Play.on(slow("start").operation("db", "start", "0s", "on-fail", onFail)).then("standby:node1");
        assertThat(String.join(" ", failedNodes(outcome))).isEqualTo(tried);
        assertThat(fenced(outcome)).isEmpty();
        assertThat(outcome.after().placement().containsKey("db")).isEqualTo(runs);
        assertThat(outcome.after().standby().contains("node3")).isEqualTo(onFail.equals("standby"));
    }

    @Test
    void onFailFenceFencesEachNodeAfterItsAttempt() {
        Outcome outcome = Play.on(slow("start").operation("db", "start", "0s", "on-fail", "fence")).then("standby:node1");
        assertThat(fenced(outcome)).containsExactly("node2", "node3");
        assertThat(outcome.timeline()).filteredOn(step -> step.kind() == TimelineStep.Kind.FENCING).allMatch(step -> step.begin() > 20_000);
    }

    @Test
    void aStartThatIsNotFatalIsRepeatedUntilTheThreshold() {
        Designs designs = slow("start").property("start-failure-is-fatal", "false");
        assertThat(failedNodes(Play.on(designs).then("standby:node1"))).containsExactly("node2");
        Outcome outcome = Play.on(designs.meta("db", "migration-threshold", "2")).then("standby:node1");
        assertThat(attempts(outcome)).containsExactly("start on node2 at 45", "start on node3 at 90");
        assertThat(outcome.after().running().node("node2").attributes()).containsEntry("fail-count-db#start_0", "2");
    }

    @Test
    void aLaterMemberIsNeverTried() {
        Designs designs =
                timed(timed(cluster(3).resource("fs").resource("db").group("all", "fs", "db").location("all", "node1", "100"), "fs",
                        "start", 30), "db", "start", 30);
        assertThat(Play.on(designs).then("standby:node1").timeline()).filteredOn(step -> step.ending() == TimelineStep.Ending.IN_VAIN)
                .hasSize(2).allMatch(step -> step.lane().names().equals(List.of("fs")));
    }

    @Test
    void aLargeClusterIsNotTriedNodeByNode() {
        Outcome outcome =
                Play.on(timed(cluster(12).resource("db").location("db", "node1", "100"), "db", "start", 30)).then("standby:node1");
        assertThat(attempts(outcome)).hasSize(6);
        assertThat(outcome.after().placement()).doesNotContainKey("db");
    }

    @Test
    void aCloneInstanceFailsOnANodeThatReturns() {
        Play play = Play.on(timed(cluster(3).resource("db").clone("all", "db"), "db", "start", 30));
        play.then("node3");
        Outcome outcome = play.then("return:node3");
        assertThat(failedNodes(outcome)).containsExactly("node3");
        assertThat(outcome.after().placement()).containsEntry("db:0", "node1").containsEntry("db:1", "node2").doesNotContainKey("db:2");
    }

    @Test
    void nothingStartsAfterAColdStart() {
        assertThat(Play.on(slow("start")).then("cold-start").after().placement()).doesNotContainKey("db");
    }

    @Test
    void aStopFencesItsNodeAfterTheTimeout() {
        Outcome outcome = Play.on(slow("stop").resource("web").location("web", "node1", "100")).then("crash:db");
        assertThat(attempts(outcome)).containsExactly("stop on node1 at 25");
        assertThat(fenced(outcome)).containsExactly("node1");
        assertThat(outcome.downtimes().get("db").typical() - outcome.downtimes().get("web").typical()).as("web serves until then")
                .isEqualTo(25_500);
    }

    @Test
    void aStopBlocksWithoutFencing() {
        Outcome outcome = Play.on(slow("stop").property("stonith-enabled", "false")).then("standby:node1");
        assertThat(outcome.warnings()).hasAtLeastOneElementOfType(Warning.StopBlocked.class);
        assertThat(outcome.after().placement()).doesNotContainEntry("db", "node2");
        assertThat(fenced(outcome)).isEmpty();
    }

    @Test
    void theStopOfACloneFencesTheNodeThatItLeaves() {
        assertThat(fenced(Play.on(timed(cluster(3).resource("db").clone("all", "db"), "db", "stop", 30)).then("standby:node3")))
                .containsExactly("node3");
    }

    @Test
    void aStopInAGuestRestartsItsVm() {
        Designs designs = cluster(3).guest("vm", "guest").resource("db").confine("db", "guest").operation("db", "monitor", "10s");
        Outcome outcome = Play.on(timed(designs, "db", "stop", 30)).then("crash:db");
        assertThat(failedNodes(outcome)).containsExactly("guest");
        assertThat(outcome.fate("vm").orElseThrow().turn()).isIn(Turn.RESTARTED, Turn.MOVED);
    }

    @Test
    void aVmThatHasCrashedNeedsNoTimeToStop() {
        Designs designs = cluster(3).resource("vm", "ocf:heartbeat:VirtualDomain").operation("vm", "monitor", "10s");
        assertThat(fenced(Play.on(timed(designs, "vm", "stop", 300)).then("crash:vm"))).isEmpty();
    }

    @Test
    void aPromotionIsRetriedForEverOrUntilTheThreshold() {
        Designs designs = promotable("promote");
        Outcome endless = Play.on(designs).then("node1");
        assertThat(failedNodes(endless)).hasSize(1);
        assertThat(endless.fates()).noneMatch(fate -> fate.role().after());
        assertThat(endless.after().placement()).containsKeys("db:1", "db:2");
        Outcome limited = Play.on(designs.meta("db", "migration-threshold", "1")).then("node1");
        assertThat(failedNodes(limited)).containsExactlyInAnyOrder("node2", "node3");
        assertThat(limited.after().placement().keySet()).noneMatch(instance -> instance.startsWith("db"));
    }

    @Test
    void aDemotionEndsWithARestart() {
        Outcome outcome = Play.on(promotable("demote")).then("move:db-clone@node2");
        assertThat(attempts(outcome)).containsExactly("demotion on node1 at 20");
        assertThat(outcome.fate("db:0").orElseThrow().turn()).isEqualTo(Turn.RESTARTED);
    }

    @Test
    void aLiveMigrationBecomesARestart() {
        Designs designs =
                cluster(2).resource("vm", "ocf:heartbeat:VirtualDomain").meta("vm", "allow-migrate", "true").location("vm", "node1", "100");
        Outcome outcome = Play.on(timed(designs, "vm", "migrate", 30)).then("standby:node1");
        assertThat(attempts(outcome)).containsExactly("live migration on node1 at 20");
        assertThat(Play.changes(outcome)).isEqualTo("vm node1>node2 MOVED");
        assertThat(outcome.downtimes().get("vm").typical()).as("plan, stop, start and boot").isEqualTo(50_500);
    }

    @Test
    void aGuestThatBootsTooSlowlyNeverConnects() {
        Designs designs =
                timed(cluster(3).guest("vm", "guest").location("vm", "node1", "100").resource("web").confine("web", "guest"), "vm",
                        "boot", 90);
        Outcome outcome = Play.on(designs).then("node1");
        assertThat(failedNodes(outcome)).containsExactlyInAnyOrder("node2", "node3");
        assertThat(outcome.after().placement()).doesNotContainKeys("vm", "web");
        assertThat(Play.on(designs.meta("vm", "remote-connect-timeout", "120s")).then("node1").after().placement()).containsKey("web");
    }

    @ParameterizedTest
    @CsvSource({"ocf:heartbeat:Delay, startdelay, 19.5, true", "ocf:heartbeat:Delay, startdelay, 20, false",
            "ocf:heartbeat:Delay, mondelay, 0, false", "ocf:pacemaker:Dummy, op_sleep, 25, false",
            "ocf:pacemaker:Dummy, op_sleep, 0, true"})
    void parametersStateTheDuration(String agent, String parameter, String value, boolean starts) {
        Designs designs = cluster(3).resource("db", agent).param("db", parameter, value).location("db", "node1", "100")
                .operation("db", "stop", "0s", "timeout", "60s");
        assertThat(Play.on(designs).then("node1").after().placement().containsKey("db")).isEqualTo(starts);
    }

    @ParameterizedTest
    @CsvSource({"19000, false", "20000, true"})
    void aProfileStatesAWaitAtEachStop(int millis, boolean fences) {
        Topology plain = cluster(3).resource("db", "ocf:shop:ledger").location("db", "node1", "100").design().topology();
        WhatIf whatIf = WhatIf.of(Facts.of(new Topology(plain.elements(), plain.cluster(), plain.intentions(),
                Map.of("ocf:shop:ledger", "waits " + millis), TargetVersions.NONE)));
        assertThat(whatIf.next(whatIf.running(), List.of(new Event.Standby("node1", true))).fenced()).hasSize(fences ? 1 : 0);
    }

    @Test
    void aReturnKeepsAFailedStartOfTheSameStep() {
        Play play = Play.on(cluster(3).resource("db").clone("all", "db"));
        play.then("node3");
        assertThat(play.then("return:node3", "start-fails:db@node3").after().placement()).doesNotContainKey("db:2");
        assertThat(play.then("standby:node1").fates()).noneMatch(fate -> fate.resource().equals("db") && fate.turn() == Turn.STARTED);
    }

    @Test
    void aMoveThatDoesNotHappenIsOnlyRequested() {
        Designs designs = cluster(3).resourceDefault("resource-stickiness", "100").resource("db").location("db", "node1", "10")
                .location("db", "node3", "-INFINITY");
        assertThat(verdict(designs, "move:db@node2")).startsWith("If db is moved to node2, db is down");
        assertThat(verdict(designs, "move:db@node3")).startsWith("If a move of db to node3 is requested, db does not move to node3");
        assertThat(verdict(designs.location("db", "node1", "1000"), "move:db@node2")).contains("db does not stay on node2");
    }

    private static String verdict(Designs designs, String event) {
        return ServiceImpact.of(Play.engine(designs.design()), Play.on(designs).then(event)).verdict(List.of());
    }
}
