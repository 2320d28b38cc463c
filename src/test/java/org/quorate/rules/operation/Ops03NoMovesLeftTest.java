package org.quorate.rules.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.LocationConstraint;
import org.quorate.rules.Checker;
import org.quorate.rules.RuleVerdict;
import org.quorate.rules.Rules;

class Ops03NoMovesLeftTest {

    private final Ops03NoMovesLeft rule = new Ops03NoMovesLeft();

    @Test
    void banned() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).resource("A").location("A", "node1", "-INFINITY")
                        .change(LocationConstraint.class, "loc-A-node1", each -> Components.with(each, "name", "cli-ban-A-on-node1")))
                .finds(on("loc-A-node1").stating("cli-ban-A-on-node1")).about("loc-A-node1").everyFixRemoves();
    }

    @Test
    void whatWouldDriftWithoutItIsSaid() {
        Design design = Designs.cluster().nodes(2).resource("A").location("A", "node1", "INFINITY")
                .change(LocationConstraint.class, "loc-A-node1", each -> Components.with(each, "name", "cli-prefer-A")).design();
        assertThat(new Checker(Rules.standard()).check(design).findings()).filteredOn(finding -> finding.rule().equals("OPS-03"))
                .singleElement().satisfies(finding -> assertThat(finding.because().getFirst()).endsWith("set a resource-stickiness first."));
    }

    @Test
    void meant() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").location("A", "node1", "-INFINITY")).findsNothing();
    }

    @Test
    void aBanThatEndsAllFailoverIsAnError() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").location("A", "node1", "-INFINITY")
                .change(LocationConstraint.class, "loc-A-node1", each -> Components.with(each, "name", "cli-ban-A-on-node1")))
                .finds(on("loc-A-node1").as(Severity.ERROR).stating("cli-ban-A-on-node1", "A", "node2"))
                .as(Severity.ERROR).everyFixRemoves();
    }

    @Test
    void aNodeThatIsSetAsideTakesNothingOver() {
        Designs banned = Designs.cluster().nodes(3).resource("A").location("A", "node1", "-INFINITY")
                .change(LocationConstraint.class, "loc-A-node1", each -> Components.with(each, "name", "cli-ban-A-on-node1"));
        RuleVerdict.of(rule, banned.attribute("node3", "standby", "on"))
                .finds(on("loc-A-node1").as(Severity.ERROR).stating("cli-ban-A-on-node1", "A", "node2"))
                .as(Severity.ERROR).everyFixRemoves();
        RuleVerdict.of(rule, banned.attribute("node1", "standby", "on"))
                .finds(on("loc-A-node1").stating("cli-ban-A-on-node1"));
    }
}
