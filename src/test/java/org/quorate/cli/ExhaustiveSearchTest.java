package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.simulate.goal.search.Fleets;

class ExhaustiveSearchTest {

    @Test
    void theOptionFinishesASearchThatReachesItsLimit() {
        String design = DesignText.write(Fleets.beyondTheLimit(), Comments.NONE);

        assertThat(GoalCases.verdicts(CheckAnswer.typing(design))).hasSize(14).allMatch(verdict -> verdict.endsWith(" host unknown"));
        assertThat(GoalCases.verdicts(CheckAnswer.typing(design, "--exhaustive"))).hasSize(14)
                .allMatch(verdict -> verdict.endsWith(" host met"));
    }
}
