package org.quorate.rules.operation;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.LocationConstraint;
import org.quorate.rules.RuleVerdict;

class Ops09NumbersOfPacemakerTest {

    private final Ops09NumbersOfPacemaker rule = new Ops09NumbersOfPacemaker();

    @Test
    void theDefaultCountsForWhatIsNoTime() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("db").operation("db", "start", "0s", "timeout", "120,5s"))
                .finds(on("db").at("timeout").stating("120,5s")).cites("20s");
    }

    @Test
    void aFractionIsCutOff() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).property("stonith-timeout", "1.5min"))
                .finds(on().at("stonith-timeout").as(Severity.WARNING).stating("1.5min")).cites("60s");
    }

    @Test
    void thousandsAreCutOff() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("db").meta("db", "migration-threshold", "1 000"))
                .finds(on("db").at("migration-threshold").as(Severity.WARNING).stating("1 000", "1"));
    }

    @Test
    void whatPacemakerReads() {
        RuleVerdict.of(rule,
                Designs.cluster().nodes(2).property("stonith-watchdog-timeout", "-1").property("cluster-recheck-interval", "PT15M")
                        .property("load-threshold", "80%").resource("db").meta("db", "migration-threshold", "INFINITY")
                        .operation("db", "start", "0s", "timeout", "2mins")).findsNothing();
    }

    @Test
    void wordsThatThereAreNot() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).property("no-quorum-policy", "halt"))
                .finds(on().at("no-quorum-policy").stating("halt"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web").location("web", "node1", "5")
                .change(LocationConstraint.class, "loc-web-node1", each -> each.withDiscovery(Optional.of("exclusiv"))))
                .finds(on("loc-web-node1").at("discovery").stating("exclusiv"));
    }
}
