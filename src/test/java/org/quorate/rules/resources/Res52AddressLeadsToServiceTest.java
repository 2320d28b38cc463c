package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.RuleVerdict;

class Res52AddressLeadsToServiceTest {

    private final Res52AddressLeadsToService rule = new Res52AddressLeadsToService();

    @Test
    void aHealthProbeOnItsOwn() {
        RuleVerdict.of(rule, serving("azure-lb"))
                .finds(on("s").ofCase("load-balancer"));
        RuleVerdict.of(rule, serving("azure-lb").group("g", "ip", "s")).findsNothing();
    }

    @Test
    void exportsComeFirst() {
        RuleVerdict.of(rule, serving("exportfs").group("g", "ip", "s"))
                .finds(on("g").ofCase("before-export").stating("ip", "s"));
        RuleVerdict.of(rule, serving("iSCSILogicalUnit").group("g", "ip", "s")).finds(on("g").ofCase("before-export").stating("ip", "s"));
        RuleVerdict.of(rule, serving("exportfs").group("g", "s", "ip")).findsNothing();
        RuleVerdict.of(rule, serving("exportfs").resource("b", "ocf:heartbeat:portblock").group("g", "b", "ip", "s")).findsNothing();
    }

    @Test
    void aColocationWithoutARole() {
        Designs design = serving("redis").clone("c", "s").colocation("ip", "c", "INFINITY");
        RuleVerdict.of(rule, design).findsNothing();
        Design promotable = design.meta("c", "promotable", "true").design();
        RuleVerdict.of(rule, promotable).finds(on("col-ip-c", "ip").ofCase("no-role").stating("c")).everyFixRemoves();
        Design beside = ResourceRemedy.runBesidePromoted("ip", "c").apply(promotable);
        RuleVerdict.of(rule, beside).as(Severity.INFO).everyFixRemoves();
        RuleVerdict.of(rule, ResourceRemedy.startAfterPromotion("ip", "c").apply(beside)).findsNothing();
    }

    private static Designs serving(String agent) {
        return Designs.cluster().nodes(2).resource("ip", "ocf:heartbeat:IPaddr2").param("ip", "ip", "10.0.0.5").resource("s",
                "ocf:heartbeat:" + agent);
    }
}
