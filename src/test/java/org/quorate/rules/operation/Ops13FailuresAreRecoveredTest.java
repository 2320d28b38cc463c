package org.quorate.rules.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.rules.Checker;
import org.quorate.rules.RuleVerdict;
import org.quorate.rules.catalogue.RuleCatalogue;

class Ops13FailuresAreRecoveredTest {

    private final Ops13FailuresAreRecovered rule = new Ops13FailuresAreRecovered();

    @Test
    void aMonitorThatLeadsToNothing() {
        RuleVerdict.of(rule, service().operation("r", "monitor", "10s", "on-fail", "block"))
                .finds(on("r").ofCase("failed-monitor").at("on-fail").as(Severity.WARNING).stating("on-fail=block")).everyFixRemoves();
        RuleVerdict.of(rule, service().operation("r", "monitor", "10s", "on-fail", "restart")).findsNothing();
    }

    @Test
    void aFailedStopThatBlocks() {
        Designs design = service().operation("r", "stop", "0s", "on-fail", "block");
        RuleVerdict.of(rule, design).as(Severity.INFO).everyFixRemoves();
        RuleVerdict.of(rule, design.property("stonith-enabled", "false")).findsNothing();
    }

    @Test
    void aFailureThatIsNeverForgotten() {
        Designs design = service().resourceDefault("migration-threshold", "1");
        RuleVerdict.of(rule, design)
                .finds(on("r").ofCase("threshold").at("migration-threshold").as(Severity.INFO).stating("1"));
        RuleVerdict.of(rule, design.meta("r", "failure-timeout", "10min")).findsNothing();
    }

    private static Designs service() {
        return Designs.cluster().nodes(2).resource("r");
    }

    @Test
    void eachCaseHasItsOwnReason() {
        Finding finding = new Checker(RuleCatalogue.standard()).check(service().operation("r", "monitor", "10s", "on-fail", "stop")
                .design())
                .findings().stream().filter(each -> each.rule().equals("OPS-13")).findFirst().orElseThrow();
        assertThat(rule.page().why()).contains("migration-threshold");
        assertThat(rule.page().why(finding)).contains("on-fail").doesNotContain("migration-threshold");
    }

    @Test
    void theConnectionToAGuestNodeReportsAnIgnoredFailureOfItsVm() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm", "g").operation("vm", "monitor", "10s", "on-fail", "ignore"))
                .findsNothing();
    }
}
