package org.quorate.rules.operation;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Ops04StartFailuresTest {

    private final Ops04StartFailures rule = new Ops04StartFailures();

    @Test
    void aThresholdAlone() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").meta("A", "migration-threshold", "3"))
                .finds(on("A").ofCase("fatal").at("migration-threshold")).about("A").everyFixRemoves();
    }

    @Test
    void nothingIsHopedFor() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").meta("A", "migration-threshold", "1")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resourceDefault("migration-threshold", "5000")).findsNothing();
    }

    @Test
    void retried() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").meta("A", "migration-threshold",
                "3").property("start-failure-is-fatal", "false")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A")).findsNothing();
    }

    @Test
    void retriedForEver() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").resource("B").meta("B", "migration-threshold", "3")
                .property("start-failure-is-fatal", "false"))
                .finds(on("A").ofCase("endless").as(Severity.WARNING)).about("A").everyFixRemoves();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").meta("A", "migration-threshold", "INFINITY")
                .property("start-failure-is-fatal", "false")).finds(on("A").ofCase("endless").as(Severity.WARNING)).offersNothing();
    }

    @Test
    void onFailComesBeforeTheThreshold() {
        RuleVerdict.of(rule, hopeful("fence")).findsNothing();
        RuleVerdict.of(rule, hopeful("restart")).finds(on("A").ofCase("fatal").at("migration-threshold"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").property("start-failure-is-fatal", "false")
                .operation("A", "start", "0s", "on-fail", "block")).findsNothing();
    }

    private static Designs hopeful(String onFail) {
        return Designs.cluster().nodes(2).resource("A").meta("A", "migration-threshold", "3").operation("A", "start", "0s", "on-fail", onFail);
    }
}
