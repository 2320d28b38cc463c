package org.quorate.simulate.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.unknown.Gap;
import org.quorate.designfile.DesignText;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Network;
import org.quorate.simulate.sweep.SweepResult.Failure;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Sweeps and goals count what Pacemaker does if fencing fails.
class FailedFencingTest {

    /// Only node2 may connect to edge, which has no fence device.
    private static Designs strandedRemote() {
        return Designs.cluster().nodes(5).fenceEach().remote("edge").operation("edge", "monitor", "60s").confine("edge", "node2")
                .resource("app").location("app", "edge", "100");
    }

    private static List<Event> events(WhatIf whatIf, String... words) throws UnclearEventException {
        return whatIf.words().instants(List.of(List.of(words))).getFirst();
    }

    @Test
    void aStrandedRemoteNodeCountsInSingleAndCombinedFailures() throws UnclearEventException {
        WhatIf whatIf = Play.engine(strandedRemote().property("concurrent-fencing", "true").design());
        SingleFailures singles = SingleFailures.of(whatIf);

        Failure single = singles.result(events(whatIf, "node2"));
        Failure pair = new CombinedFailures(singles, false).result(events(whatIf, "node2", "node3"));

        assertThat(List.of(single, pair)).allSatisfy(failure -> {
            assertThat(failure.lost()).containsExactly("app");
            assertThat(failure.unfenceable()).containsExactly("edge");
        });
    }

    @Test
    void theHolderIsNotFencedWhileAnEarlierNameIsWaiting() {
        Outcome outcome = Play.on(strandedRemote().property("concurrent-fencing", "false")).then("node2");

        assertThat(Play.fenced(outcome)).isEqualTo("edge by nobody; node2 by nobody");
    }

    @Test
    void partitionsThatCannotFenceEachOtherStartOnlyWhatNeedsNoFencing() {
        Supplier<Designs> pair = () -> Designs.cluster().nodes(2).quorum("two_node", "1").fenceEach().resource("web").resource("cache");

        assertThat(twoWriters(pair.get())).isEmpty();
        assertThat(twoWriters(pair.get().meta("cache", "requires", "quorum"))).containsExactly("cache");
        assertThat(twoWriters(pair.get().property("stonith-enabled", "false"))).containsExactlyInAnyOrder("web", "cache");
    }

    private static Set<String> twoWriters(Designs designs) {
        return TwoWriters.after(designs.facts(), Play.on(designs).then("fence-node1", "fence-node2", "split:node1/node2"));
    }

    @Test
    void aRemoteNodeHoldsUpOtherStartsUnlessItIsNoticedLater() {
        Designs designs = Designs.cluster().nodes(3).fenceEach().remote("edge").resource("web").confine("web", "node1")
                .operation("web", "monitor", "10s");

        assertThat(Play.changes(Play.on(designs).then("edge", "crash:web"))).contains("web node1>node1 RESTARTED");
        Play earlier = Play.on(designs);
        earlier.then("edge");
        assertThat(Play.changes(earlier.then("crash:web"))).contains("web node1>- BLOCKED");
    }

    @Test
    void withoutFencingTheRecoveryFromARemoteNodeIsInDoubt() {
        Designs designs = strandedRemote().property("stonith-enabled", "false");
        Outcome outcome = Play.on(designs).then("edge");

        assertThat(outcome.warnings()).contains(new Warning.FencingDisabled(List.of("edge")));
        assertThat(Play.engine(designs.design()).gaps(List.of(outcome))).map(Gap::option)
                .contains("when the resources of an unfenced remote node are recovered");
    }

    @Test
    void withoutFencingTheResourcesOfARemoteNodeWaitForTheRecheck() {
        Designs designs = strandedRemote().property("stonith-enabled", "false");
        Outcome usual = Play.on(designs).then("edge");
        Outcome sooner = Play.on(designs.property("cluster-recheck-interval", "90s")).then("edge");

        assertThat(downtimeOfApp(sooner)).isBetween(90L + 60, 150L + 60);
        assertThat(downtimeOfApp(usual) - downtimeOfApp(sooner)).isEqualTo(900 - 90);
    }

    /// Pacemaker 2.1.5 gave up reconnecting after 91 s, and recovered the resource after 991 s.
    @Test
    void theRecheckIntervalBeginsAfterTheLastAttemptToReconnect() throws Exception {
        Path foundry = Path.of("src/test/resources/cases/failed-fencing/foundry.yaml");
        Outcome outcome = play(foundry, "fail:fou-edge");

        Downtime downtime = outcome.downtimes().get("ledger");
        assertThat(downtime.seconds()).isEqualTo(988);
        assertThat(Downtime.toSeconds(downtime.worst())).isEqualTo(1014);
    }

    @Test
    void aDeviceThatIsBannedFromTheRemainingNodesIsNotCalledUnreachable() throws Exception {
        Outcome outcome = play(Path.of("src/test/resources/cases/failed-fencing/loom.yaml"), "fail:loo1", "fail:loo-edge");

        assertThat(outcome.fenced()).filteredOn(fencing -> !fencing.possible()).flatMap(FencingOutcome::attempts).singleElement()
                .satisfies(attempt -> {
                    assertThat(attempt.reason().text())
                            .isEqualTo("location constraints ban bmc-edge from all remaining nodes: loo2 and loo3");
                    assertThat(attempt.reason().word()).isEqualTo("no-executor");
                });
    }

    private static Outcome play(Path design, String... words) throws Exception {
        WhatIf whatIf = Play.engine(DesignText.parse("design", Files.readString(design)).design());
        return whatIf.next(whatIf.running(), events(whatIf, words));
    }

    private static long downtimeOfApp(Outcome outcome) {
        return outcome.downtimes().get("app").seconds();
    }

    @Test
    void aDisabledDeviceIsNamedAsTheReason() {
        Outcome outcome = Play.on(Designs.cluster().nodes(3).fenceEach().meta("fence-node3", "target-role", "Stopped")).then("node3");

        assertThat(outcome.fenced()).singleElement().satisfies(fencing -> {
            assertThat(fencing.reason().word()).isEqualTo("no-device");
            assertThat(fencing.reason().text()).contains("fence-node3");
        });
    }

    @Test
    void aRemoteNodeThatStillRunsIsUnreachableAndNotDown() {
        Designs designs = Designs.cluster().hosts(3).network("lan", Network.Purpose.CLUSTER).switches("core", "lan").switches("far", "lan")
                .port("host1", "lan", "core").port("host2", "lan", "core").port("host3", "lan", "core").remote("edge")
                .port("edge-host", "lan", "far").fenceEach().resource("app")
                .location("app", "edge", "100");

        assertThat(reasonOfApp(Play.on(designs).then("far"))).contains(new FateReason.NodeGone("edge", FateReason.Absence.APART));
        assertThat(reasonOfApp(Play.on(designs).then("edge-host"))).contains(new FateReason.NodeGone("edge", FateReason.Absence.GONE));
    }

    private static Optional<FateReason> reasonOfApp(Outcome outcome) {
        return outcome.fates().stream().filter(fate -> fate.instance().equals("app")).findFirst().orElseThrow().reason();
    }

    @Test
    void theCrashOfEachContainerIsASingleFailure() throws Exception {
        String script = Files.readString(Path.of("src/test/resources/cases/recovery/one-container.sh"));
        WhatIf whatIf = Play.engine(Importer.read(List.of(new NamedText("setup.sh", script)), false).design());

        assertThat(SingleFailures.of(whatIf).events()).map(whatIf.words()::of).contains("crash:wiki@alder");
    }
}
