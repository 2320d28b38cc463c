package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.cli.GoalCases;
import org.quorate.model.Design;
import org.quorate.model.Topology;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;

class GoalImpactTest {

    private static final Rules RULES = RuleCatalogue.standard();
    private static final Checker CHECKER = new Checker(RULES);
    private static final String GROUP = "    - {group: stock, members: [stock-fs, stock-app]}\n";
    private static final String LOCATION = "resource: stock, node: \"fern{n}\", score: 0, discovery: exclusive}\n";

    private static String design(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/cases/verdicts", name + ".yaml"));
    }

    private static GoalMatrix matrix(String text) {
        Design design = GoalCases.parsed(text);
        return DesignCheck.of(CHECKER, design).goals();
    }

    private static List<String> verdicts(String text) {
        return matrix(text).required().stream().map(GoalImpactTest::describe).toList();
    }

    private static String describe(GoalCell cell) {
        return "%s %s %s".formatted(cell.service().name(), cell.kind().word(), cell.verdict().orElseThrow());
    }

    private static List<GoalVerdict> simulated(String text, String event) throws UnclearEventException {
        Design design = GoalCases.parsed(text);
        WhatIf whatIf = WhatIf.of(Facts.of(design.topology()));
        return DesignCheck.of(CHECKER, design, whatIf.facts()).verdicts().ofSteps(whatIf).results(List.of(), whatIf.play(whatIf.words()
                .instants(List.of(List.of(event)))).getLast())
                .stream().map(StepGoals.Result::verdict).toList();
    }

    private static String sound() throws IOException {
        return design("reconnect-60").replace("reconnect_interval: 60s", "reconnect_interval: 300s");
    }

    /// The server runs on the same nodes as its file system, but in no group.
    private static String ungrouped(String server, String constraint) throws IOException {
        String both = LOCATION.replace("stock", "stock-fs") + "    - {location: app1..app2, " + LOCATION.replace("stock", "stock-app");
        return sound().replace(GROUP, "").replace("agent: systemd:stock", server).replace(LOCATION, both + "    - " + constraint + "\n");
    }

    @Test
    void everyRuleThatCanChangeAVerdictDeclaresItsImpact() {
        Facts empty = Facts.of(Topology.EMPTY);
        List<String> deciding = RULES.checks().stream()
                .filter(rule -> GoalDoubts.counts(rule, rule.page().severity(), RULES, empty)).map(Rule::id).toList();

        assertThat(deciding).isNotEmpty().allSatisfy(
                id -> assertThat(RULES.declaration(id).goalImpact).as("goalImpact of %s", id).isPresent());
    }

    @Test
    void utilizationThatTheAgentAddsPutsTheVmsInDoubt() throws IOException {
        String fitting = Files.readString(Path.of("src/test/resources/cases/advice/guests-too-big.yaml")).replace("65536", "131072");

        assertThat(verdicts(fitting)).contains("payroll host MET");
        assertThat(verdicts(fitting.replace("autoset_utilization_cpu: \"false\", ", ""))).contains("payroll host UNKNOWN");
    }

    @Test
    void aVolumeThatOneHostSeesStopsItsService() throws IOException, UnclearEventException {
        String text = design("pair-lun-one-host");

        assertThat(verdicts(text)).containsExactly("stock host NOT_MET");
        assertThat(simulated(text, "fail:host:fern1")).containsExactly(GoalVerdict.NOT_MET);
    }

    @ParameterizedTest
    @ValueSource(strings = {"waivers: [{rule: RES-67, reason: r}]", "severities: {RES-67: info}", "severities: {RES-67: 'off'}"})
    void theMissOfAnAcceptedFaultIsAccepted(String setting) throws IOException, UnclearEventException {
        String text = design("pair-lun-one-host") + "settings: {" + setting + "}\n";

        assertThat(verdicts(text)).containsExactly("stock host ACCEPTED");
        assertThat(matrix(text).misses()).isEmpty();
        assertThat(simulated(text, "fail:host:fern1")).containsExactly(GoalVerdict.ACCEPTED);
    }

    @Test
    void anAcceptedFaultHidesNoOtherMiss() throws IOException, UnclearEventException {
        String text = design("pair-lun-one-host").replace("within: 180", "within: 30") + "settings: {severities: {RES-67: 'off'}}\n";

        assertThat(verdicts(text)).contains("stock host NOT_MET");
        assertThat(simulated(text, "fail:host:fern1")).containsExactly(GoalVerdict.NOT_MET);
    }

    @Test
    void aGuestThatStartsBeforeItsMountTakesOnlyItsOwnService() throws IOException {
        assertThat(verdicts(design("guest-before-mount"))).contains("archive cold-start NOT_MET", "payroll cold-start MET");
    }

    @Test
    void aServerThatIsNotOrderedAfterItsFileSystemFailsWhenBothStart() throws IOException {
        String text = ungrouped("agent: systemd:postgresql", "{colocation: c, resource: stock-app, with: stock-fs, score: INFINITY}");

        assertThat(verdicts(text)).contains("stock-app host NOT_MET", "stock-fs host MET");
    }

    @Test
    void aServerWithoutColocationDoesNotWorkAwayFromItsFiles() throws IOException {
        String text = ungrouped("agent: ocf:heartbeat:apache\n      parameters: {configfile: /srv/stock/httpd.conf}",
                "{order: o, first: stock-fs, then: stock-app}");

        assertThat(verdicts(text)).contains("stock-app host NOT_MET", "stock-fs host MET");
    }

    @Test
    void aResourceWithoutARequiredParameterNeverWorks() throws IOException, UnclearEventException {
        String text = sound().replace("directory: /srv/stock, ", "");
        Design design = GoalCases.parsed(text);
        Facts facts = Facts.of(design.topology());

        assertThat(verdicts(text)).containsExactly("stock crash NOT_MET", "stock host NOT_MET");
        assertThat(simulated(text, "fail:host:fern1")).containsExactly(GoalVerdict.NOT_MET);
        assertThat(DesignCheck.of(CHECKER, design, facts).assess(GoalScope.REQUIRED).result().findings())
                .filteredOn(finding -> finding.rule().equals("GOAL-01")).singleElement()
                .satisfies(miss -> assertThat(miss.counterexample().orElseThrow().toString()).contains("RES-21"));
    }

    @Test
    void aShortReconnectIntervalMattersOnlyIfFencingTakesLonger() throws IOException, UnclearEventException {
        String text = design("reconnect-60");

        assertThat(verdicts(text)).containsExactly("stock crash MET", "stock host MET");
        assertThat(verdicts(text.replace("60s", "10s"))).containsExactly("stock crash MET", "stock host UNKNOWN");
        assertThat(simulated(text, "fail:host:fern1")).containsExactly(GoalVerdict.MET);
        assertThat(simulated(text.replace("60s", "10s"), "fail:host:fern1")).containsExactly(GoalVerdict.UNKNOWN);
    }

    @Test
    void aStandbyNodeNeedsALongReconnectIntervalToo() throws IOException {
        assertThat(CHECKER.check(GoalCases.parsed(design("reconnect-spare"))).findings())
                .anyMatch(finding -> finding.rule().equals("REM-33"));
    }

    @Test
    void aMonitorForARoleThatTheResourceNeverHasIsHarmless() throws IOException {
        String text = sound().replace("agent: systemd:stock",
                "agent: ocf:heartbeat:pgsql\n      operations: [{name: monitor, interval: 29s, role: Promoted}]");

        assertThat(matrix(text).required()).hasSize(2).allMatch(cell -> cell.finding().isEmpty());
    }
}
