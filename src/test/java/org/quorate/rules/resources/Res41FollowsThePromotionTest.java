package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.ColocationConstraint;
import org.quorate.rules.RuleVerdict;

/// The numbers are those with which crm_simulate 2.1.5 moves the group, or leaves it.
class Res41FollowsThePromotionTest {

    private final Res41FollowsThePromotion rule = new Res41FollowsThePromotion();

    private static Designs database(String stickiness, String score, String... members) {
        Designs designs = Designs.cluster().nodes(2).resourceDefault("resource-stickiness", stickiness)
                .resource("db", "ocf:pacemaker:Stateful").clone("dbs", "db").meta("dbs", "promotable", "true");
        for (String member : members) {
            designs = designs.resource(member);
        }
        return beside(designs.group("g", members), "g", score);
    }

    private static Designs beside(Designs designs, String resource, String score) {
        return designs.colocation(resource, "dbs", score).change(ColocationConstraint.class, "col-" + resource + "-dbs",
                each -> each.withWithRole(Optional.of("Promoted")));
    }

    @Test
    void theMembersOfAGroupHoldOnTogether() {
        RuleVerdict.of(rule, database("1000", "2000", "ip", "lb"))
                .finds(on("g", "col-g-dbs").stating("dbs", "2000"))
                .about("g", "col-g-dbs").hasReasons(2).everyFixRemoves();
        RuleVerdict.of(rule, database("700", "2000", "a", "b", "c"))
                .finds(on("g", "col-g-dbs").stating("dbs", "2100", "2000"));
    }

    @Test
    void aScoreAboveTheSumMovesThem() {
        RuleVerdict.of(rule, database("999", "2000", "ip", "lb")).findsNothing();
        RuleVerdict.of(rule, database("600", "2000", "a", "b", "c")).findsNothing();
        RuleVerdict.of(rule, database("1000", "INFINITY", "ip", "lb")).findsNothing();
        RuleVerdict.of(rule, database("1000", "2000", "ip", "lb").meta("lb", "resource-stickiness", "0")).findsNothing();
    }

    @Test
    void aMemberThatMustFollowTakesTheOthersAlong() {
        RuleVerdict.of(rule, beside(database("1000", "2000", "ip", "lb"), "ip", "INFINITY")).findsNothing();
    }
}
