package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res21RequiredParametersTest {

    private final Res21RequiredParameters rule = new Res21RequiredParameters();

    @Test
    void missing() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("data", "ocf:heartbeat:Filesystem").param("data", "device", "/dev/sdb"))
                .finds(on("data").stating("ocf:heartbeat:Filesystem")).about("data");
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
                .because("It sets secondary-addresses, which the agent does not have.");
    }
}
