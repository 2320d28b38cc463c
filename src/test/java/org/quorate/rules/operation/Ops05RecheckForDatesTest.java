package org.quorate.rules.operation;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.CibRule;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.rules.RuleVerdict;

class Ops05RecheckForDatesTest {

    private final Ops05RecheckForDates rule = new Ops05RecheckForDates();

    private static Designs atNight() {
        CibRule night = new CibRule(Optional.empty(), Optional.of("INFINITY"), Optional.empty(), Optional.empty(), Optional.empty(),
                List.of(new CibRule.DateExpression(Optional.empty(), "date_spec", Optional.empty(), Optional.empty(),
                        Optional.of(new CibRule.TimeParts(Optional.empty(), Map.of("hours", "22-23"))), Optional.empty())));
        return Designs.cluster().nodes(2).resource("A").location("A", "node1", "1").change(LocationConstraint.class, "loc-A-node1",
                each -> each.withPlace(new LocationConstraint.ByRules(List.of(night))));
    }

    @Test
    void byTheHour() {
        RuleVerdict.of(rule, atNight()).finds(on("loc-A-node1").stating("15"))
                .about("loc-A-node1").everyFixRemoves();
    }

    @Test
    void lookedAtMoreOften() {
        RuleVerdict.of(rule, atNight().property("cluster-recheck-interval", "5min")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").location("A", "node1", "1")).findsNothing();
    }

    @Test
    void lookedAtLessOften() {
        RuleVerdict.of(rule, atNight().property("cluster-recheck-interval", "1h"))
                .finds(on("loc-A-node1").stating("60")).everyFixRemoves();
    }

    /// Pacemaker Explained has such a stickiness for the core hours
    @Test
    void anAttributeByTheHour() {
        LocationConstraint.ByRules rules = (LocationConstraint.ByRules) atNight().design().topology().all(LocationConstraint.class).findFirst()
                .orElseThrow().place();
        NvSet core = new NvSet(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(rules.rules().getFirst()),
                List.of(Nv.of("resource-stickiness", "INFINITY")), Foreign.NONE);
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").cluster(cluster -> cluster.withResourceDefaults(List.of(core))))
                .finds(on().stating("15")).everyFixRemoves();
    }
}
