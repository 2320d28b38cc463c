package org.quorate.simulate.goal.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.app.TestWindow;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.GoalScope;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.work.CountedWork;

/// The explanation of conditions changes no verdict, and repeats no prediction.
class EarlyVerdictsTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private final Design twoRooms = read("conditions/two-rooms");

    @ParameterizedTest
    @ValueSource(strings = {"array-without-place", "array-without-ports", "qnetd-without-place", "link-without-port"})
    void verdictsAreFinalWhicheverConditionIsAccepted(String name) {
        Design design = withHardwareGoal(name);
        Facts facts = Facts.of(design.topology());

        assertThat(checkVerdicts(design, facts).isExplained()).isFalse();
        for (Assumption condition : conditions(design, facts)) {
            checkVerdicts(accepting(design, List.of(condition)), facts);
        }
    }

    @Test
    void acceptedConditionsAreIdentifiedAtOnce() {
        Facts facts = Facts.of(twoRooms.topology());

        GoalMatrix early = checkVerdicts(accepting(twoRooms, conditions(twoRooms, facts)), facts);

        assertThat(early.isExplained()).isTrue();
        assertThat(early.verdict()).contains(GoalVerdict.ACCEPTED);
    }

    @Test
    void theExplanationMakesOnlyThePredictionsThatTheVerdictsLeftOut() {
        Design design = withHardwareGoal("array-without-place");
        DesignCheck inStages = DesignCheck.of(CHECKER, design);
        DesignCheck other = DesignCheck.of(CHECKER, design);
        inStages.ofRules();
        other.ofRules();

        long verdicts = CountedWork.of(() -> inStages.goals(GoalScope.VERDICTS)).predictions();
        long explanation = CountedWork.of(() -> inStages.goals(GoalScope.REQUIRED)).predictions();
        long atOnce = CountedWork.of(() -> other.goals(GoalScope.REQUIRED)).predictions();

        assertThat(explanation).isPositive().isEqualTo(atOnce - verdicts);
    }

    @ParameterizedTest
    @ValueSource(strings = {"array-without-place", "array-without-ports", "qnetd-without-place", "link-without-port"})
    void anOutlineHasTheVerdictsAndTrialsOfAllKinds(String name) {
        Design design = withHardwareGoal(name);
        Facts facts = Facts.of(design.topology());

        GoalMatrix outline = DesignCheck.of(CHECKER, design, facts).goals(GoalScope.OUTLINE);
        GoalMatrix whole = DesignCheck.of(CHECKER, design, facts).goals(GoalScope.ALL);

        assertThat(outline.isExplained()).isFalse();
        assertThat(outline.headline()).isEqualTo(whole.headline());
        assertThat(results(outline)).isEqualTo(results(whole));
    }

    private static List<?> results(GoalMatrix matrix) {
        return matrix.cells().stream().map(cell -> List.of(cell.verdict(), cell.worst(), cell.trials(), cell.isCutShort())).toList();
    }

    /// Returns the early matrix.
    private static GoalMatrix checkVerdicts(Design design, Facts facts) {
        GoalMatrix early = DesignCheck.of(CHECKER, design, facts).goals(GoalScope.VERDICTS);
        GoalMatrix explained = DesignCheck.of(CHECKER, design, facts).goals();

        assertThat(explained.isExplained()).isTrue();
        assertThat(verdicts(early)).isEqualTo(verdicts(explained));
        assertThat(early.headline()).isEqualTo(explained.headline());
        assertThat(early.isExplained()).isEqualTo(early.equals(explained));
        return early;
    }

    private static List<?> verdicts(GoalMatrix matrix) {
        return matrix.cells().stream().map(cell -> List.of(cell.verdict(), cell.isConditional(), cell.value(), cell.misses())).toList();
    }

    private static List<Assumption> conditions(Design design, Facts facts) {
        return DesignCheck.of(CHECKER, design, facts).goals().assumptions().stream().filter(Assumption::isCondition).toList();
    }

    private static Design accepting(Design design, List<Assumption> conditions) {
        List<Settings.Waiver> waivers = conditions.stream().map(each -> each.acceptance("Checked on site", "", Optional.empty())).toList();
        return design.withSettings(new Settings(waivers, design.settings().severities()));
    }

    private static Design withHardwareGoal(String name) {
        ServiceGoal goal = new ServiceGoal(List.of(), List.of(FailureKind.SITE, FailureKind.RACK, FailureKind.NETWORK), Optional.empty());
        return read("cases/conditions/" + name).withGoals(List.of(goal));
    }

    private static Design read(String name) {
        return TestWindow.read(Path.of("src/test/resources", name + ".yaml"));
    }
}
