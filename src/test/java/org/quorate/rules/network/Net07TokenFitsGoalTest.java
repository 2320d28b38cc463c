package org.quorate.rules.network;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Net07TokenFitsGoalTest {

    private final Net07TokenFitsGoal rule = new Net07TokenFitsGoal();

    @Test
    void sixteenNodesTakeLongerThanTheGoal() {
        RuleVerdict.of(rule, Designs.cluster().nodes(16).failOver(10))
                .finds(on().at("token").as(Severity.ERROR).stating("26.6", "10"))
                        .everyFixRemoves();
    }

    @Test
    void withoutAGoalItIsTold() {
        RuleVerdict.of(rule, Designs.cluster().nodes(16)).finds(on().at("token").stating("26.6"));
    }

    @Test
    void aCloudAsksForALongToken() {
        Designs slow = Designs.cluster().nodes(2).totem("token", "30000");
        RuleVerdict.of(rule, slow).finds(on().at("token").stating("66.0"));
        RuleVerdict.of(rule, slow.resource("lb", "ocf:heartbeat:azure-lb")).findsNothing();
        RuleVerdict.of(rule, slow.failOver(60)).finds(on().at("token").as(Severity.ERROR).stating("66.0", "60"));
    }

    @Test
    void threeNodesAreFast() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).failOver(10)).findsNothing();
    }
}
