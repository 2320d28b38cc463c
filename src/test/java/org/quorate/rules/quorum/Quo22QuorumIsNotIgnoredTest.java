package org.quorate.rules.quorum;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Quo22QuorumIsNotIgnoredTest {

    private final Quo22QuorumIsNotIgnored rule = new Quo22QuorumIsNotIgnored();

    @Test
    void aMinorityWouldGoOn() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).property("no-quorum-policy", "ignore"))
                .finds(on().at("no-quorum-policy")).everyFixRemoves();
    }

    @Test
    void aPairHasNoMinority() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).property("no-quorum-policy", "ignore"))
                .finds(on().at("no-quorum-policy").as(Severity.WARNING)).everyFixRemoves();
    }

    @Test
    void aPairWithAQuorumDeviceHasAMinority() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).qdevice("ffsplit").property("no-quorum-policy", "ignore"))
                .finds(on().at("no-quorum-policy")).hasReasons(1).everyFixRemoves();
    }

    @Test
    void withoutFencingTheServicesRunTwice() {
        Designs pair = Designs.cluster().nodes(2).property("no-quorum-policy", "ignore").property("stonith-enabled", "false");

        RuleVerdict.of(rule, pair).finds(on().at("no-quorum-policy")).hasReasons(1);
    }

    @Test
    void theDefault() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3)).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(3).property("no-quorum-policy", "freeze")).findsNothing();
    }

    /// Pacemaker reads it whatever the case
    @Test
    void inCapitals() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).property("no-quorum-policy", "Ignore")).finds(on().at("no-quorum-policy"));
    }
}
