package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Res62SapRecoversTest {

    private final Res62SapRecovers rule = new Res62SapRecovers();

    @Test
    void locksAndTheirCopy() {
        Designs design =
                Designs.cluster().nodes(2).resource("ascs", "ocf:heartbeat:SAPInstance").param("ascs", "InstanceName", "HA1_ASCS00_a")
                        .resource("ers", "ocf:heartbeat:SAPInstance").param("ers", "InstanceName", "HA1_ERS10_e").group("g", "ers");
        RuleVerdict.of(rule, design).finds(on("ers", "ascs").ofCase("not-separated"));
        RuleVerdict.of(rule, design.colocation("g", "ascs", "-5000")).findsNothing();
    }

    @Test
    void aFormerPrimaryWaitsForAPerson() {
        Designs design = Designs.cluster().nodes(2).resource("hana", "ocf:suse:SAPHana");
        RuleVerdict.of(rule, design).as(Severity.INFO);
        RuleVerdict.of(rule, design.param("hana", "AUTOMATED_REGISTER", "true")).findsNothing();
    }
}
