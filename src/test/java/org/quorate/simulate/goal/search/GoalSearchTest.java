package org.quorate.simulate.goal.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.model.FailureKind.CRASH;
import static org.quorate.model.FailureKind.HOST;
import static org.quorate.model.FailureKind.NETWORK;
import static org.quorate.model.FailureKind.POWER;
import static org.quorate.model.FailureKind.RACK;
import static org.quorate.model.FailureKind.STORAGE;
import static org.quorate.simulate.goal.GoalVerdict.ACCEPTED;
import static org.quorate.simulate.goal.GoalVerdict.MET;
import static org.quorate.simulate.goal.GoalVerdict.NOT_MET;
import static org.quorate.simulate.goal.GoalVerdict.UNKNOWN;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.analysis.unknown.Gap;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.whatif.Play;

class GoalSearchTest {

    private static final LocalDate TODAY = LocalDate.of(2030, 1, 1);
    private static final String APP = "{primitive: app, agent: 'systemd:app'}";

    private static Design design(String name, String goal, String... edits) {
        return CabledDesigns.design(name,
                Stream.concat(Stream.of("topology:", "goals: [" + goal + "]\ntopology:"), Stream.of(edits)).toArray(String[]::new));
    }

    private static GoalCell cell(Design design, String service, FailureKind kind) {
        return GoalSearch.of(Facts.of(design.topology())).matrix(design, TODAY, List.of(kind)).cell(service, kind).orElseThrow();
    }

    private static Design requiring(Design design, FailureKind kind, int within) {
        return design.withGoals(List.of(new ServiceGoal(List.of(), List.of(kind), Optional.of(within))));
    }

    private static Design database(String name) throws IOException, UnusableFileException {
        return DesignText.parse(name, Files.readString(Path.of("src/test/resources", name + ".yaml"))).design();
    }

    @Test
    void movesTheVmOfAGuestNode() {
        GoalCell cell = cell(requiring(FixedDesigns.named("three-node-remotes-guests"), RACK, 120), "mail-4", RACK);
        assertThat(cell.verdict()).contains(NOT_MET);
        assertThat(cell.value()).isEqualTo("251 s");
        assertThat(cell.worst().orElseThrow().replay()).containsExactly("--do", "move:vm-guest4@node1", "--then", "rack-a");
    }

    @ParameterizedTest
    @CsvSource({"50, NOT_MET", "500, MET"})
    void aServiceThatReturnsToItsPreferredNodeRestsOnlyThere(int score, GoalVerdict expected) {
        Design design = design("base", "{survive: [power], within: 1}",
                "n3, watchdog: /dev/watchdog, supplies: [{source: feed-a}, ", "n3, watchdog: /dev/watchdog, supplies: [",
                "{name: sw", "{supplies: [{source: feed-a}, {source: feed-b}], name: sw",
                APP, APP + "\n  constraints: [{location: home, resource: app, node: n1, score: %d}]".formatted(score));
        assertThat(cell(design, "app", POWER).verdict()).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({"runtime/paf, pgsqld-clone, pg3", "runtime/drbd, drbd-clone, nfs2", "workloads/hana-scale-up.zones, hana-clone, hana2"})
    void movesThePromotedRole(String name, String service, String standby) throws IOException, UnusableFileException {
        assertThat(cell(database(name), service, HOST).trials()).filteredOn(trial -> trial.failure().label().equals(standby))
                .singleElement().satisfies(trial -> assertThat(trial.effect().downtime()).isPresent());
    }

    @Test
    void aPartialTimeCanMissALimitButNotMeetIt() throws IOException, UnusableFileException {
        GoalCell open = cell(requiring(database("runtime/paf"), HOST, 600), "pgsqld-clone", HOST);
        assertThat(open.verdict()).contains(UNKNOWN);
        assertThat(open.mayLoseData()).isTrue();
        assertThat(cell(requiring(database("runtime/paf"), HOST, 5), "pgsqld-clone", HOST).verdict()).contains(NOT_MET);
    }

    @ParameterizedTest
    @CsvSource({"RACK, no racks", "SITE, no sites", "STORAGE, no storage"})
    void missingHardwareIsUnknown(FailureKind kind, String detail) {
        GoalCell cell = cell(design("base", "{survive: [%s]}".formatted(kind.word())), "app", kind);
        assertThat(cell.verdict()).contains(UNKNOWN);
        assertThat(cell.detail()).isEqualTo(detail);
    }

    @Test
    void anAssumedCorosyncPortIsUnknownAndStated() {
        Design design = design("base", "{survive: [network], within: 1}", ", {network: ring1, through: sw1, address: 10.0.1.3}", "",
                "  name: demo", "  name: demo\n  corosync: {links: [{number: 0, network: ring0}, {number: 1, network: ring1}]}",
                "{node: n3}", "{node: n3, addresses: [10.0.0.3, 10.0.1.3]}");
        assertThat(cell(design, "app", NETWORK).conditions()).extracting(Assumption::name).containsExactly("n3");
        assertThat(Play.engine(design).gaps(List.of(Play.on(design).then("sw0")))).extracting(Gap::option)
                .contains("whether n3 has a port on ring1");
    }

    @Test
    void threeNodesDoNotSurviveAHostDuringMaintenance() {
        assertThat(cell(design("base", "{survive: [host]}"), "app", HOST).verdict()).contains(MET);
        GoalCell cell = cell(design("base", "{survive: [host], duringMaintenance: true}"), "app", HOST);
        assertThat(cell.verdict()).contains(NOT_MET);
        assertThat(cell.worst().orElseThrow().preparation()).singleElement().asString().startsWith("shutdown:");
    }

    @ParameterizedTest
    @CsvSource({"HOST, 2, MET, 2 of 3", "HOST, 3, NOT_MET, 2 of 3", "CRASH, 2, MET, 2 of 3", "CRASH, 3, NOT_MET, 35 s"})
    void aCloneIsDownWhileTooFewInstancesRun(FailureKind kind, int instances, GoalVerdict verdict, String value) {
        GoalCell cell = cell(design("base", "{survive: [crash, host], within: 10, instances: %d}".formatted(instances),
                APP, APP + "\n    - {clone: apps, of: app}"), "apps", kind);
        assertThat(cell.verdict()).contains(verdict);
        assertThat(cell.value()).isEqualTo(value);
    }

    @Test
    void twoWritersNeverMeetAGoal() {
        assertThat(cell(design("mounted-twice", "{survive: [crash]}"), "shop", CRASH).value()).isEqualTo("Two writers");
        assertThat(cell(design("base", "{survive: [host]}", "stonith-watchdog-timeout: 10s", "stonith-enabled: false"), "app", HOST)
                .verdict()).contains(NOT_MET);
    }

    @Test
    void aWaiverAcceptsOneFailureUntilItExpires() {
        Design design = design("san-one-switch", "{survive: [network, storage]}");
        GoalMiss miss = cell(design, "shop", STORAGE).misses().getFirst();
        Function<LocalDate, Design> until =
                day -> design.withSettings(Settings.DEFAULT.withWaivers(List.of(miss.acceptance("One array", "", Optional.of(day)))));
        assertThat(cell(until.apply(TODAY.plusDays(1)), "shop", STORAGE).verdict()).contains(ACCEPTED);
        assertThat(cell(until.apply(TODAY.plusDays(1)), "shop", NETWORK).verdict()).contains(NOT_MET);
        assertThat(cell(until.apply(TODAY), "shop", STORAGE).verdict()).contains(NOT_MET);
    }

    @Test
    void aDisabledServiceMissesOnlyAGoalThatNamesIt() {
        String disabled = "{primitive: app, agent: 'systemd:app', meta: {target-role: Stopped}}";
        assertThat(cell(design("base", "{survive: [host]}", APP, disabled), "app", HOST).verdict()).isEmpty();
        assertThat(cell(design("base", "{services: [app], survive: [host]}", APP, disabled), "app", HOST).verdict()).contains(NOT_MET);
    }

    @Test
    void unconnectedPdusAndStorageAreUnknown() {
        Design design = design("base", "{survive: [power, storage]}", "source: feed", "source: pdu",
                "  switches:", "  pdus: [{name: pdu-a}, {name: pdu-b}]\n  storage: [{name: san}]\n  switches:");
        assertThat(cell(design, "app", POWER).verdict()).contains(UNKNOWN);
        assertThat(cell(design, "app", STORAGE).verdict()).contains(UNKNOWN);
    }
}
