package org.quorate.rules.operation;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Ops10SecretsAreNamedTest {

    private final Ops10SecretsAreNamed rule = new Ops10SecretsAreNamed();

    @Test
    void aPasswordWithinOptions() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("fs").param("fs", "options", "username=a,password=b"))
                .finds(on("fs").at("options"));
    }

    @Test
    void aFileThatHasIt() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("fs").param("fs", "options", "credentials=/etc/shop")).findsNothing();
    }
}
