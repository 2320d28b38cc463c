package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res54BindMountsStopAloneTest {

    private final Res54BindMountsStopAlone rule = new Res54BindMountsStopAlone();

    @Test
    void onlyOldAgents() {
        RuleVerdict.of(rule, bound().property("dc-version", "1.1.18"))
                .finds(on("fs").at("options")).everyFixRemoves();
        RuleVerdict.of(rule, bound().property("dc-version", "2.1.5")).findsNothing();
        RuleVerdict.of(rule, bound()).findsNothing();
    }

    private static Designs bound() {
        return Designs.cluster().nodes(2).resource("fs", "ocf:heartbeat:Filesystem").param("fs", "options", "bind,ro");
    }
}
