package org.quorate.rules.goals;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.cli.Answer;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.GoalCases;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.Settings;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.GoalScope;
import org.quorate.rules.Waiving;
import org.quorate.rules.catalogue.RuleCatalogue;
import tools.jackson.databind.JsonNode;

class Goal01ServicesMeetGoalsTest {

    private static final String RULE = "GOAL-01";
    private static final String ARRAY = GoalCases.text("array-in-one-room", "{survive: [host]}", "{survive: [storage, site]}");

    private static CheckResult check(Design design, LocalDate today) {
        Checker checker = new Checker(RuleCatalogue.standard(), Map.of(), () -> today);
        Facts facts = Facts.of(design.topology());
        return DesignCheck.of(checker, design, facts).reporting(new CheckResult(List.of(), List.of(), List.of())).assess(GoalScope.REQUIRED)
                .result();
    }

    @Test
    void anArrayAndItsRoomAreOneErrorAtTheLineOfTheGoal() {
        CheckAnswer answer = CheckAnswer.typing(ARRAY);
        assertThat(answer.code()).isEqualTo(1);
        assertThat(answer.errors()).containsExactly("GOAL-01 shop");
        assertThat(answer.only(RULE).states("array-a", "shop").cites("room-a").line()).isEqualTo(4);
        assertThat(GoalCases.verdicts(answer)).containsExactly("shop host met", "shop storage not-met", "shop site not-met");
        assertThat(answer.json().at("/goals/0/downtime").asInt()).isPositive();
        assertThat(answer.json().at("/goals/1/downtime").isNull()).isTrue();
        assertThat(answer.json().at("/goals/1/replay")).map(JsonNode::asString).containsExactly("--fail", "array-a");
    }

    @Test
    void aSwitchIsOneCauseAndItsPortsAreAnother() {
        String design = GoalCases.text("san-one-switch", "{survive: [network]}");
        assertThat(check(GoalCases.parsed(design), LocalDate.EPOCH).findings())
                .map(each -> each.counterexample().orElseThrow().risks().size())
                .containsExactly(1, 3);
        assertThat(Answer.typing(design + "settings: {waivers: [{rule: GOAL-01, reason: r}]}\n", "check", "-").out()).contains("n3/port3");
    }

    @Test
    void differentCausesStayApart() {
        assertThat(CheckAnswer.typing(GoalCases.text("array-in-one-room", "{survive: [crash, storage], within: 1}")).of(RULE))
                .map(finding -> finding.json().path("fix").asString()).hasSize(2).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"switches-in-one-room, site, DOM-01", "qnetd-on-node, host, QUO-20"})
    void anErrorUnderTheWarningOfAnotherRuleStillFailsTheCheck(String name, String kind, String other) {
        String design = GoalCases.text(name, "{survive: [" + kind + "]}");
        CheckAnswer answer = CheckAnswer.typing(design);
        assertThat(answer.only(RULE).correction()).isEqualTo(answer.only(other).correction());
        assertThat(answer.code()).isEqualTo(1);
        assertThat(Answer.typing(design, "check", "-").out()).containsSubsequence("warning " + other, "error " + RULE, "(same cause)");
        assertThat(Answer.typing(design, "check", "-", "-v").out()).containsSubsequence("error " + RULE, "simulate - --fail");
    }

    @Test
    void anUnknownGoalFailsAsAWarningDoes() {
        String design = GoalCases.text("base", "{survive: [rack]}");
        CheckAnswer answer = CheckAnswer.typing(design);
        assertThat(answer.code()).isZero();
        assertThat(answer.rules("unjudged")).contains(RULE);
        assertThat(GoalCases.verdicts(answer)).containsExactly("app rack unknown");
        assertThat(answer.json().at("/goals/0/downtime").isNull()).isTrue();
        for (String format : List.of("text", "github", "sarif")) {
            Answer strict = Answer.typing(design, "check", "-", "--fail-on", "warning", "--format", format);
            assertThat(strict.code()).isEqualTo(1);
            assertThat(strict.out()).contains("app is unknown");
        }
        assertThat(CheckAnswer.typing(design + "settings: {severities: {GOAL-01: off}}\n", "--fail-on", "warning").code()).isZero();
    }

    @Test
    void anUnknownIntentionDoesNotFail() {
        CheckAnswer answer = CheckAnswer.typing(GoalCases.text("base") + "intentions: {siteFailOver: true}\n", "--fail-on", "warning");
        assertThat(answer.rules("unjudged")).contains(RULE);
        assertThat(answer.code()).isZero();
    }

    @Test
    void acceptingCoversExactlyTheFailuresOfTheFindingUntilItExpires() {
        Design design = GoalCases.parsed(ARRAY);
        LocalDate end = LocalDate.of(2030, 1, 1);
        Finding finding = check(design, end).findings().getFirst();
        List<Settings.Waiver> waivers = Waiving.waivers(finding, "Restored from backup.", "ops", Optional.of(end));
        assertThat(waivers).map(each -> each.failure().orElseThrow()).containsExactly("array-a", "room-a");

        Design partly = Waiving.of(waivers.subList(0, 1)).apply(design);
        assertThat(check(partly, LocalDate.EPOCH).findings()).map(each -> each.counterexample().orElseThrow().replay())
                .containsExactly(List.of("--fail", "room-a"));
        Design accepted = Waiving.of(waivers.subList(1, 2)).apply(partly);
        CheckResult result = check(accepted, end.minusDays(1));
        assertThat(result.findings()).isEmpty();
        assertThat(Waiving.back(result.muted().getFirst(), accepted.settings()).orElseThrow().apply(accepted)).isEqualTo(design);
        assertThat(check(accepted, end).findings().getFirst().because().getLast()).contains("2030-01-01");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            severities: {GOAL-01: warning}                      | findings | not-met
            severities: {GOAL-01: off}                          | accepted | not-met
            waivers: [{rule: GOAL-01, object: shop, reason: r}] | accepted | accepted
            """)
    void settingsApply(String settings, String list, String verdict) {
        CheckAnswer answer = CheckAnswer.typing(ARRAY + "settings: {" + settings + "}\n");
        assertThat(answer.code()).isZero();
        assertThat(answer.rules(list)).containsOnlyOnce(RULE);
        assertThat(answer.rules()).doesNotContain("OPS-11");
        assertThat(GoalCases.verdicts(answer)).contains("shop storage " + verdict);
    }
}
