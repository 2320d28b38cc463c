package org.quorate.rules.nodes;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Nod03NodeCountTest {

    private final Nod03NodeCount rule = new Nod03NodeCount();

    @Test
    void beyondAnySupport() {
        RuleVerdict.of(rule, Designs.cluster().nodes(33))
                .finds(on().ofCase("unsupported").as(Severity.ERROR).stating("33", "32"));
    }

    @Test
    void beyondWhatIsTested() {
        RuleVerdict.of(rule, Designs.cluster().nodes(17)).finds(on().ofCase("untested").stating("17", "16"));
    }

    @Test
    void withAClusterFileSystem() {
        RuleVerdict.of(rule, Designs.cluster().nodes(17).resource("dlm", "ocf:pacemaker:controld"))
                .finds(on("dlm").as(Severity.ERROR).stating("17", "16")).about("dlm");
    }

    @Test
    void sixteen() {
        RuleVerdict.of(rule, Designs.cluster().nodes(16).remote("r1")).findsNothing();
    }
}
