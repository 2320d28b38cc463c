package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.cli.GoalCases;
import org.quorate.finding.Severity;
import org.quorate.model.FailureKind;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.comparison.ResultComparison;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.whatif.impact.ServiceEffect;

class GoalChangesTest {

    private static GoalMatrix matrix(boolean mayLoseData) {
        Resource app = GoalCases.parsed(GoalCases.text("base")).topology().named(Primitive.class, "app").orElseThrow();
        ServiceEffect effect = new ServiceEffect(ServiceEffect.State.SERVES, Optional.empty(), 1, List.of(), mayLoseData, Optional.empty());
        GoalTrial trial = new GoalTrial("app", List.of(), "", new GoalFailure(List.of(), List.of("n1"), "n1 fails"), effect);
        GoalCell cell = new GoalCell(new GoalService(app, "resource", 1), FailureKind.HOST, Optional.empty(), Optional.empty(),
                Optional.of(trial), List.of(), List.of(trial), Optional.empty(), List.of());
        return new GoalMatrix(List.of(), List.of(cell), List.of(), List.of());
    }

    @ParameterizedTest
    @CsvSource({"false, true, 1", "true, true, 0", "true, false, 0"})
    void onlyNewDataLossIsAWarning(boolean before, boolean after, int warnings) {
        Facts facts = Facts.of(GoalCases.parsed(GoalCases.text("base")).topology());

        assertThat(new WorseResults(new ResultComparison(facts, facts), matrix(before), matrix(after), List.of()).consequences())
                .hasSize(warnings)
                .allMatch(each -> each.severity().equals(Optional.of(Severity.WARNING)));
    }
}
