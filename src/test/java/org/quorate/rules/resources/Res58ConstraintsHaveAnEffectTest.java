package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.CibRule;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.ResourceSet;
import org.quorate.model.Score;
import org.quorate.rules.RuleVerdict;

class Res58ConstraintsHaveAnEffectTest {

    private final Res58ConstraintsHaveAnEffect rule = new Res58ConstraintsHaveAnEffect();

    @Test
    void aSetOnItsOwnThatIsNotSequential() {
        RuleVerdict.of(rule, set("false")).finds(on("c").ofCase("not-sequential").at("sequential").stating("sequential=false"));
        RuleVerdict.of(rule, set("true")).findsNothing();
    }

    @Test
    void rulesThatHoldNowhere() {
        RuleVerdict.of(rule, ruled("#uname", "and"))
                .finds(on("l").ofCase("two-names"));
        RuleVerdict.of(rule, ruled("uname", "or"))
                .finds(on("l").ofCase("missing-hash").stating("uname", "#uname"));
        RuleVerdict.of(rule, ruled("#uname", "or")).findsNothing();
    }

    @Test
    void everyNodeIsTheFirstChoice() {
        RuleVerdict.of(rule, two().location("a", "node1", "INFINITY").location("a", "node2", "INFINITY"))
                .finds(on("loc-a-node1", "loc-a-node2").ofCase("equal-scores"));
        RuleVerdict.of(rule, two().location("a", "node1", "INFINITY").location("a", "node2", "50")).findsNothing();
    }

    /// crm_simulate 2.1.5 moves a group from one point above the sum of its stickiness.
    @Test
    void officeHoursLoseToStickiness() {
        RuleVerdict.of(rule, officeHours("200")).finds(on("l", "g").ofCase("timed").stating("200", "500")).everyFixRemoves();
        RuleVerdict.of(rule, officeHours("500")).finds(on("l", "g").ofCase("timed"));
        RuleVerdict.of(rule, officeHours("-200")).finds(on("l", "g").ofCase("timed"));
        RuleVerdict.of(rule, officeHours("600").location("g", "node1", "200")).finds(on("l", "g").ofCase("timed").stating("400"));
    }

    @Test
    void preferencesThatHaveTheirEffect() {
        for (String score : List.of("501", "INFINITY", "-501", "-INFINITY")) {
            RuleVerdict.of(rule, officeHours(score)).findsNothing();
        }
        RuleVerdict.of(rule, officeHours("200").location("g", "node2", "400")).findsNothing();
        RuleVerdict.of(rule, sticky().location("g", "node2", "200")).findsNothing();
    }

    private static Designs sticky() {
        return two().group("g", "a", "b").resourceDefault("resource-stickiness", "250");
    }

    private static Designs officeHours(String score) {
        CibRule.Expression hours = new CibRule.DateExpression(Optional.empty(), "date_spec", Optional.empty(), Optional.empty(),
                Optional.of(new CibRule.TimeParts(Optional.empty(), Map.of("hours", "8-17"))), Optional.empty());
        CibRule timed = CibRule.of(score, hours).withExpressions(List.of(CibRule.NodeExpression.of("#uname", "eq", "node2"), hours));
        return sticky().with(new LocationConstraint(Designs.id("l"), "l", new LocationConstraint.Named("g"), Optional.empty(),
                new LocationConstraint.ByRules(List.of(timed)), Optional.empty(), Foreign.NONE));
    }

    private static Designs set(String sequential) {
        return two().with(new ColocationSetConstraint(Designs.id("c"), "c", Optional.of(Score.INFINITY), Optional.empty(),
                List.of(ResourceSet.of(List.of("a", "b"), Map.of("sequential", sequential))), Foreign.NONE));
    }

    private static Designs ruled(String attribute, String joined) {
        CibRule names = new CibRule(Optional.empty(), Optional.of("100"), Optional.empty(), Optional.of(joined), Optional.empty(),
                List.of(CibRule.NodeExpression.of(attribute, "eq", "node1"), CibRule.NodeExpression.of(attribute, "eq", "node2")));
        return two().with(new LocationConstraint(Designs.id("l"), "l", new LocationConstraint.Named("a"), Optional.empty(),
                new LocationConstraint.ByRules(List.of(names)), Optional.empty(), Foreign.NONE));
    }

    private static Designs two() {
        return Designs.cluster().nodes(2).resource("a").resource("b");
    }
}
