package org.quorate.rules.nodes;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.CibRule;
import org.quorate.model.LocationConstraint;
import org.quorate.rules.RuleVerdict;

class Nod11ClocksAgreeTest {

    private final Nod11ClocksAgree rule = new Nod11ClocksAgree();

    @Test
    void officeHours() {
        RuleVerdict.of(rule, timed("loc-web-node1")).finds(on("loc-web-node1"))
                .about("loc-web-node1");
    }

    @Test
    void aMoveWithAnEndIsALeftover() {
        RuleVerdict.of(rule, timed("cli-prefer-web")).findsNothing();
    }

    @Test
    void noDates() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web").location("web", "node1", "100")).findsNothing();
    }

    private static Designs timed(String name) {
        CibRule.DateExpression hours = new CibRule.DateExpression(Optional.empty(), "date_spec", Optional.empty(), Optional.empty(),
                Optional.of(new CibRule.TimeParts(Optional.empty(), Map.of("hours", "9-16"))), Optional.empty());
        CibRule inner =
                new CibRule(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), List.of(hours));
        CibRule rule = new CibRule(Optional.empty(), Optional.of("100"), Optional.empty(), Optional.empty(), Optional.empty(),
                List.of(new CibRule.NestedRule(inner)));
        return Designs.cluster().nodes(2).resource("web")
                .with(new LocationConstraint(Designs.id(name), name, new LocationConstraint.Named("web"),
                        Optional.empty(), new LocationConstraint.ByRules(List.of(rule)), Optional.empty(), org.quorate.model.Foreign.NONE));
    }
}
