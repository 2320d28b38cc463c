package org.quorate.simulate.whatif.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Foreign;
import org.quorate.model.OrderConstraint;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;

/// What waits for what when resources stop and start, as crm_simulate 2.1.5 prints it for the same clusters.
class RecoveryOrderTest {

    private static final Set<Kind> SHOWN = Set.of(Kind.STOP, Kind.SERVICES, Kind.MACHINES, Kind.CONNECTION);

    /// a on node1, b on node2 and never beside a
    private static Designs apart() {
        return Designs.cluster().hosts(2).fenceEach().quorum("two_node", "1").resource("a").resource("b").colocation("b", "a", "-5000");
    }

    private static Designs group() {
        Designs designs = Designs.cluster().hosts(2).fenceEach().quorum("two_node", "1").resource("a").resource("b").resource("c")
                .group("g", "a", "b", "c");
        for (String member : List.of("a", "b", "c")) {
            designs = designs.operation(member, "start", "0s", "timeout", "60s");
        }
        return designs.location("g", "node1", "100");
    }

    private static List<TimelineStep> steps(Designs designs, String event) {
        return Play.on(designs).then(event).timeline().stream().filter(step -> SHOWN.contains(step.kind())).toList();
    }

    /// `2.5 a stops on node1.`, with the time at which it is done
    private static List<String> told(Designs designs, String event) {
        return steps(designs, event).stream().map(step -> String.format(Locale.ROOT, "%.1f %s", step.typical() / 1000.0, step.text()))
                .toList();
    }

    @Test
    void whatIsOrderedAfterAnotherStopsBeforeItAndStartsAfterIt() {
        assertThat(told(apart().order("a", "b"), "standby:node1"))
                .containsExactly("2.5 b stops on node2.", "4.5 a stops on node1.", "6.5 a is running on node2.",
                        "8.5 b is running on node2.");
    }

    @Test
    void anExportCanWaitForItsClientsLeases() {
        Designs designs = Designs.cluster().hosts(2).fenceEach().resource("ex", "ocf:heartbeat:exportfs")
                .operation("ex", "stop", "0s", "timeout", "120s").location("ex", "node1", "100");
        assertThat(told(designs, "standby:node1")).containsExactly("2.5 ex stops on node1.", "4.5 ex is running on node2.");
        assertThat(told(designs.param("ex", "wait_for_leasetime_on_stop", "1"), "standby:node1"))
                .containsExactly("92.5 ex stops on node1.", "94.5 ex is running on node2.");
    }

    @Test
    void aStopCanWaitForAStart() {
        Designs designs = apart().with(new OrderConstraint(Designs.id("o"), "o", "a", Optional.of("start"), "b", Optional.of("stop"),
                Optional.of("Optional"), Optional.of("false"), Foreign.NONE));
        assertThat(told(designs, "start-fails:a@node1"))
                .containsExactly("2.5 a stops on node1.", "4.5 a is running on node2.", "6.5 b stops on node2.",
                        "8.5 b is running on node1.");
    }

    @Test
    void whatIsIndependentGoesOnAtTheSameTime() {
        assertThat(told(apart(), "start-fails:a@node1"))
                .containsExactly("2.5 a stops on node1, b stops on node2.", "4.5 a is running on node2, b is running on node1.");
    }

    @Test
    void whatStopsWhereItLivesWaitsForNoFencing() {
        List<TimelineStep> steps = steps(apart().order("a", "b"), "host1");
        long fenced = Play.on(apart()).then("host1").timeline().stream().filter(step -> step.kind() == Kind.FENCING)
                .mapToLong(TimelineStep::typical).max().orElseThrow();
        assertThat(steps).extracting(TimelineStep::text).containsExactly("b stops on node2.", "a is running on node2.",
                "b is running on node2.");
        assertThat(steps.getFirst().typical()).isLessThan(fenced);
        assertThat(steps.get(1).begin()).isEqualTo(fenced);
    }

    @Test
    void theMembersOfAGroupStartOneAfterTheOtherAndStopTheOtherWayRound() {
        assertThat(told(group(), "standby:node1")).containsExactly("2.5 c stops on node1.", "4.5 b stops on node1.",
                "6.5 a stops on node1.", "8.5 a is running on node2.",
                "10.5 b is running on node2.", "12.5 c is running on node2.");
        assertThat(told(group().meta("g", "ordered", "false"), "standby:node1")).containsExactly("2.5 a, b and c stop on node1.",
                "4.5 a, b and c are running on node2.");
    }

    @Test
    void atWorstEachMemberOfAGroupTakesItsWholeTimeout() {
        List<TimelineStep> steps = steps(group(), "host1");
        long before = steps.getFirst().bound() - 60_000;
        assertThat(steps).extracting(TimelineStep::text).containsExactly("a is running on node2.", "b is running on node2.",
                "c is running on node2.");
        assertThat(steps).extracting(step -> step.bound() - before).containsExactly(60_000L, 120_000L, 180_000L);
    }

    @Test
    void atWorstAChainOfOrdersTakesTheTimeoutsOfAll() {
        Designs chain =
                Designs.cluster().hosts(2).fenceEach().quorum("two_node", "1").resource("a").resource("b").resource("free").order("a", "b")
                        .operation("a", "start", "0s", "timeout", "30s").operation("b", "start", "0s", "timeout", "50s")
                        .operation("free", "start", "0s", "timeout", "70s")
                        .location("a", "node1", "100").location("b", "node1", "100").location("free", "node1", "100");
        List<TimelineStep> steps = steps(chain, "host1");
        assertThat(steps).extracting(TimelineStep::text).containsExactly("a and free are running on node2.", "b is running on node2.");
        assertThat(steps.getLast().bound() - steps.getFirst().bound()).as("b waits for a, not for free")
                .isEqualTo(30_000 + 50_000 - 70_000);
    }

    @Test
    void anInstanceIsPromotedOnceAllHaveStartedAndWhatNeedsItStartsThen() {
        Designs designs = Designs.cluster().hosts(3).fenceEach().resource("db", "ocf:pacemaker:Stateful").clone("dbs", "db")
                .meta("dbs", "promotable", "true").meta("dbs", "clone-max", "2")
                .location("dbs", "node1", "100").location("dbs", "node2", "50").resource("web").location("web", "node1", "100")
                .with(new OrderConstraint(Designs.id("o"), "o", "dbs", Optional.of("promote"), "web", Optional.of("start"),
                        Optional.empty(), Optional.empty(), Foreign.NONE));
        assertThat(told(designs, "standby:node1")).containsExactly("2.5 web stops on node1.", "4.5 db:0 is demoted on node1.",
                "6.5 db:0 stops on node1.", "8.5 db:0 is running on node3.", "10.5 db:1 is promoted on node2.",
                "12.5 web is running on node2.");
    }

    @Test
    void whatRunsInAGuestStopsBeforeItsMachineAndStartsAfterIt() {
        Designs designs = Designs.cluster().hosts(3).fenceEach().guest("vm1", "guest1").location("vm1", "node1", "100").resource("db")
                .confine("db", "guest1");
        assertThat(told(designs, "standby:node1")).containsExactly("2.5 db stops on guest1.", "12.5 guest1 stops on node1.",
                "17.5 vm1 is running on node2.",
                "52.5 guest1 has booted and reconnected to the cluster.", "54.5 db is running on guest1.");
    }

    @Test
    void whatNeedsAServiceOfARemoteNodeThatIsNoticedLateWaitsForIt() {
        Designs designs = Designs.cluster().hosts(3).remote("remote1").fenceEach().location("remote1", "node1", "100").resource("db")
                .location("db", "remote1", "100")
                .resource("web").location("web", "node2", "100").order("db", "web");
        List<TimelineStep> steps =
                Play.on(designs).then("host1", "remote1-host").timeline().stream().filter(step -> step.kind() == Kind.SERVICES).toList();
        assertThat(steps).extracting(step -> step.text().split(" ")[0]).containsExactly("db", "web");
        assertThat(steps.getLast().begin()).isEqualTo(steps.getFirst().typical());
    }
}
