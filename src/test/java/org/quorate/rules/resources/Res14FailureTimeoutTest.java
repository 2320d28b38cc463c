package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res14FailureTimeoutTest {

    private final Res14FailureTimeout rule = new Res14FailureTimeout();

    @Test
    void shorterThanAnOperation() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").operation("A", "start", "0s", "timeout", "90s").meta("A",
                "failure-timeout", "10s"))
                .finds(on("A").at("failure-timeout").stating("10s", "90s")).about("A").everyFixRemoves();
    }

    @Test
    void centralServicesOfSapReturnSoon() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("ascs", "ocf:heartbeat:SAPInstance").operation("ascs", "start", "0s", "timeout", "600")
                .meta("ascs", "failure-timeout", "60")).findsNothing();
    }

    @Test
    void longerOrNone() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").operation("A", "start", "0s", "timeout", "90s").meta("A",
                "failure-timeout", "1h")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").operation("A", "start", "0s", "timeout", "90s")).findsNothing();
    }

    @Test
    void replicasOfSqlServerReturnSoon() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("ag", "ocf:mssql:ag").operation("ag", "start", "0s", "timeout", "60s")
                .meta("ag", "failure-timeout", "30s")).findsNothing();
    }
}
