package org.quorate.rules.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.rules.RuleVerdict;

class Res12RepeatedOperationTest {

    private final Res12RepeatedOperation rule = new Res12RepeatedOperation();

    @Test
    void twice() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").operation("A", "monitor", "10s").operation("A", "monitor", "10",
                "timeout", "20s"))
                .finds(on("A").ofCase("monitor").at("interval").stating("10")).about("A").everyFixRemoves();
    }

    @Test
    void differentIntervals() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").operation("A", "monitor", "10s").operation("A", "monitor",
                "11s")).findsNothing();
    }

    @Test
    void monitorsOfTwoRolesAreBothKept() {
        Designs designs = Designs.cluster().nodes(2).resource("A").operation("A", "monitor", "10s", "role", "Master")
                .operation("A", "monitor", "11s").operation("A", "monitor", "10s", "role", "Slave");
        RuleVerdict.of(rule, designs).finds(on("A").ofCase("monitor").at("interval").stating("10s")).everyFixRemoves();
        assertThat(rule.check(designs.facts()).findFirst().orElseThrow().fixes().getFirst().edit().apply(designs.design()).topology()
                .named(Primitive.class, "A").orElseThrow().operations()).extracting(Operation::interval).containsExactly("10s", "11s", "12s");
    }

    @Test
    void aSecondStartIsUnusedAndNeverMadeRecurring() {
        Designs designs = Designs.cluster().nodes(2).resource("A").operation("A", "start", "0", "role", "Master")
                .operation("A", "start", "0", "role", "Slave");
        RuleVerdict.of(rule, designs).finds(on("A").ofCase("start").at("interval").as(Severity.WARNING)).everyFixRemoves();
        assertThat(rule.check(designs.facts()).findFirst().orElseThrow().fixes().getFirst().edit().apply(designs.design()).topology()
                .named(Primitive.class, "A").orElseThrow().operations()).extracting(Operation::interval).containsExactly("0");
    }
}
