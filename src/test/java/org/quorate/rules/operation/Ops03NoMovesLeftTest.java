package org.quorate.rules.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.LocationConstraint;
import org.quorate.rules.RuleVerdict;
import org.quorate.simulate.work.CountedWork;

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
        RuleVerdict.of(rule, design).cites("resource-stickiness");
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

    @Test
    void allMovesShareOneLimitOnTrials() {
        assertThat(schedulerRunsForOverruledMoves(110)).isPositive().isEqualTo(schedulerRunsForOverruledMoves(100));
    }

    private long schedulerRunsForOverruledMoves(int count) {
        Designs designs = Designs.cluster().nodes(2).resource("A").resource("vote").clone("votes", "vote")
                .location("votes", "node1", "-INFINITY").colocation("A", "votes", "-INFINITY").location("A", "node2", "INFINITY");
        LocationConstraint move = designs.design().topology().named(LocationConstraint.class, "loc-A-node2").orElseThrow();
        for (int i = 0; i < count; i++) {
            String name = "cli-prefer-A" + i;
            designs.with(Components.with(Components.with(move, "name", name), "id", Designs.id(name)));
        }
        return CountedWork.of(() -> assertThat(rule.check(designs.facts()).toList()).hasSize(count)).schedulerRuns();
    }
}
