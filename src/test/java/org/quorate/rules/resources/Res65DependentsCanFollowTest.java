package org.quorate.rules.resources;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.ExpectedFix;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.RuleVerdict;

class Res65DependentsCanFollowTest {

    private final Res65DependentsCanFollow rule = new Res65DependentsCanFollow();

    private static Designs following() {
        return Designs.cluster().nodes(3).fenceEach().resource("db").resource("vip").colocation("vip", "db", "INFINITY")
                .location("vip", "node3", "-INFINITY");
    }

    @Test
    void thePrimaryHasANodeMore() {
        assertThat(rule.check(following().facts())).singleElement().satisfies(problem -> {
            assertThat(problem.subjects()).startsWith(Designs.id("vip"));
            assertThat(problem.severity()).contains(Severity.INFO);
        });
    }

    @Test
    void anAddressIsConfinedToOneOfTheNodesThatCanBePromoted() {
        Design design = Designs.cluster().nodes(2).fenceEach().resource("db", "ocf:pacemaker:Stateful").clone("dbs", "db")
                .meta("dbs", "promotable", "true").resource("vip").confine("vip", "node1").design();
        assertThat(rule.check(Facts.of(ResourceRemedy.runBesidePromoted("vip", "dbs").apply(design).topology()))).singleElement()
                .satisfies(problem -> assertThat(problem.severity()).isEmpty());
    }

    @Test
    void theChoiceAllowsTheDependentOnTheOtherNodes() {
        RuleVerdict.of(rule, following()).offers(ExpectedFix.removing("loc-vip-node3").asChoice()).everyFixRemoves();
    }

    @Test
    void bothHaveTheSameNodes() {
        RuleVerdict.of(rule, following().location("db", "node3", "-INFINITY")).findsNothing();
    }

    @Test
    void thePrimaryCannotStartThereForAnotherReason() {
        RuleVerdict.of(rule, following().resource("other").confine("other", "node3").colocation("db", "other", "-INFINITY")).findsNothing();
    }
}
