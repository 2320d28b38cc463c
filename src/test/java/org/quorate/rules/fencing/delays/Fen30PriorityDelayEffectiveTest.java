package org.quorate.rules.fencing.delays;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.CibRule;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.rules.RuleVerdict;

class Fen30PriorityDelayEffectiveTest {

    private final Fen30PriorityDelayEffective rule = new Fen30PriorityDelayEffective();

    @Test
    void noPriorities() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().property("priority-fencing-delay", "15s"))
                .finds(on().ofCase("no-priority").at("priority-fencing-delay")).everyFixRemoves();
    }

    @Test
    void tooShort() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach()
                .property("priority-fencing-delay", "15s").resourceDefault("priority", "1").param("fence-node1", "pcmk_delay_max", "10s"))
                .finds(on().ofCase("short").at("priority-fencing-delay").stating("15s", "10s")).everyFixRemoves();
    }

    @Test
    void longEnough() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().property("priority-fencing-delay", "30s").resource("db")
                .meta("db", "priority", "10")
                .param("fence-node1", "pcmk_delay_max", "10s")).findsNothing();
    }

    @Test
    void aPriorityForSomeAgents() {
        CibRule databases = new CibRule(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                List.of(new CibRule.ResourceExpression(Optional.empty(), new CibRule.AgentPattern(Optional.empty(), Optional.empty(), Optional.of("pgsql")))));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).property("priority-fencing-delay", "15s").cluster(each -> each.withResourceDefaults(
                List.of(NvSet.of(Nv.of("priority", "5")).withRule(Optional.of(databases)))))).findsNothing();
    }
}
