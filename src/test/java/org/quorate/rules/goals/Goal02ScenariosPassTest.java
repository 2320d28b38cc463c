package org.quorate.rules.goals;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.Answer;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.GoalCases;

class Goal02ScenariosPassTest {

    private static final String DESIGN = GoalCases.text("scenario-fails");

    @Test
    void aFailedScenarioIsAWarningAtItsLine() {
        CheckAnswer answer = CheckAnswer.to(GoalCases.file("scenario-fails"));
        assertThat(answer.code()).isZero();
        assertThat(answer.warnings()).containsExactly("GOAL-02");
        assertThat(answer.only("GOAL-02").states("two-down").line()).isEqualTo(34);
        assertThat(GoalCases.verdicts(answer)).contains("null scenario not-met");
    }

    @ParameterizedTest
    @CsvSource({"two-down, accepted", "another, findings"})
    void aWaiverNamesItsScenario(String name, String list) {
        assertThat(CheckAnswer.typing(DESIGN + "settings: {waivers: [{rule: GOAL-02, failure: " + name + ", reason: r}]}\n").rules(list))
                .contains("GOAL-02");
    }

    @Test
    void theReplayQuotesTheName() {
        assertThat(Answer.typing(DESIGN.replace("two-down", "two; down"), "check", "-").out())
                .containsPattern("quorate simulate - --scenario (['\"])two; down\\1");
    }
}
