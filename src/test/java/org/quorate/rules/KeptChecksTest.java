package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.rules.catalogue.RuleCatalogue;

/// The findings are kept with the facts, but only for checks that would find the same.
class KeptChecksTest {

    private static final String RULE = "QUO-22";
    private static final LocalDate DAY = LocalDate.of(2030, 1, 1);

    private final Design design = Designs.cluster().nodes(3).fenceEach().property("no-quorum-policy", "ignore").design();
    private final Facts facts = Facts.of(design.topology());

    private static Checker checker(Map<String, String> severities, LocalDate today) {
        return new Checker(RuleCatalogue.standard(), severities, () -> today);
    }

    private static Optional<Finding> among(List<Finding> findings) {
        return findings.stream().filter(each -> each.rule().equals(RULE)).findFirst();
    }

    @Test
    void anotherCheckerWithTheSameSettingsRunsNoRuleAgain() {
        Finding shown = among(checker(Map.of(), DAY).checkInParallel(design, facts).findings()).orElseThrow();

        assertThat(among(DesignCheck.of(checker(Map.of(), DAY), design, facts).findings())).containsSame(shown);
    }

    @Test
    void otherGoalsRunOnlyTheRulesThatReadGoals() {
        Checker checker = checker(Map.of(), DAY);
        Finding shown = among(checker.check(design, facts).findings()).orElseThrow();
        ServiceGoal goal = new ServiceGoal(List.of("absent"), List.of(FailureKind.HOST), Optional.empty());

        List<Finding> withGoal = checker.check(design.withGoals(List.of(goal)), facts).findings();

        assertThat(among(withGoal)).containsSame(shown);
        assertThat(withGoal).extracting(Finding::rule).contains("GOAL-03");
    }

    @Test
    void severitiesAndSettingsHaveTheirOwnFindings() {
        Design waived = design.withSettings(Settings.DEFAULT.withWaivers(List.of(new Settings.Waiver(RULE, Optional.empty(), "A lab"))));

        assertThat(among(checker(Map.of(), DAY).check(design, facts).findings())).map(Finding::severity).contains(Severity.ERROR);
        assertThat(among(checker(Map.of(RULE, "info"), DAY).check(design, facts).findings())).map(Finding::severity)
                .contains(Severity.INFO);
        assertThat(among(checker(Map.of(), DAY).check(waived, facts).findings())).isEmpty();
    }
}
