package org.quorate.rules.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.agents.ParameterLabels;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.rules.Checker;
import org.quorate.rules.RuleVerdict;
import org.quorate.rules.catalogue.RuleCatalogue;

class Res21RequiredParametersTest {

    private final Res21RequiredParameters rule = new Res21RequiredParameters();

    @Test
    void missing() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("data", "ocf:heartbeat:Filesystem").param("data", "device", "/dev/sdb"))
                .finds(on("data").at("directory").stating("ocf:heartbeat:Filesystem")).about("data");
    }

    @Test
    void theParameterIsNamedWithTheLabelOfItsField() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("vip", "ocf:heartbeat:IPaddr2"))
                .finds(on("vip").at("ip").stating("ip", ParameterLabels.of("ip")));
    }

    @Test
    void aFenceDeviceWithoutAnAddressHasOneError() {
        assertThat(new Checker(RuleCatalogue.standard())
                .check(Designs.cluster().nodes(2).fence("pdu", "fence_apc_snmp", "node1", "node2").design())
                .findings()).filteredOn(finding -> finding.severity() == Severity.ERROR && finding.subjects().contains(Designs.id("pdu")))
                .extracting(Finding::rule).containsExactly("FEN-15");
    }

    @Test
    void given() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("vip", "ocf:heartbeat:IPaddr2").param("vip", "ip", "10.0.0.1")).findsNothing();
    }

    @Test
    void whatTheClusterGivesAFenceAgent() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("f", "fence_vmware_rest", "node1").param("f", "ip", "vc")
                .param("f", "username", "u")).findsNothing();
    }

    @Test
    void anAgentThatNobodyKnows() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("own", "ocf:acme:widget")).findsNothing();
    }

    @Test
    void underAnotherName() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("vip", "ocf:heartbeat:awsvip")
                .param("vip", "secondary-addresses", "10.0.0.9"))
                .cites("secondary-addresses");
    }
}
