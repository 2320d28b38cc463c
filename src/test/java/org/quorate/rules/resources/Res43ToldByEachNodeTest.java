package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.CibRule;
import org.quorate.model.CibRule.NodeExpression;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.rules.RuleVerdict;

class Res43ToldByEachNodeTest {

    private final Res43ToldByEachNode rule = new Res43ToldByEachNode();

    private static Designs pinged(String attribute) {
        CibRule connected = new CibRule(Optional.empty(), Optional.of("-INFINITY"), Optional.empty(), Optional.empty(), Optional.empty(),
                List.of(NodeExpression.of(attribute, "lt", "1")));
        return Designs.cluster().nodes(2).resource("vip").resource("gw", "ocf:pacemaker:ping").param("gw", "host_list", "10.0.0.254")
                .with(new LocationConstraint(Designs.id("l"), "l", new LocationConstraint.Named("vip"), Optional.empty(),
                        new LocationConstraint.ByRules(List.of(connected)), Optional.empty(), Foreign.NONE));
    }

    @Test
    void aPrimitiveTellsOfOneNode() {
        RuleVerdict.of(rule, pinged("pingd")).finds(on("gw", "l")).everyFixRemoves();
    }

    @Test
    void aCloneTellsOfAll() {
        RuleVerdict.of(rule, pinged("pingd").clone("gws", "gw")).findsNothing();
    }

    @Test
    void nobodyAsksOrBothAreOneGroup() {
        RuleVerdict.of(rule, pinged("other")).findsNothing();
        RuleVerdict.of(rule, pinged("pingd").group("g", "gw", "vip")).findsNothing();
    }
}
