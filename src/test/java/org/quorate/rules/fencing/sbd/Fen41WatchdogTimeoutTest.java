package org.quorate.rules.fencing.sbd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.Stated;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;
import org.quorate.simulate.whatif.WhatIf;

class Fen41WatchdogTimeoutTest {

    private final Fen41WatchdogTimeout rule = new Fen41WatchdogTimeout();

    @Test
    void theDefaultOfTheWatchdog() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd().property("stonith-watchdog-timeout", "5s"))
                .finds(on().ofCase("too-short").at("stonith-watchdog-timeout").stating("5s")).everyFixRemoves();
    }

    @Test
    void aLongerWatchdog() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd().sbdOption("SBD_WATCHDOG_TIMEOUT", "35")
                .property("stonith-watchdog-timeout", "10"))
                .finds(on().ofCase("too-short").at("stonith-watchdog-timeout").stating("10s", "35s")).everyFixRemoves();
    }

    @Test
    void besideDisks() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd("/dev/sdb").property("stonith-watchdog-timeout", "30s"))
                .finds(on().ofCase("disks").at("stonith-watchdog-timeout").as(Severity.WARNING)).everyFixRemoves();
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd("/dev/sdb").property("stonith-watchdog-timeout", "0")).findsNothing();
    }

    @Test
    void withoutSbd() {
        Designs found = Designs.cluster().nodes(3).property("have-watchdog", "false");

        RuleVerdict.of(rule, found.property("stonith-watchdog-timeout", "10s"))
                .finds(on().ofCase("no-sbd").at("stonith-watchdog-timeout").stating("10s")).everyFixRemoves();
        RuleVerdict.of(rule, found.property("stonith-watchdog-timeout", "0")).findsNothing();
        RuleVerdict.of(rule, found.property("stonith-watchdog-timeout", "-1")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(3).property("stonith-watchdog-timeout", "10s")).findsNothing();
    }

    @Test
    void twice() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd().property("stonith-watchdog-timeout", "9s"))
                .finds(on().ofCase("short").at("stonith-watchdog-timeout").as(Severity.WARNING).stating("9s", "5s"));
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd().property("stonith-watchdog-timeout", "10s")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd().property("stonith-watchdog-timeout", "-1")).findsNothing();
    }

    @Test
    void pacemakerStartsWithAnEqualTimeAndNotWithAShorterOne() {
        Designs design = Designs.cluster().nodes(3).sbd();

        assertThat(WhatIf.of(design.property("stonith-watchdog-timeout", "5s").facts()).refusal()).isEmpty();
        assertThat(WhatIf.of(design.property("stonith-watchdog-timeout", "4s").facts()).refusal())
                .hasValueSatisfying(refusal -> Stated.assertIn(refusal, "stonith-watchdog-timeout", "SBD_WATCHDOG_TIMEOUT"));
    }
}
