package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.advice.Advise;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.goal.search.StepGoalsTest;

/// Verdicts follow what the rules know, whether or not a finding is accepted.
class KnownFactsTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private static String design(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/verdicts", name + ".yaml"));
    }

    private static GoalMatrix matrix(String text) {
        Design design = GoalCases.parsed(text);
        return DesignCheck.of(CHECKER, design).goals();
    }

    @Test
    void servicesThatDoNotFitMissTheirGoal() throws IOException {
        String text = design("too-little-memory");
        CheckAnswer answer = CheckAnswer.typing(text);

        assertThat(GoalCases.verdicts(answer)).containsExactly("vm-erp1 host not-met", "vm-erp2 host not-met");
        assertThat(answer.errors()).containsExactly("GOAL-01 vm-erp1 vm-erp2");
        assertThat(JsonAnswers.texts(answer.json().at("/goals/0/replay"))).containsExactly("--fail", "host:n1");
        assertThat(StepGoalsTest.lines(GoalCases.parsed(text), "host:n1")).extracting(StepGoals.Line::verdict)
                .containsExactly(GoalVerdict.NOT_MET);
    }

    @Test
    void aSmallerServiceMissesItsGoalWhereALargerOneFillsTheHost() throws IOException {
        String text = design("too-little-memory").replace("{name: erp1, cores: 4, memory: 49152}", "{name: erp1, cores: 4, memory: 65000}")
                .replace("{name: erp2, cores: 4, memory: 49152}", "{name: erp2, cores: 4, memory: 1024}")
                .replace("machine: erp2}", "machine: erp2, meta: {priority: 1}}");

        assertThat(GoalCases.verdicts(CheckAnswer.typing(text))).containsExactly("vm-erp1 host not-met", "vm-erp2 host not-met");
    }

    @Test
    void aShortageIsOneError() throws IOException {
        CheckAnswer answer = CheckAnswer.typing(design("too-little-memory") + "settings: {severities: {CAP-01: error}}\n");

        assertThat(answer.errors()).containsExactly("CAP-01 node:n1 vm-erp2");
        assertThat(answer.warnings()).contains("GOAL-01 vm-erp1 vm-erp2");
    }

    @Test
    void anOverloadGetsAdvice() throws IOException {
        Design design = GoalCases.parsed(design("too-little-memory"));

        assertThat(Advise.first(design).price().purchases()).singleElement().asString().endsWith("GiB of memory");
    }

    @Test
    void anOldOverloadIsNoWorseResultOfAChange(@TempDir Path folder) throws IOException {
        Path before = Files.writeString(folder.resolve("before.yaml"), design("too-little-memory"));
        Path after =
                Files.writeString(folder.resolve("after.yaml"), design("too-little-memory").replace("stickiness: 100", "stickiness: 200"));

        assertThat(Answer.typing("", "diff", before.toString(), after.toString()).out()).contains("stickiness")
                .doesNotContainIgnoringCase("not fit");
    }

    @ParameterizedTest
    @ValueSource(strings = {"waivers: [{rule: CAP-01, reason: r}]", "severities: {CAP-01: info}", "severities: {CAP-01: 'off'}"})
    void anAcceptedFindingIsNamedByAnAcceptedVerdict(String setting) throws IOException {
        GoalMatrix matrix = matrix(design("too-little-memory") + "settings: {" + setting + "}\n");

        assertThat(matrix.required()).hasSize(2).allSatisfy(cell -> {
            assertThat(cell.verdict()).contains(GoalVerdict.ACCEPTED);
            assertThat(cell.finding().orElseThrow().id().rule()).isEqualTo("CAP-01");
        });
    }

    @Test
    void anOverloadCanBeAcceptedForOneService() throws IOException {
        String text = design("too-little-memory") + "settings: {waivers: [{rule: GOAL-01, object: vm-erp1, reason: r}]}\n";

        assertThat(GoalCases.verdicts(CheckAnswer.typing(text))).containsExactly("vm-erp1 host accepted", "vm-erp2 host not-met");
    }

    /// With `block`, Pacemaker 2.1.5 plans no action after the monitor of w1 fails. With `stop`, it fences w1. With `ignore`, it
    /// does so because a monitored resource runs there.
    @ParameterizedTest
    @ValueSource(strings = {"block", "ignore", "stop"})
    void aLostRemoteNodeIsRecoveredOnlyIfItsMonitorAllowsIt(String onFail) throws IOException {
        CheckAnswer answer = CheckAnswer.typing(design("on-fail-block").replace("on-fail: block", "on-fail: " + onFail));

        assertThat(GoalCases.verdicts(answer)).containsExactly(onFail.equals("block") ? "shop host not-met" : "shop host met");
        if (onFail.equals("block")) {
            answer.only("GOAL-01").cites("on-fail=" + onFail);
        }
    }

    @Test
    void aGoalThatCoversNoServiceIsAWarningAndIsInTheHeadline() {
        String text = GoalCases.text("base", "{services: [app], survive: [crash]}", "{survive: [host]}");

        assertThat(CheckAnswer.typing(text).warnings()).contains("GOAL-03");
        assertThat(matrix(text).emptyGoals()).containsExactly(1);
        assertThat(matrix(text).headline()).endsWith("goal 2 covers no service");
        assertThat(CheckAnswer.typing(GoalCases.text("base", "{survive: [host]}")).warnings()).doesNotContain("GOAL-03");
    }
}
