package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.quorate.cli.GoalCases;
import org.quorate.model.Design;

/// A plan is judged against the design that it started from.
class WholePlanTest {

    private static Design draft(String name) throws IOException {
        return GoalCases.parsed(Files.readString(Path.of("src/test/resources/cases/drafts", name + ".yaml")));
    }

    @Test
    void aFailureThatWasBlockedAnywayMakesNoStepUnsafe() throws IOException {
        Plan plan = Advise.goals(draft("missing-order-called-unsafe"));

        assertThat(plan.advice()).singleElement().matches(step -> !step.isUnsafe());
    }
}
