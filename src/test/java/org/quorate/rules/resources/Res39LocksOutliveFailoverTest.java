package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.Foreign;
import org.quorate.model.OrderConstraint;
import org.quorate.model.OrderSetConstraint;
import org.quorate.model.ResourceSet;
import org.quorate.rules.RuleVerdict;

class Res39LocksOutliveFailoverTest {

    private final Res39LocksOutliveFailover rule = new Res39LocksOutliveFailover();

    private static Designs sap() {
        return Designs.cluster().nodes(2).resource("ascs", "ocf:heartbeat:SAPInstance").param("ascs", "InstanceName", "S01_ASCS00_sapascs")
                .resource("ers", "ocf:heartbeat:SAPInstance").param("ers", "InstanceName", "S01_ERS10_sapers");
    }

    @Test
    void theReplicatorStopsFirst() {
        RuleVerdict.of(rule, sap().order("ascs", "ers"))
                .finds(on("ord-ascs-ers", "ers", "ascs").ofCase("early-stop")).everyFixRemoves();
    }

    @Test
    void aSetMayOrderMoreThanThese() {
        RuleVerdict.of(rule, sap().with(new OrderSetConstraint(Designs.id("steps"), "steps", Optional.empty(), Optional.empty(),
                List.of(ResourceSet.of(List.of("ascs", "ers"), Map.of())), Foreign.NONE)))
                .finds(on("steps", "ers", "ascs").ofCase("early-stop")).about("steps", "ers", "ascs")
                .offersNothing();
    }

    @Test
    void itStopsAfterwards() {
        RuleVerdict.of(rule, sap().order("ascs", "ers").change(OrderConstraint.class, "ord-ascs-ers",
                order -> order.withActions("start", "stop").withKind(Optional.of("Optional")))).findsNothing();
        RuleVerdict.of(rule, sap().order("ers", "ascs")).findsNothing();
    }

    @Test
    void aSecondOrderCanContradictTheRightOne() {
        Designs right = sap().order("ascs", "ers").change(OrderConstraint.class, "ord-ascs-ers",
                order -> order.withActions("start", "stop").withKind(Optional.of("Optional")).withSymmetrical(Optional.of("false")));
        OrderConstraint extra = new OrderConstraint(Designs.id("extra"), "extra", "ascs", Optional.empty(), "ers", Optional.empty(),
                Optional.empty(), Optional.empty(), Foreign.NONE);
        RuleVerdict.of(rule, right.with(extra)).finds(on("extra", "ord-ascs-ers", "ers", "ascs").ofCase("contradiction").as(Severity.ERROR))
                .everyFixRemoves();
        RuleVerdict.of(rule, right.with(extra.withKind(Optional.of("Optional")))).findsNothing();
        RuleVerdict.of(rule, right.with(extra.withSymmetrical(Optional.of("false")))).findsNothing();
    }
}
