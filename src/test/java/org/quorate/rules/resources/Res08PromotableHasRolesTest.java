package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res08PromotableHasRolesTest {

    private final Res08PromotableHasRoles rule = new Res08PromotableHasRoles();

    @Test
    void systemd() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web", "systemd:httpd").clone("c", "web").meta("c", "promotable", "true"))
                .finds(on("c", "web").ofCase("not-ocf").at("promotable").stating("systemd:httpd")).everyFixRemoves();
    }

    /// crm_simulate shows both instances as unpromoted, as nothing sets a promotion score
    @Test
    void anAgentWithoutRoles() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("topo", "ocf:heartbeat:SAPHanaTopology").clone("c", "topo")
                .meta("c", "promotable", "true"))
                .finds(on("c", "topo").ofCase("no-roles").at("promotable").stating("ocf:heartbeat:SAPHanaTopology")).everyFixRemoves();
    }

    @Test
    void anAgentThatNobodyKnows() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("db", "ocf:acme:replica").clone("c", "db").meta("c", "promotable", "true"))
                .findsNothing();
    }

    @Test
    void ocf() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("db", "ocf:heartbeat:pgsql").clone("c", "db").meta("c", "promotable",
                "true")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web", "systemd:httpd").clone("c", "web")).findsNothing();
    }
}
