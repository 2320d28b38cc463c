package org.quorate.rules.goals;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.GoalCases;

class Goal03GoalsAreValidTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {services: [ap], survive: [host]}                | app
            {services: [fence-n1], survive: [host]}          | fence-n1
            {survive: []}                                    | 2
            {survive: [host], within: -5}                    | -5
            {survive: [host], instances: 0}                  | 0
            {services: [app], survive: [host], instances: 3} | 3
            """)
    void anInvalidGoalIsAnErrorAtItsLine(String goal, String value) {
        CheckAnswer answer = CheckAnswer.typing(GoalCases.text("base", "{services: [app], survive: [crash]}", goal));
        assertThat(answer.only("GOAL-03").states(value).line()).isEqualTo(4);
        assertThat(answer.code()).isEqualTo(1);
    }

    @Test
    void aFailureDoesNotLimitTheWaiverOfAnotherRule() {
        assertThat(
                CheckAnswer.typing(GoalCases.text("base") + "settings: {waivers: [{rule: DOM-01, failure: sw0, reason: r}]}\n").warnings())
                .containsExactly("GOAL-03");
    }
}
