package org.quorate.rules.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.Components;
import org.quorate.model.LocationConstraint;
import org.quorate.rules.RuleVerdict;
import org.quorate.simulate.work.CountedWork;

class Res42StaysWhenNodesReturnTest {

    private final Res42StaysWhenNodesReturn rule = new Res42StaysWhenNodesReturn();

    private static Designs preferring(String score) {
        return Designs.cluster().nodes(2).resource("ip", "ocf:heartbeat:IPaddr2").location("ip", "node1", score);
    }

    /// crm_simulate 2.1.5 moves it back after node1 was in standby
    @Test
    void aPreferenceAndNoStickiness() {
        RuleVerdict.of(rule, preferring("100")).finds(on("ip").ofCase("failback").as(Severity.WARNING).stating("node1"))
                .cites("loc-ip-node1", "0").as(Severity.WARNING).everyFixRemoves();
    }

    @Test
    void tooLittleStickiness() {
        RuleVerdict.of(rule, preferring("100").resourceDefault("resource-stickiness", "50"))
                .finds(on("ip").ofCase("failback").as(Severity.INFO).stating("node1"))
                .everyFixRemoves();
    }

    @Test
    void nothingOutweighsInfinity() {
        RuleVerdict.of(rule, preferring("INFINITY"))
                .finds(on("ip").ofCase("failback").as(Severity.WARNING).stating("node1")).offersNothing();
    }

    @Test
    void enoughStickiness() {
        RuleVerdict.of(rule, preferring("100").meta("ip", "resource-stickiness", "100")).findsNothing();
        RuleVerdict.of(rule, preferring("100").resource("web").group("g", "ip", "web").resourceDefault("resource-stickiness", "50"))
                .findsNothing();
    }

    @Test
    void whatACommandHasLeftIsToldByAnotherRule() {
        RuleVerdict
                .of(rule,
                        preferring("INFINITY").change(LocationConstraint.class, "loc-ip-node1",
                                each -> Components.with(each, "name", "cli-prefer-ip")))
                .findsNothing();
    }

    @Test
    void aConnectionInAGroupIsNoNodeToFailBackTo() {
        Designs designs = Designs.cluster().nodes(2).remote("r1").resource("ip").resource("app").location("app", "r1", "100");

        RuleVerdict.of(rule, designs.group("g", "ip", "r1")).findsNothing();
    }

    @Test
    void nowhereElseToGoOrNoPreference() {
        RuleVerdict.of(rule, preferring("100").location("ip", "node2", "-INFINITY")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("ip")).findsNothing();
        RuleVerdict.of(rule, preferring("100").location("ip", "node2", "100")).findsNothing();
    }

    @Test
    void itsPrimaryDecidesWhereItRuns() {
        RuleVerdict.of(rule, preferring("100").resource("db").colocation("ip", "db", "INFINITY").meta("db", "resource-stickiness", "500"))
                .findsNothing();
    }

    @Test
    void aDisabledResourceDoesNotMove() {
        RuleVerdict.of(rule, preferring("100").meta("ip", "target-role", "Stopped")).findsNothing();
    }

    @Test
    void theScoresDecideInMaintenanceMode() {
        RuleVerdict.of(rule, preferring("100").property("maintenance-mode", "true"))
                .finds(on("ip").ofCase("failback").as(Severity.WARNING));
    }

    @Test
    void aLargeDesignGetsFewSimulations() {
        Designs designs = Designs.cluster().nodes(3).property("stonith-enabled", "false");
        for (int number = 1; number <= 100; number++) {
            designs.remote("r" + number).resource("app" + number).location("app" + number, "r" + number, "100");
        }
        Facts facts = designs.facts();

        CountedWork work = CountedWork.of(() -> assertThat(rule.check(facts).findFirst().orElseThrow().subjects()).hasSize(100));

        assertThat(work.predictions()).isLessThanOrEqualTo(8);
    }
}
