package org.quorate.rules.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.cli.CheckAnswer;
import org.quorate.finding.Severity;
import org.quorate.model.OrderConstraint;
import org.quorate.rules.ExpectedFix;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.RuleVerdict;

class Res28SomewhereElseToGoTest {

    private final Res28SomewhereElseToGo rule = new Res28SomewhereElseToGo();

    @Test
    void bannedFromEveryOtherNode() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web").location("web", "node2", "-INFINITY"))
                .finds(on("web", "loc-web-node2").stating("node1")).about("web", "loc-web-node2");
    }

    @Test
    void confinedToARemoteNode() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").resource("web").confine("web", "r1"))
                .finds(on("web", "loc-web-r1").stating("r1"));
    }

    @Test
    void aRemoteNodeThatPacemakerDoesNotCreateConfinesNothing() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").group("G", "r1").resource("web").confine("web", "r1")).findsNothing();
    }

    @Test
    void theChoicesAddANodeOfTheSameKind() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").remote("r2").resource("web").confine("web", "r1"))
                .offers(ExpectedFix.adding("r2", "exclusive").asChoice()).everyFixRemoves();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web").location("web", "node2", "-INFINITY"))
                .offers(ExpectedFix.removing("loc-web-node2").asChoice());
        RuleVerdict
                .of(rule, Designs.cluster().nodes(2).property("symmetric-cluster", "false").resource("web").location("web", "node1", "1"))
                .everyFixRemoves();
        RuleVerdict.of(rule, ResourceRemedy.onlyOn("web", List.of("node1")).apply(Designs.cluster().nodes(3).resource("web").design()))
                .everyFixRemoves();
    }

    @Test
    void noChoiceAddsANodeWhereAnotherResourceManagesTheSameUnit() {
        Designs designs = Designs.cluster().nodes(2).remote("r1").remote("r2").resource("web", "systemd:nginx").confine("web", "r1")
                .remote("r3").resource("proxy", "systemd:nginx").location("proxy", "r1", "-INFINITY").location("proxy", "r3", "-INFINITY");
        RuleVerdict.of(rule, designs).offers(ExpectedFix.adding("r3", "exclusive").asChoice());
    }

    @Test
    void aGuestMovesWithWhatItRuns() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm", "guest").resource("web").confine("web", "guest")).findsNothing();
    }

    @Test
    void aPreferenceIsNoTie() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web").location("web", "node1", "INFINITY")).findsNothing();
    }

    @Test
    void oneOnEachNode() {
        Designs twins = Designs.cluster().nodes(2).resource("a").location("a", "node2", "-INFINITY").resource("b").location("b", "node1",
                "-INFINITY");
        RuleVerdict.of(rule, twins).findsNothing();
        RuleVerdict.of(rule, twins.param("b", "state", "/other"))
                .finds(on("a", "loc-a-node2").stating("node1"), on("b", "loc-b-node1").stating("node2"));
    }

    @Test
    void nobodyToPromoteInstead() {
        Designs designs = Designs.cluster().nodes(2).resource("db").clone("dbs", "db").location("dbs", "node2", "-INFINITY");
        RuleVerdict.of(rule, designs).findsNothing();
        RuleVerdict.of(rule, designs.meta("dbs", "promotable", "true")).finds(on("dbs", "loc-dbs-node2").stating("node1"));
    }

    @Test
    void aRuleOnThePromotedRoleKeepsNothingFromStarting() {
        assertThat(CheckAnswer.to("drbd-handler.xml").rules()).contains("OPS-08").doesNotContain("RES-28");
    }

    @Test
    void aNodeInStandbyIsNowhereToGo() {
        Designs arbiter = Designs.cluster().nodes(3).attribute("node3", "standby", "on").resource("web");
        RuleVerdict.of(rule, arbiter).findsNothing();
        RuleVerdict.of(rule, arbiter.location("web", "node2", "-INFINITY")).finds(on("web", "loc-web-node2").stating("node1"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).attribute("node2", "standby", "on").resource("web")).findsNothing();
    }

    @Test
    void aResourceThatYieldsToAPromotionIsInfo() {
        Designs designs = Designs.cluster().nodes(2).resource("db").clone("dbs", "db").meta("dbs", "promotable", "true").resource("ip")
                .resource("test").location("test", "node1", "-INFINITY").colocation("test", "ip", "-INFINITY");
        assertThat(RuleVerdict.of(rule, designs).first().severity()).isEmpty();
        designs.order("test", "dbs").change(OrderConstraint.class, "ord-test-dbs", order -> order.withActions("stop", "promote"));
        RuleVerdict.of(rule, designs).as(Severity.INFO).offersNothing();
    }

    @Test
    void eachNodeHasItsOwnCopy() {
        Designs design = Designs.cluster().nodes(2).resource("a").location("a", "node2", "-INFINITY").param("a", "fake", "node1")
                .resource("b").location("b", "node1", "-INFINITY");
        RuleVerdict.of(rule, design.param("b", "fake", "node2")).findsNothing();
        RuleVerdict.of(rule, design.param("a", "state", "/srv/node1").param("b", "state", "/srv/node2"))
                .finds(on("a", "loc-a-node2"), on("b", "loc-b-node1"));
    }
}
