package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.simulate.goal.search.WeakDesigns.matrix;
import static org.quorate.simulate.goal.search.WeakDesigns.read;
import static org.quorate.simulate.goal.search.WeakDesigns.requiring;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.Host;
import org.quorate.model.ServiceGoal;
import org.quorate.model.SharedStorage;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.goal.cause.GoalCause;
import org.quorate.simulate.prevention.GoalAdvice;

class GoalFixesTest {

    private static final Checker CHECKER = new Checker(Rules.standard());
    private static final String PINNED = "  constraints: [{location: pin, resource: shop, node: n2, score: -INFINITY}]\n";

    private static GoalAdvice advice(Design design, String service, FailureKind kind) {
        return new GoalFixes(CHECKER, design, Facts.of(design.topology())).meeting(service, kind).orElseThrow();
    }

    private static GoalAdvice.Found found(Design design, String service, FailureKind kind) {
        GoalAdvice advice = advice(design, service, kind);
        assertThat(advice).isInstanceOf(GoalAdvice.Found.class);
        return (GoalAdvice.Found) advice;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            san-one-switch    | shop | NETWORK | Add a second switch for iscsi                    | [1 switch, 4 ports]
            san-one-switch    | shop | STORAGE | Mirror array to a second array                   | [1 array, 1 port]
            qnetd-behind-room | app  | SITE    | Add a direct site link between room-b and room-c | [1 site link]
            qnetd-by-address  | app  | HOST    | Move arbiter to a separate host                  | [1 host, 2 ports, 2 power connections]
            """)
    void oneChangeMeetsTheGoal(String file, String service, FailureKind kind, String change, String hardware) {
        GoalAdvice.Found found = found(requiring(read(file), kind), service, kind);

        assertThat(found.changes()).containsExactly(change);
        assertThat(found.hardware()).hasToString(hardware);
    }

    @Test
    void vmsOnOneHostNeedAnotherHostAndFencingThatWorksWithoutIt() {
        GoalAdvice.Found found = found(requiring(read("vm-same-name"), FailureKind.HOST), "app", FailureKind.HOST);

        assertThat(found.changes()).containsExactly("Move v1 to esx2",
                "Enable watchdog fencing for all cluster nodes (diskless SBD, stonith-watchdog-timeout)");
        assertThat(found.hardware()).isEmpty();
    }

    @Test
    void threeWeaknessesThatHideEachOtherAreFixedTogether() {
        Design design = read("three-weaknesses");
        GoalAdvice.Found found = found(design, "shop", FailureKind.SITE);
        Design changed = found.edit().apply(design);

        assertThat(found.changes()).hasSize(3);
        assertThat(found.hardware()).containsExactly("1 site", "1 array", "1 switch", "2 site links", "1 port", "4 power connections");
        GoalCell cell = matrix(changed).cell("shop", FailureKind.SITE).orElseThrow();
        assertIsMetOnStatedConditions(cell, found, design);
        assertThat(cell.conditions()).extracting(Assumption::name).containsOnly("feed-a", "feed-b", "array-a");
        SharedStorage mirror = changed.topology().named(SharedStorage.class, "array-a-2").orElseThrow();
        assertThat(mirror.ports()).isNotEmpty().allMatch(port -> port.address().isEmpty());
        assertThat(mirror.supplies()).hasSize(2).allMatch(supply -> supply.source().isPresent() && supply.outlet().isEmpty());
    }

    @Test
    void aPingRuleIsPreferredToASecondSwitch() {
        Design design = read("client-switch", "(name: n3.*)sw-public", "$1sw-other", "  switches:\n",
                "$0    - {name: sw-other, networks: [public]}\n");
        GoalAdvice.Found found = found(requiring(design, FailureKind.NETWORK), "shop", FailureKind.NETWORK);

        assertThat(found.changes()).singleElement().asString().contains("ping");
        assertThat(found.hardware()).isEmpty();
    }

    @Test
    void anExistingArrayIsPreferredToANewOne() {
        Design design = requiring(read("mirrored-rooms", ", mirrors: .array-b.", ""), FailureKind.STORAGE);

        assertThat(found(design, "shop", FailureKind.STORAGE).changes()).containsExactly("Mirror array-a to array-b");
    }

    @Test
    void twoNodesGetAQuorumDeviceForTheirWatchdogs() {
        Design design = read("three-weaknesses", ".*(quorumDevices|name: qnetd|sbd:|properties:).*\n", "", ", watchdog]", "]");

        assertThat(found(requiring(design, FailureKind.RACK), "wiki", FailureKind.RACK).changes()).satisfiesExactly(
                first -> assertThat(first).contains("quorum device"), second -> assertThat(second).contains("watchdog"));
    }

    @Test
    void noChangeUndoesAnEarlierOne() {
        Design design = read("base")
                .withGoals(List.of(new ServiceGoal(List.of(), List.of(FailureKind.HOST), Optional.empty(), Optional.empty(), true)));

        assertThat(found(design, "app", FailureKind.HOST).changes()).satisfiesExactly(
                first -> assertThat(first).startsWith("Add a quorum device"), second -> assertThat(second).startsWith("Set wait_for_all"));
    }

    @Test
    void withFourWeaknessesEachIsNamed() {
        GoalAdvice advice = advice(read("three-weaknesses", "\\z", PINNED), "shop", FailureKind.SITE);

        assertThat(advice).isInstanceOf(GoalAdvice.NotFound.class);
        assertThat(String.join(" ", advice.details())).contains("qnetd", "only on n1", "Duplicate array-a", "Duplicate sw-san");
    }

    @Test
    void aChangeThatContradictsAScenarioIsNotOffered() {
        Design design = read("san-one-switch", "\\z", "scenarios: [{scenario: outage, steps: [[array]], expect: {stopped: [app]}}]\n");
        GoalAdvice advice = advice(requiring(design, FailureKind.STORAGE), "shop", FailureKind.STORAGE);

        assertThat(advice).isInstanceOf(GoalAdvice.NotFound.class);
        assertThat(advice.details().getLast()).contains("Mirror array", "outage");
    }

    @Test
    void aServiceInAGuestNodeIsNotMovedAwayFromItsDisks() {
        Design design = requiring(FixedDesigns.named("three-node-remotes-guests").withScenarios(List.of()), FailureKind.STORAGE);

        assertThat(found(design, "web-1", FailureKind.STORAGE).changes()).singleElement().asString().startsWith("Mirror san-1");
    }

    @Test
    void aSuggestionMeetsItsGoalAndMakesNoOtherWorse() throws UnusableFileException {
        Random random = new Random(7);
        int suggestions = 0;
        for (int i = 0; i < 6; i++) {
            Design design = requiring(randomDesign(random), FailureKind.SINGLE.toArray(FailureKind[]::new));
            GoalMatrix before = matrix(design);
            List<GoalCell> missed = before.cells().stream().filter(cell -> cell.is(GoalVerdict.NOT_MET)).toList();
            GoalCell cell = missed.get(random.nextInt(missed.size()));
            if (advice(design, cell.service().name(), cell.kind()) instanceof GoalAdvice.Found found) {
                suggestions++;
                Design saved = DesignText.parse("saved", DesignText.print(found.edit().apply(design), Comments.NONE)).design();
                GoalMatrix after = matrix(saved);
                assertIsMetOnStatedConditions(after.cell(cell.service().name(), cell.kind()).orElseThrow(), found, design);
                before.required().forEach(
                        other -> assertThat(verdict(after, other)).as(found.edit().label()).isGreaterThanOrEqualTo(verdict(before, other)));
                assertThat(errors(saved)).as(found.edit().label()).isSubsetOf(errors(design));
            }
        }
        assertThat(suggestions).isGreaterThan(3);
    }

    /// Only facts that the design lacked before can be conditions.
    private static void assertIsMetOnStatedConditions(GoalCell cell, GoalAdvice.Found found, Design before) {
        assertThat(cell.is(GoalVerdict.MET) || cell.isConditional()).as(found.edit().label()).isTrue();
        assertThat(cell.conditions()).allSatisfy(condition -> {
            assertThat(found.result()).contains(condition.condition());
            assertThat(condition.object().flatMap(before.topology()::find)).as(condition.text()).isPresent();
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            interval: 10s, on-fail: block | Remove on-fail=block from srv              | srv cannot run
            interval: 10min               | Shorten the monitor interval of srv to 30s | Detection (srv failed
            """)
    void aMonitorIsCorrected(String options, String change, String cause) {
        Design design = read("nfs-on-drbd", "primitive: srv,", "$0 operations: [{name: monitor, " + options + "}],");
        assertThat(found(design, "nfs", FailureKind.CRASH).changes()).containsExactly(change);
        assertThat(causes(design)).singleElement().asString().contains(cause);
    }

    @Test
    void aBanOfThePromotedRoleIsNamedAndRemoved() {
        String ban = "    - {location: cli-ban, resource: drbds, role: Promoted, node: n2, score: -INFINITY}\n";
        Design design = requiring(read("nfs-on-drbd", "\\z", ban), FailureKind.HOST);
        assertThat(causes(design)).containsExactly("The location constraint cli-ban prevents the promotion of drbds on n2.");
        assertThat(found(design, "nfs", FailureKind.HOST).changes()).containsExactly("Remove the location constraint cli-ban");
    }

    @Test
    void aFirstStepLeadsToAGoalThatNeedsFourChanges() {
        Design design = read("witness-in-room");
        GoalAdvice.Found step = ((GoalAdvice.NotFound) advice(design, "pacs", FailureKind.SITE)).firstStep().orElseThrow();
        assertThat(step.changes()).contains("Move the qnetd host witness to gatehouse");
        assertThat(step.result()).contains("still missed");
        Design closer = step.edit().apply(design);
        GoalMatrix after = matrix(found(closer, "pacs", FailureKind.SITE).edit().apply(closer));
        assertThat(after.isConditional()).isTrue();
        assertThat(after.assumptions()).filteredOn(Assumption::isCondition).extracting(Assumption::fact).containsOnly(MissingFact.WITNESS,
                MissingFact.SWITCHES);
        assertThat(after.assumptions()).anyMatch(each -> each.text().contains("images is synchronous"));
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
        Design moved = CHECKER.check(design).findings().stream().filter(each -> each.rule().equals("DOM-01")).findFirst().orElseThrow()
                .fixes().getFirst().edit().apply(design);
        assertThat(moved.topology().quorumDevice().orElseThrow().host()).contains("qnetd-host");
        assertThat(moved.topology().named(Host.class, "witness")).isEqualTo(design.topology().named(Host.class, "witness"));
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

    private static GoalVerdict verdict(GoalMatrix matrix, GoalCell cell) {
        return matrix.cell(cell.service().name(), cell.kind()).flatMap(GoalCell::verdict).orElseThrow();
    }

    private static List<String> errors(Design design) {
        return CHECKER.check(design).findings().stream().filter(each -> each.severity() == Severity.ERROR).map(Finding::rule).toList();
    }
}
