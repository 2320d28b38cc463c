package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res72NodesAreHealthyTest {

    private final Res72NodesAreHealthy rule = new Res72NodesAreHealthy();

    private static Designs marked(String value) {
        return Designs.cluster().nodes(2).attribute("node1", "#health-disk", value);
    }

    @Test
    void aRedNodeIsReportedWithItsAttribute() {
        RuleVerdict.of(rule, marked("red").property("node-health-strategy", "migrate-on-red"))
                .finds(on("node1").at("#health-disk").stating("#health-disk=red"));
    }

    @Test
    void theStrategyDecides() {
        RuleVerdict.of(rule, marked("red")).findsNothing();
        RuleVerdict.of(rule, marked("yellow").property("node-health-strategy", "migrate-on-red")).findsNothing();
        RuleVerdict.of(rule, marked("yellow").property("node-health-strategy", "only-green")).finds(on("node1").at("#health-disk"));
        RuleVerdict.of(rule, marked("-10").property("node-health-strategy", "progressive").property("node-health-base", "50"))
                .findsNothing();
    }
}
