package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.CibRule;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.rules.RuleVerdict;

class Res48MeasuredToAnEndTest {

    private final Res48MeasuredToAnEnd rule = new Res48MeasuredToAnEnd();

    @Test
    void nobodyAsks() {
        RuleVerdict.of(rule, pinged())
                .finds(on("p").ofCase("connectivity").as(Severity.INFO));
        RuleVerdict.of(rule, pinged().colocation("web", "c", "INFINITY"))
                .hasReasons(1);
        RuleVerdict.of(rule, pinged().param("p", "failure_score", "1")).findsNothing();
    }

    @Test
    void zeroHasToCount() {
        RuleVerdict.of(rule, below("0", "-INFINITY"))
                .finds(on("l").ofCase("same-score").stating("p", "pingd", "0"));
        RuleVerdict.of(rule, below("1", "-INFINITY").resourceDefault("resource-stickiness", "INFINITY")).findsNothing();
    }

    @Test
    void stickinessOutweighsIt() {
        RuleVerdict.of(rule, below("1", "-50").resourceDefault("resource-stickiness", "100"))
                .finds(on("l").ofCase("low-score").stating("p", "pingd", "50", "100"));
        RuleVerdict.of(rule, below("1", "-50")).findsNothing();
    }

    @Test
    void healthNeedsAStrategy() {
        Designs design = Designs.cluster().nodes(2).resource("h", "ocf:pacemaker:HealthCPU");
        RuleVerdict.of(rule, design)
                .finds(on("h").ofCase("health"));
        RuleVerdict.of(rule, design.property("node-health-strategy", "only-green")).findsNothing();
    }

    private static Designs pinged() {
        return Designs.cluster().nodes(2).resource("web").resource("p", "ocf:pacemaker:ping").param("p", "host_list", "gw").clone("c", "p");
    }

    private static Designs below(String value, String score) {
        CibRule when = new CibRule(Optional.empty(), Optional.of(score), Optional.empty(), Optional.empty(), Optional.empty(),
                List.of(CibRule.NodeExpression.of("pingd", "lt", value)));
        return pinged().with(new LocationConstraint(Designs.id("l"), "l", new LocationConstraint.Named("web"), Optional.empty(),
                new LocationConstraint.ByRules(List.of(when)), Optional.empty(), Foreign.NONE));
    }
}
