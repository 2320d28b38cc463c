package org.quorate.app.mode.whatif.consequences;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.advice.Proposal;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.analysis.Facts;
import org.quorate.app.mode.whatif.consequences.Row.Fold;
import org.quorate.app.mode.whatif.consequences.Row.Instance;
import org.quorate.app.mode.whatif.consequences.Row.Sign;
import org.quorate.app.mode.whatif.consequences.Row.Verdict;
import org.quorate.app.mode.whatif.play.ImpactSummary;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.cases.Farm;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.timeline.TimelineStep;

class ConsequencesTest {

    private static final long END = 10_000_000;
    private static final Folding CLOSED = new Folding(_ -> false);

    private static Design template(String name) {
        return FixedDesigns.named(name);
    }

    private static List<Outcome> play(Facts facts, String... steps) throws UnclearEventException {
        return ScenarioRun.play(WhatIf.of(facts), Stream.of(steps).map(List::of).toList());
    }

    private static List<Row> rows(Design design, long millis, String... steps) throws UnclearEventException {
        Facts facts = Facts.of(design.topology());
        return rows(Snapshot.of(facts, play(facts, steps), millis), false);
    }

    private static List<Row> rows(Snapshot snapshot, boolean unfolded) {
        WhatIf whatIf = WhatIf.of(snapshot.facts());
        StepGoals goals = new StepGoals(whatIf, Design.of(snapshot.facts().topology()), LocalDate.EPOCH);
        return new Consequences(snapshot, Optional.of(ImpactSummary.of(whatIf, goals, snapshot.past(), snapshot.outcome())), Optional.empty(), Optional.empty(), new Folding(_ -> unfolded)).rows();
    }

    private static <R extends Row> List<R> all(List<Row> rows, Class<R> kind) {
        return rows.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private static Verdict verdict(List<Row> rows, String text) {
        return all(rows, Verdict.class).stream().filter(row -> row.text().contains(text)).findFirst()
                .orElseThrow(() -> new AssertionError(text + " is not in " + all(rows, Verdict.class)));
    }

    @Test
    void theDeadAreCountedByKindWithNamesAndWhatTookThemAlong() throws UnclearEventException {
        Verdict dead = verdict(rows(template("three-node-remotes-guests"), END, "rack-b"), "Down:");
        assertThat(dead.sign()).isEqualTo(Sign.DEAD);
        assertThat(dead.text()).startsWith("Down: 1 rack, ").contains("host", "PDU").doesNotContain("node:");
        assertThat(dead.lines().getFirst()).startsWith("Down because of rack-b: ").contains("pdu-b1", "node2");
        assertThat(dead.lines().getLast()).startsWith("Components also down: ").contains("power supplies", "BMC");
    }

    @Test
    void theConnectionOfAFailedRemoteNodeIsDownAtOnce() throws UnclearEventException {
        List<Row> rows = rows(Designs.cluster().hosts(3).remote("r1").fenceEach().design(), 0, "r1-host");

        assertThat(all(rows, Instance.class)).singleElement().satisfies(row -> {
            assertThat(row.sign()).isEqualTo(Sign.DEAD);
            assertThat(row.why()).contains("connection");
        });
    }

    @Test
    void aCrashedGuestIsFencedByStoppingItsVm() throws UnclearEventException {
        Design design = template("three-node-remotes-guests");
        List<Row> rows = rows(design, END, "crash:vm-guest2");

        assertThat(verdict(rows, "guest2 is fenced at 0:06").lines()).containsExactly("By stopping vm-guest2 on node1");
        assertThat(all(rows, Verdict.class)).extracting(Verdict::text).doesNotContain("No node needs fencing");
        assertThat(verdict(rows(design, 0, "crash:vm-guest2"), "guest2 is lost; not detected yet").sign()).isEqualTo(Sign.WAITING);
    }

    @Test
    void aLostBundleReplicaIsOneRow() throws IOException, UnusableFileException, UnclearEventException {
        String cib = Files.readString(Path.of("src/test/resources/cib-examples/04-bundles.xml"));
        Facts facts = Facts.of(Importer.read(List.of(new NamedText("cib.xml", cib)), false).design().topology());
        List<Outcome> outcomes = play(facts, "node1");
        List<Row> rows = rows(Snapshot.of(facts, outcomes, END), false);
        String replica = outcomes.getLast().fate("httpd:2").orElseThrow().replica().orElseThrow().label();

        assertThat(outcomes.getLast().lost()).as("JSON lists every part").hasSize(4);
        assertThat(all(rows, Row.Instance.class)).filteredOn(row -> row.sign() == Sign.LOST).extracting(Row.Instance::name)
                .containsExactly(replica);
        assertThat(verdict(rows, "no service is interrupted").lines()).contains("b-http: 2 of 3 keep running.");
        assertThat(outcomes.getLast().timeline()).filteredOn(step -> step.text().contains("b-http")).hasSize(3)
                .allSatisfy(step -> assertThat(step.text()).contains(replica).doesNotContain("b-http-"));
    }

    @Test
    void whatAnEarlierEventHasMovedIsNotSaidToStay() throws UnclearEventException {
        Design design = template("three-node-remotes-guests");
        assertThat(all(rows(design, END, "shutdown:node2", "pdu-c1"), Row.Instance.class)).filteredOn(row -> row.name().equals("vm-guest3"))
                .singleElement().returns("node2", Row.Instance::from).returns("moved earlier", Row.Instance::turn);
    }

    @Test
    void theWorstTimeOfALaterEventCountsTheWorstOfThoseBefore() throws UnclearEventException {
        List<Outcome> outcomes = play(Facts.of(template("three-node-remotes-guests").topology()), "shutdown:node2", "return:node2");
        assertThat(Playthrough.Moment.of(outcomes).getLast().bound()).isGreaterThan(outcomes.getFirst().settledAtLatest());
    }

    @Test
    void whatRunsAgainDoesSoWhenItHasStartedAndNotWhenAllIsOver() throws UnclearEventException {
        assertThat(rows(template("three-node-remotes-guests"), END, "rack-a").getFirst()).isInstanceOfSatisfying(Verdict.class,
                end -> assertThat(end.text()).endsWith("web-2 is down for about 251 s."));
    }

    @Test
    void theEndSaysWhatRunsAgainAndWhatItWaitedFor() throws UnclearEventException {
        Design design = template("scale-out-16-64-64");
        assertThat(rows(design, END, "rack-b").getFirst()).isInstanceOfSatisfying(Verdict.class, end -> {
            assertThat(end.sign()).as("the goal is missed").isEqualTo(Sign.WARNING);
            assertThat(end.text()).startsWith("If rack-b fails, ").endsWith(" 655 s plus the database's own recovery.");
            assertThat(end.lines()).contains("A goal is not met or unknown. See Goals below.",
                    "No resource starts before 10:13: Pacemaker waits until all 4 lost nodes are fenced.");
        });
        assertThat(verdict(rows(design, END, "rack-b"), "Goals").lines())
                .contains("Failover within 300 s is not met: failover takes about 655 s.");
        assertThat(rows(design, 60_000, "rack-b").getFirst().spoken()).as("at any moment").startsWith("If rack-b fails, ");
    }

    @Test
    void theEndNamesWhatIsNotRecovered() throws UnclearEventException {
        Design design = Designs.cluster().hosts(3).fenceEach().resource("web").location("web", "node2", "-INFINITY")
                .location("web", "node3", "-INFINITY").design();
        assertThat(verdict(rows(design, END, "node:node1"), "If ").text()).isEqualTo("If node1 fails, web stays stopped.");
    }

    @Test
    void theRestKeepsQuorumWithItsVotesAndWhatItCanStillLose() throws UnclearEventException {
        List<Row> rows = rows(template("three-node-remotes-guests"), END, "host:node3");
        Verdict quorum = verdict(rows, "The remaining nodes keep quorum");
        assertThat(quorum.sign()).isEqualTo(Sign.OK);
        assertThat(quorum.lines()).containsExactly("node1 + node2: 2 votes, 2 required. Another node failure would lose quorum.");
        assertThat(quorum.votes()).hasValueSatisfying(tally -> assertThat(tally.down()).hasSize(1));
    }

    @Test
    void theQuorumDevicesPartIsTold() throws UnclearEventException {
        Verdict quorum = verdict(rows(template("two-node-qdevice"), END, "host:node1"), "The remaining nodes keep quorum");
        assertThat(quorum.lines()).contains("2 of 3 votes including 1 from the quorum device, 2 required");
        assertThat(quorum.votes()).hasValueSatisfying(tally -> assertThat(tally.device()).isEqualTo(1));
    }

    @Test
    void lostQuorumIsToldOfEachPartition() throws UnclearEventException {
        Verdict lost = verdict(rows(Designs.cluster().nodes(3).design(), END, "node:node1", "node:node2"), "Quorum is lost");
        assertThat(lost.sign()).isEqualTo(Sign.ERROR);
        assertThat(lost.lines()).containsExactly("node3: 1 vote, 2 required.", "This partition cannot start resources.");
        List<Row> without = rows(Designs.cluster().nodes(3).design(), END, "node:node1", "node:node2");
        assertThat(all(without, Verdict.class)).extracting(Verdict::text).doesNotContain("No node needs fencing");
        List<Row> parted = rows(Designs.cluster().nodes(5).design(), END, "split:node1+node2/node3+node4+node5");
        assertThat(verdict(parted, "is split").sign()).isEqualTo(Sign.OK);
        assertThat(verdict(parted, "node1 + node2")).satisfies(row -> {
            assertThat(row.sign()).isEqualTo(Sign.ERROR);
            assertThat(row.votes()).hasValueSatisfying(tally -> assertThat(tally.apart()).hasSize(3));
        });
        assertThat(verdict(parted, "node3 + node4 + node5").lines()).containsExactly("3 votes, 3 required. Another node failure would lose quorum.");
    }

    @Test
    void fencingSaysByWhomAndWhatWasTriedInVainLineByLine() throws UnclearEventException {
        Verdict fenced = verdict(rows(template("three-node-remotes-guests"), END, "rack-b"), "node2 is fenced at ");
        assertThat(fenced.sign()).isEqualTo(Sign.OK);
        assertThat(fenced.lines()).hasSize(3).first().asString().startsWith("By the watchdog timeout, level 3");
        assertThat(fenced.lines().get(1)).startsWith("Level 1: ");
        assertThat(fenced.lines().get(2)).startsWith("Level 2: ");
    }

    @Test
    void whatCannotBeFencedHasTheReason() throws UnclearEventException {
        List<Row> rows = rows(Designs.cluster().nodes(3).design(), END, "node:node3");
        assertThat(verdict(rows, "node3 cannot be fenced")).satisfies(row -> {
            assertThat(row.sign()).isEqualTo(Sign.ERROR);
            assertThat(row.lines()).containsExactly("no fence device targets node3");
        });
    }

    @Test
    void beforeItIsNoticedNothingOfItIsTold() throws UnclearEventException {
        List<Row> rows = rows(template("three-node-remotes-guests"), 0, "host:node3");
        assertThat(all(rows, Verdict.class)).extracting(Verdict::text).contains("The failure is not detected yet", "node3 is lost; not detected yet")
                .noneMatch(text -> text.contains("keeps quorum") || text.contains("is fenced"));
        assertThat(all(rows, Instance.class)).isNotEmpty().allSatisfy(row -> {
            assertThat(row.turn()).isEqualTo("down");
            assertThat(row.why()).startsWith("not detected yet");
        });
    }

    @Test
    void whileFencingIsUnderWayWhatRanThereWaits() throws UnclearEventException {
        Facts facts = Facts.of(template("three-node-remotes-guests").topology());
        List<Outcome> outcomes = play(facts, "host:node3");
        long fenced = outcomes.getLast().timeline().stream().filter(step -> step.kind() == TimelineStep.Kind.FENCING).mapToLong(TimelineStep::typical).max().orElseThrow();
        List<Row> waiting = rows(Snapshot.of(facts, outcomes, fenced - 1), false);
        assertThat(verdict(waiting, "node3 waits for fencing until ").sign()).isEqualTo(Sign.WAITING);
        assertThat(all(waiting, Instance.class)).isNotEmpty().allSatisfy(row -> assertThat(row.turn() + " " + row.why()).isEqualTo("waiting for fencing of node3"));
        assertThat(all(rows(Snapshot.of(facts, outcomes, fenced + 1), false), Instance.class)).extracting(Instance::turn).contains("starting");
    }

    @Test
    void whatChangesComesFirstAndWhatStaysIsFolded() throws UnclearEventException {
        Facts facts = Facts.of(template("three-node-remotes-guests").topology());
        Snapshot snapshot = Snapshot.of(facts, play(facts, "host:node3"), END);
        List<Row> folded = rows(snapshot, false);
        assertThat(all(folded, Instance.class)).isNotEmpty().noneMatch(row -> row.sign() == Sign.STAYS);
        Fold fold = all(folded, Fold.class).getFirst();
        assertThat(fold.text()).isEqualTo(fold.count() + " unaffected resources");
        List<Row> unfolded = rows(snapshot, true);
        assertThat(all(unfolded, Instance.class)).hasSize(all(folded, Instance.class).size() + fold.count());
        assertThat(all(unfolded, Instance.class).subList(all(folded, Instance.class).size(), all(unfolded, Instance.class).size()))
                .allSatisfy(row -> assertThat(row.turn()).isEqualTo("unchanged"));
        assertThat(all(unfolded, Instance.class)).extracting(Instance::name).doesNotContainAnyElementsOf(facts.topology().fenceDevices().map(device -> device.name()).toList());
    }

    @Test
    void aMovedInstanceSaysFromWhereToWhereAndWhy() throws UnclearEventException {
        Instance moved = all(rows(template("three-node-remotes-guests"), END, "host:node3"), Instance.class).stream()
                .filter(row -> row.sign() == Sign.MOVED && row.name().startsWith("vm-")).findFirst().orElseThrow();
        assertThat(moved.from()).isEqualTo("node3");
        assertThat(moved.to()).startsWith("node").isNotEqualTo("node3");
        assertThat(moved.changed()).isTrue();
        assertThat(moved.why()).isEqualTo("node3 is down");
        assertThat(moved.spoken()).isEqualTo("VM resource %s: node3 to %s, moved: node3 is down".formatted(moved.name(), moved.to()));
    }

    @Test
    void warningsSayWhatKindOfDangerTheyAreOf() throws UnclearEventException {
        Verdict twice = verdict(rows(Designs.cluster().nodes(3).property("stonith-enabled", "false").design(), END, "node:node3"), "Risk of data corruption");
        assertThat(twice.sign()).isEqualTo(Sign.ERROR);
        assertThat(twice.lines()).singleElement().asString().contains("Fencing is disabled");
    }

    @Test
    void aServiceWaitsForItsGuest() throws UnclearEventException {
        Facts facts = Facts.of(template("three-node-remotes-guests").topology());
        List<Outcome> outcomes = play(facts, "host:node3");
        long started = outcomes.getLast().timeline().stream().filter(step -> step.kind() == TimelineStep.Kind.MACHINES).mapToLong(TimelineStep::typical).max().orElseThrow();
        assertThat(all(rows(Snapshot.of(facts, outcomes, started), false), Instance.class)).filteredOn(row -> row.sign() == Sign.WAITING)
                .isNotEmpty().allSatisfy(row -> assertThat(row.why()).startsWith("to start on guest"));
    }

    @Test
    void theTimesOfLaterEventsGoOnWhereTheEarlierOnesSettled() throws UnclearEventException {
        Facts facts = Facts.of(template("three-node-remotes-guests").topology());
        List<Outcome> outcomes = play(facts, "host:node3", "return:host:node3", "host:node2");
        Snapshot last = Snapshot.of(facts, outcomes, END);
        long at = last.since() + last.targets().getFirst().at();
        assertThat(last.since()).isPositive();
        verdict(rows(last, false), "node2 is fenced at " + StandingsReading.clock(at));
    }

    @Test
    void theSecondOpinionAndThePreventionStandBeforeTheFailedParts() throws UnclearEventException {
        Facts facts = Facts.of(template("three-node-remotes-guests").topology());
        Verdict opinion = new Verdict(Sign.OK, "crm_simulate agrees", List.of());
        Row.Prevention prevention = new Row.Prevention(List.of(new Row.Prevention.Hint(List.of(new Proposal.Line(Proposal.Role.CHANGE, "Add a watchdog.")), Optional.empty())));
        List<Row> rows = new Consequences(Snapshot.of(facts, play(facts, "host:node3"), END), Optional.empty(), Optional.of(opinion), Optional.of(prevention), CLOSED).rows();
        assertThat(rows.indexOf(opinion)).isPositive().isLessThan(rows.indexOf(verdict(rows, "Down:")));
        assertThat(rows).containsSequence(opinion, prevention);
    }

    @Test
    void servicesThatStayDownComeFirstThenMovesThenQuorumAndOneFencingEntry() throws UnclearEventException {
        Facts facts = Facts.of(Farm.design().topology());
        Snapshot end = Snapshot.of(facts, play(facts, "rack-3"), END);
        List<Row> rows = rows(end, false);

        int quorum = rows.indexOf(verdict(rows, "keep quorum"));
        assertThat(rows.subList(2, quorum)).map(row -> ((Instance) row).name() + " " + ((Instance) row).turn())
                .containsExactly("pgsql stopped", "nginx:0 stopped", "nginx:2 stopped", "mysql moved", "vm-guest3 moved", "vm-guest8 moved",
                        "vm-guest13 moved", "vm-guest18 moved", "web3 restarted", "web8 restarted", "web13 restarted", "web18 restarted");
        assertThat(rows.subList(quorum + 1, quorum + 4)).satisfiesExactly(
                row -> assertThat(row.spoken()).startsWith("node3 is fenced"),
                row -> assertThat(row.spoken()).startsWith("remote2 is fenced"),
                row -> assertThat(row.spoken()).startsWith("and 9 similar nodes: remote6, "));
        assertThat(all(rows(end, true), Verdict.class)).filteredOn(row -> row.text().contains("is fenced")).as("11 nodes and 4 guests")
                .hasSize(15);
    }

    @Test
    void everyRowSpeaks() throws UnclearEventException {
        assertThat(rows(template("three-node-remotes-guests"), END, "rack-b")).allSatisfy(row -> assertThat(row.spoken()).isNotBlank());
    }

    @Test
    void theHeadlineNamesEarlierEventsOrCountsThem() throws UnclearEventException {
        Design design = template("two-node-qdevice");

        Verdict headline = verdict(rows(design, END, "qnetd-1", "host:node1"), "If ");
        assertThat(headline.text()).contains("qnetd-1", "node1");
        assertThat(headline.lines()).as("a node and the quorum device together are outside survive: 1").isEmpty();
        assertThat(verdict(rows(design, END, "sw-1", "sw-m1", "pdu-a1", "pdu-b1", "qnetd-1"), "If ").text())
                .contains("qnetd-1", " 4 ").doesNotContain("sw-1");
    }

    @Test
    void selfFencingIsAnError() throws UnclearEventException {
        Design suicide = Designs.cluster().hosts(3).fenceEach().property("no-quorum-policy", "suicide").design();

        assertThat(lastFencing(template("two-node-qdevice"), "qnetd-1", "host:node1")).containsExactly(Sign.ERROR);
        assertThat(lastFencing(suicide, "host1", "host2")).containsExactly(Sign.ERROR);
        assertThat(lastFencing(template("two-node-qdevice"), "split:node1/node2")).containsExactly(Sign.OK);
    }

    private static Stream<Sign> lastFencing(Design design, String... steps) throws UnclearEventException {
        Facts facts = Facts.of(design.topology());
        return all(Fences.of(Snapshot.of(facts, play(facts, steps), END), CLOSED), Verdict.class).stream().map(Verdict::sign);
    }

    @Test
    void aPlacementRowGivesItsStateOnce() throws UnclearEventException {
        for (long millis : List.of(0L, END)) {
            assertThat(all(rows(template("two-node-qdevice"), millis, "qnetd-1", "host:node1"), Instance.class)).isNotEmpty()
                    .noneMatch(row -> row.to().equals(row.turn()));
        }
    }

    @Test
    void anUnreachableServiceIsDownAndItsFlowIsExplained() throws UnclearEventException {
        List<Row> rows = rows(CabledDesigns.design("client-switch"), END, "sw-public");

        assertThat(all(rows, Verdict.class).getFirst().sign()).isEqualTo(Sign.ERROR);
        assertThat(verdict(rows, "flow is cut").lines()).singleElement().asString().contains("sw-public");
        assertThat(all(rows, Row.Instance.class)).map(Row.Instance::sign).containsOnly(Sign.DEAD);
        assertThat(all(rows, Row.Fold.class)).isEmpty();
    }

    @Test
    void outcomesWithOneDecisionHaveTheirOwnReasons() throws UnclearEventException {
        Facts facts = Designs.cluster().hosts(3).fenceEach().resource("web").location("web", "node1", "137").facts();
        Outcome failback = play(facts, "standby:node1", "unstandby:node1").getLast();
        new Runs(Snapshot.of(facts, List.of(Components.with(failback, "fates", List.of())), END), CLOSED).services();

        assertThat(all(new Runs(Snapshot.of(facts, List.of(failback), END), CLOSED).services(), Instance.class)).singleElement()
                .satisfies(row -> assertThat(row.why()).contains("137"));
    }
}
