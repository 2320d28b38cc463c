package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.simulate.goal.search.WeakDesigns.matrix;
import static org.quorate.simulate.goal.search.WeakDesigns.read;
import static org.quorate.simulate.goal.search.WeakDesigns.requiring;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.Host;
import org.quorate.model.ServiceGoal;
import org.quorate.model.SharedStorage;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.goal.cause.GoalCause;

class GoalPlanTest {

    private static final String PINNED = "  constraints: [{location: pin, resource: shop, node: n2, score: -INFINITY}]\n";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            san-one-switch    | NETWORK | Add a second switch for iscsi                    | [1 switch, 4 network ports, 5 network cables]
            san-one-switch    | STORAGE | Mirror array to a second array                   | [1 storage array, 1 network cable]
            qnetd-behind-room | SITE    | Add a direct site link between room-b and room-c | [1 site link]
            qnetd-by-address  | HOST    | Move arbiter to a separate host                  | [1 server, 2 network cables]
            """)
    void oneChangeMeetsTheGoal(String file, FailureKind kind, String change, String hardware) {
        Advice found = Advise.first(requiring(read(file), kind));

        assertThat(found.changes()).containsExactly(change);
        assertThat(found.price().purchases()).hasToString(hardware);
    }

    @Test
    void vmsOnOneHostNeedAnotherHostAndFencingThatWorksWithoutIt() {
        Advice found = Advise.first(requiring(read("vm-same-name"), FailureKind.HOST));

        assertThat(found.changes()).containsExactly("Move v1 to esx2",
                "Enable watchdog fencing for all cluster nodes (diskless SBD, stonith-watchdog-timeout)");
        assertThat(found.price().purchases()).isEmpty();
    }

    @Test
    void threeWeaknessesThatHideEachOtherAreFixedTogether() {
        Design design = read("three-weaknesses");
        Advice found = Advise.first(design);
        Design changed = found.edit().apply(design);

        assertThat(found.changes()).hasSize(4);
        assertThat(found.isUnsafe()).as("the fourth change cures the failure of the new switch").isFalse();
        assertThat(found.price().purchases()).containsExactly("1 site", "1 storage array", "1 switch", "2 site links", "2 network cables");
        GoalCell cell = matrix(changed).cell("shop", FailureKind.SITE).orElseThrow();
        assertThat(found.questions()).containsAll(cell.conditions());
        assertThat(cell.conditions()).extracting(Assumption::name).containsOnly("feed-a", "feed-b", "array-a");
        SharedStorage mirror = changed.topology().named(SharedStorage.class, "san-1").orElseThrow();
        assertThat(mirror.ports()).isNotEmpty().allMatch(port -> port.address().isPresent());
        assertThat(mirror.supplies()).hasSize(2).allMatch(supply -> supply.source().isPresent() && supply.outlet().isEmpty());
    }

    @Test
    void aPingRuleIsPreferredToASecondSwitch() {
        Design design = read("client-switch", "(name: n3.*)sw-public", "$1sw-other", "  switches:\n",
                "$0    - {name: sw-other, networks: [public]}\n");
        Advice found = Advise.first(requiring(design, FailureKind.NETWORK));

        assertThat(found.changes()).singleElement().asString().contains("ping");
        assertThat(found.price().purchases()).isEmpty();
    }

    @Test
    void anExistingArrayIsPreferredToANewOne() {
        Design design = requiring(read("mirrored-rooms", ", mirrors: .array-b.", ""), FailureKind.STORAGE);

        assertThat(Advise.first(design).changes()).containsExactly("Mirror array-a to array-b");
    }

    @Test
    void twoNodesGetAQuorumDeviceForTheirWatchdogs() {
        Design design = read("three-weaknesses", ".*(quorumDevices|name: qnetd|sbd:|properties:).*\n", "", ", watchdog]", "]");

        assertThat(Advise.first(requiring(design, FailureKind.RACK)).changes().subList(0, 2)).satisfiesExactly(
                first -> assertThat(first).contains("quorum device"), second -> assertThat(second).contains("watchdog"));
    }

    @Test
    void noChangeUndoesAnEarlierOne() {
        Design design = read("base")
                .withGoals(List.of(new ServiceGoal(List.of(), List.of(FailureKind.HOST), Optional.empty(), Optional.empty(), true)));

        assertThat(Advise.first(design).changes()).satisfiesExactly(
                first -> assertThat(first).startsWith("Add a quorum device"), second -> assertThat(second).startsWith("Set wait_for_all"));
    }

    @Test
    void aServiceInAGuestNodeIsNotMovedAwayFromItsDisks() {
        Design design = requiring(FixedDesigns.named("three-node-remotes-guests").withScenarios(List.of()), FailureKind.STORAGE);

        assertThat(Advise.first(design).changes()).singleElement().asString().startsWith("Mirror san-1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            interval: 10s, on-fail: block | Remove on-fail=block from srv              | srv cannot run
            interval: 10min               | Shorten the monitor interval of srv to 30s | Detection (srv failed
            """)
    void aMonitorIsCorrected(String options, String change, String cause) {
        Design design = read("nfs-on-drbd", "primitive: srv,", "$0 operations: [{name: monitor, " + options + "}],");
        assertThat(Advise.first(design).changes()).containsExactly(change);
        assertThat(causes(design)).singleElement().asString().contains(cause);
    }

    @Test
    void aBanOfThePromotedRoleIsNamedAndRemoved() {
        String ban = "    - {location: cli-ban, resource: drbds, role: Promoted, node: n2, score: -INFINITY}\n";
        Design design = requiring(read("nfs-on-drbd", "\\z", ban), FailureKind.HOST);
        assertThat(causes(design)).containsExactly("The location constraint cli-ban prevents the promotion of drbds on n2.");
        assertThat(Advise.first(design).changes()).containsExactly("Remove the location constraint cli-ban");
    }

    @Test
    void aQuorumDeviceFailsWithTheOwnerOfItsAddressWhateverItsPlace() {
        Design design = read("witness-in-room", "name: qdevice,", "$0 place: gatehouse,");
        assertThat(causes(design)).anyMatch(text -> text.contains("qdevice, whose address belongs to witness"));
        assertThat(matrix(requiring(design, FailureKind.HOST)).columns().getFirst().failures()).hasSize(5);
    }

    @Test
    void aQuorumDeviceThatLeavesAUsedHostGetsAnotherAddress() {
        Design design = read("witness-in-room", "array-b, place: room-b", "backup, place: witness");
        Design moved = Advise.finding(design.withGoals(List.of()), "DOM-01").advice().getFirst().edit().apply(design);
        assertThat(moved.topology().quorumDevice().orElseThrow().host()).contains("qnetd-host");
        assertThat(moved.topology().named(Host.class, "witness")).isEqualTo(design.topology().named(Host.class, "witness"));
    }

    @Test
    void anArrayWithOnePowerSupplyGetsASecondOneAndNoMirror() throws Exception {
        String text = Files.readString(Path.of("samples/three-nodes-by-hand.yaml")).replace(", {source: feed-b}]\n", "]\n");

        assertThat(Advise.first(DesignText.parse("design.yaml", text).design()).text()).contains("Connect a second power supply of array")
                .doesNotContain("Mirror");
    }

    @Test
    void fourWeaknessesGetOnePlan() throws UnusableFileException {
        Design design = read("witness-in-room");
        Plan plan = Advise.goals(design);

        assertThat(plan.advice()).anyMatch(advice -> advice.text().contains("Move witness to gatehouse"));
        assertThat(plan.questions()).extracting(Assumption::fact).containsOnly(MissingFact.SWITCHES);
        AdviceLawTest.assertPromisesAreKept(design, plan);
    }

    @Test
    void aScenarioThatExpectsTheOutageMustBeUpdated() {
        Design design = read("san-one-switch", "\\z", "scenarios: [{scenario: outage, steps: [[array]], expect: {stopped: [app]}}]\n");

        Advice advice = Advise.first(requiring(design, FailureKind.STORAGE));

        assertThat(advice.isUnsafe()).isFalse();
        assertThat(advice.text()).contains("Mirror the volume lun of array", "Update the scenario \"outage\"");
    }

    @Test
    void thePlanForSeveralRandomWeaknessesKeepsItsPromises() throws UnusableFileException {
        Random random = new Random(7);
        for (int i = 0; i < 3; i++) {
            Design design = requiring(randomDesign(random), FailureKind.SINGLE.toArray(FailureKind[]::new));
            Plan plan = Advise.goals(design);

            assertThat(plan.advice()).isNotEmpty();
            AdviceLawTest.assertPromisesAreKept(design, plan);
        }
    }

    private static List<String> causes(Design design) {
        return GoalCause.of(Facts.of(design.topology()), matrix(design).misses()).stream().map(cause -> cause.chain().summary()).toList();
    }

    private static Design randomDesign(Random random) {
        List<List<String>> variations = List.of(List.of("qnetd, place: room-a", "qnetd"), List.of(".*name: west.*\n", ""),
                List.of(", \\{source: pdu-a2[^}]*}", ""), List.of(", \\{source: pdu-b2[^}]*}", ""), List.of("\\z", PINNED),
                List.of("public, through: sw-b", "public, through: sw-a"), List.of("bmc, through: sw-a", "bmc, through: sw-b"));
        return read("three-weaknesses", variations.stream().filter(_ -> random.nextBoolean()).flatMap(List::stream).toArray(String[]::new));
    }
}
