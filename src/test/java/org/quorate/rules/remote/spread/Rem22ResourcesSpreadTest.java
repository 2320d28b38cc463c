package org.quorate.rules.remote.spread;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedFix.adding;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.RuleVerdict;
import org.quorate.simulate.eligibility.Pings;

class Rem22ResourcesSpreadTest {

    @Test
    void noRemedyWhileAGuestNodeIsTakenForAClusterNode() {
        RuleVerdict.of(new Rem22ResourcesSpread(), Designs.cluster().nodes(2).guest("vm1", "node1").resource("web"))
                .finds(on("web")).offersNothing();
    }

    private final Rem22ResourcesSpread rule = new Rem22ResourcesSpread();

    @Test
    void nothingSaysWhere() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").resource("A"))
                .finds(on("A")).about("A").everyFixRemoves();
    }

    @Test
    void whereAServiceIsToRunIsForAPersonToSay() {
        Design design = Designs.cluster().nodes(2).guest("vm1", "g1").opaque("vm2").resource("A").design();

        RuleVerdict.of(rule, design).offers(adding("vm2"), adding("A").asChoice());
    }

    @Test
    void aConstraintSaysWhere() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").guest("vm1", "g1").resource("A").confine("A", "g1").resource("B")
                .colocation("B", "A", "INFINITY")).findsNothing();
    }

    @Test
    void noRemotes() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A")).findsNothing();
    }

    @Test
    void optIn() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").resource("A").property("symmetric-cluster", "false")).findsNothing();
    }

    @Test
    void aPreferenceForAClusterNodeIsANote() {
        Designs prefers = Designs.cluster().nodes(2).remote("r1").resource("A").location("A", "node1", "100");
        RuleVerdict.of(rule, prefers).finds(on("A").as(Severity.INFO)).everyFixRemoves();
        assertThat(rule.check(prefers.facts()).flatMap(problem -> problem.severity().stream())).containsExactly(Severity.INFO);
        RuleVerdict.of(rule, prefers.location("A", "r1", "50")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").resource("A").confine("A", "node1")).findsNothing();
    }

    private static Designs prefersRemote() {
        return Designs.cluster().nodes(2).remote("r1").guest("vm1", "g1").resource("A").location("A", "r1", "200");
    }

    private static Designs besideAService() {
        return prefersRemote().resource("wiki").confine("wiki", "g1");
    }

    @Test
    void aFailoverFromARemoteNodeCanEndInTheGuestOfAnotherService() {
        RuleVerdict.of(rule, besideAService()).finds(on("A").ofCase("other-guest").as(Severity.INFO).stating("r1", "g1", "wiki"))
                .everyFixRemoves();
    }

    @Test
    void aResourceWithItsOwnGuestIsNotBannedFromAllGuests() {
        RuleVerdict.of(rule, besideAService().guest("vm2", "g2").location("A", "g2", "100")).finds(on("A").ofCase("other-guest").as(Severity.INFO))
                .offersNothing();
    }

    @Test
    void theGuestIsFreeBannedOrAllowedOnPurpose() {
        RuleVerdict.of(rule, prefersRemote()).findsNothing();
        RuleVerdict.of(rule, besideAService().location("A", "g1", "-INFINITY")).findsNothing();
        RuleVerdict.of(rule, besideAService().location("A", "g1", "0")).findsNothing();
        RuleVerdict.of(rule, besideAService().colocation("A", "wiki", "INFINITY")).findsNothing();
    }

    @Test
    void aCloneThatLeavesTheChoiceOfNodesToPacemaker() {
        Designs cloned = Designs.cluster().nodes(2).remote("remote1").resource("db", "ocf:pacemaker:Stateful").clone("dbs", "db");
        RuleVerdict.of(rule, cloned).findsNothing();
        RuleVerdict.of(rule, cloned.meta("dbs", "clone-max", "2")).about("dbs");
        RuleVerdict.of(rule, cloned.meta("dbs", "clone-max", "3").meta("dbs", "promotable", "true")).about("dbs");
    }

    @Test
    void aPingRuleRestrictsOnlyIfThePingIsRestricted() {
        Designs pinging = Designs.cluster().nodes(2).remote("r1").resource("A").resource("ping", "ocf:pacemaker:ping")
                .param("ping", "host_list", "gw").clone("pings", "ping");
        Design open = Pings.withRule(pinging.design(), "A", "pingd");

        RuleVerdict.of(rule, open).finds(on("A"));
        RuleVerdict.of("REM-23", open).findsNothing();
        RuleVerdict.of(rule, Pings.withRule(pinging.location("pings", "r1", "-INFINITY").design(), "A", "pingd")).findsNothing();
    }
}
