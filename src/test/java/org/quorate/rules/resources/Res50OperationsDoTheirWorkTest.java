package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res50OperationsDoTheirWorkTest {

    private final Res50OperationsDoTheirWork rule = new Res50OperationsDoTheirWork();

    @Test
    void aStartDoesNotRecur() {
        RuleVerdict.of(rule, mount().operation("fs", "start", "10s"))
                .finds(on("fs").ofCase("recurring").at("interval").stating("10s"));
        RuleVerdict.of(rule, mount().operation("fs", "start", "0s")).findsNothing();
    }

    @Test
    void anIgnoredStop() {
        RuleVerdict.of(rule, mount().operation("fs", "stop", "0s", "on-fail", "ignore"))
                .finds(on("fs").ofCase("ignored-stop").at("on-fail").stating("on-fail=ignore"));
    }

    @Test
    void aHurriedMonitor() {
        RuleVerdict.of(rule, mount().operation("fs", "monitor", "5s", "timeout", "3s"))
                .finds(on("fs").ofCase("short-monitor").at("op").stating("monitor", "3s", "40s"));
        RuleVerdict.of(rule, mount().operation("fs", "monitor", "5s")).findsNothing();
    }

    private static Designs mount() {
        return Designs.cluster().nodes(2).resource("fs", "ocf:heartbeat:Filesystem");
    }
}
