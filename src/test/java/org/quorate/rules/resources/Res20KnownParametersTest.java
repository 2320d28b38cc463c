package org.quorate.rules.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Res20KnownParametersTest {

    private final Res20KnownParameters rule = new Res20KnownParameters();

    @Test
    void misspelt() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("vip", "ocf:heartbeat:IPaddr2").param("vip", "ip", "10.0.0.1")
                .param("vip", "cidr_netmsk", "24"))
                .finds(on("vip").at("cidr_netmsk").stating("ocf:heartbeat:IPaddr2")).about("vip").everyFixRemoves();
    }

    @Test
    void aFenceDevice() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("f", "fence_ipmilan", "node1").param("f", "lanplis", "1"))
                .finds(on("f").at("lanplis").stating("stonith:fence_ipmilan")).everyFixRemoves();
    }

    @Test
    void whatEveryFenceDeviceHas() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("f", "fence_ipmilan", "node1").param("f", "lanplus", "1")
                .param("f", "pcmk_delay_base", "5s").param("f", "pcmk_diag_timeout", "60s")).findsNothing();
    }

    @Test
    void anAgentThatNobodyKnows() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("own", "ocf:acme:widget").param("own", "speed", "7")).findsNothing();
    }

    @Test
    void besideTheRightOneWhereTheAgentIsOlderThanTheCatalogue() {
        Designs twice = Designs.cluster().nodes(2).resource("vip", "ocf:heartbeat:awsvip").param("vip", "secondary_private_ip", "10.0.0.9")
                .param("vip", "secondary-addresses", "10.0.0.9").param("vip", "trace_ra", "1");
        RuleVerdict.of(rule, twice).findsNothing();
        RuleVerdict.of(rule, twice.property("dc-version", "2.1.5-7.el9"))
                .finds(on("vip").at("secondary-addresses").as(Severity.INFO).stating("ocf:heartbeat:awsvip"));
        RuleVerdict.of(rule, twice.property("dc-version", "3.0.1-2.el10")).findsNothing();
    }

    @Test
    void aParameterOfAnotherFenceAgentIsRemovedOnEveryVersion() {
        Designs kdump = Designs.cluster().nodes(2).fence("f", "fence_kdump", "node1").param("f", "lanplus", "1");

        RuleVerdict.of(rule, kdump).finds(on("f").at("lanplus").as(Severity.INFO)).everyFixRemoves();
        RuleVerdict.of(rule, kdump.property("dc-version", "3.0.1-2.el10")).finds(on("f").at("lanplus").as(Severity.INFO)).everyFixRemoves();
    }

    @Test
    void theRemovalIsAutomaticOnlyWhereTheAgentCannotBeNewer() {
        Designs kdump = Designs.cluster().nodes(2).fence("f", "fence_kdump", "node1").param("f", "lanplus", "1");

        assertThat(RuleVerdict.of(rule, kdump.property("dc-version", "2.1.5-a3f44794f94")).first().fixes()).singleElement()
                .matches(fix -> !fix.choice());
        assertThat(RuleVerdict.of(rule, kdump.property("dc-version", "3.0.1-2.el10")).first().fixes()).singleElement()
                .matches(Fix::choice);
    }
}
