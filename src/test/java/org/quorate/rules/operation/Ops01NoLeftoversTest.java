package org.quorate.rules.operation;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Ops01NoLeftoversTest {

    private final Ops01NoLeftovers rule = new Ops01NoLeftovers();

    @Test
    void theClusterWouldDoNothing() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).property("maintenance-mode", "true").property("stop-all-resources",
                "yes").attribute("node2", "standby", "on"))
                .finds(
                        on().ofCase("maintenance").at("maintenance-mode"),
                        on().ofCase("stopped").at("stop-all-resources"),
                        on("node2").ofCase("standby").at("standby").as(Severity.WARNING)).everyFixRemoves();
    }

    @Test
    void switchedOff() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).property("maintenance-mode", "false").attribute("node2", "standby", "off")).findsNothing();
    }

    @Test
    void whatIsNotManagedIsNotStarted() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("a").meta("a", "is-managed", "false").resource("b").group("g", "b")
                .meta("g", "maintenance", "true").meta("b", "is-managed", "true"))
                .finds(
                        on("a").ofCase("unmanaged").at("is-managed").as(Severity.WARNING),
                        on("g").ofCase("unmanaged").at("maintenance").as(Severity.WARNING)).everyFixRemoves();
    }

    @Test
    void whatIsNotManagedByDefault() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("a").resourceDefault("is-managed", "false"))
                .finds(on().ofCase("unmanaged").at("is-managed")).everyFixRemoves();
    }

    @Test
    void resourcesOverrideTheDefault() {
        Designs design = Designs.cluster().nodes(2).resourceDefault("is-managed", "false").resource("a").meta("a", "is-managed", "true");
        RuleVerdict.of(rule, design).findsNothing();
        RuleVerdict.of(rule, design.resource("ledger"))
                .finds(on().ofCase("unmanaged").at("is-managed").as(Severity.WARNING).stating("ledger")).everyFixRemoves();
    }
}
