package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res53ReplicasHaveAMajorityTest {

    private final Res53ReplicasHaveAMajority rule = new Res53ReplicasHaveAMajority();

    @Test
    void twoAreTooFew() {
        RuleVerdict.of(rule, group().meta("c", "clone-max", "2"))
                .finds(on("ag"));
        RuleVerdict.of(rule, group()).findsNothing();
    }

    private static Designs group() {
        return Designs.cluster().nodes(2).node("witness").resource("ag", "ocf:mssql:ag").clone("c", "ag");
    }
}
