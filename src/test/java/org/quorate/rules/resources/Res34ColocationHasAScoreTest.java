package org.quorate.rules.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Fix;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Score;
import org.quorate.rules.RuleVerdict;

class Res34ColocationHasAScoreTest {

    private final Res34ColocationHasAScore rule = new Res34ColocationHasAScore();

    private static Designs scored(Optional<Score> score) {
        return Designs.cluster().nodes(2).resource("vip").resource("web").colocation("web", "vip", "5")
                .change(ColocationConstraint.class, "col-web-vip", each -> each.withScore(score));
    }

    @Test
    void theMemberOfACloneIsNotTiedAutomatically() {
        assertThat(RuleVerdict.of(rule, scored(Optional.empty()).clone("webs", "web")).first().fixes()).singleElement().matches(
                Fix::choice);
    }

    @Test
    void withoutAScore() {
        RuleVerdict.of(rule, scored(Optional.empty()))
                .finds(on("col-web-vip").ofCase("no-score").at("score").stating("web", "vip")).everyFixRemoves();
        RuleVerdict.of(rule, scored(Optional.of(new Score("0"))))
                .finds(on("col-web-vip").ofCase("zero").at("score").stating("0", "web", "vip"));
    }

    @Test
    void withOne() {
        RuleVerdict.of(rule, scored(Optional.of(Score.INFINITY))).findsNothing();
        RuleVerdict.of(rule, scored(Optional.of(new Score("-1")))).findsNothing();
    }
}
