package org.quorate.rules.remote.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.analysis.paths.CabledDesigns.design;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.fencing.ReconnectDefaults;
import org.quorate.rules.Problem;
import org.quorate.rules.RuleVerdict;

class Rem33ReconnectAfterRecoveryTest {
    private static final String PREFERENCE = "node: r1, score: 100";

    /// The BMC fails after about 20 s, and the watchdog takes another 50 s.
    private static RuleVerdict verdict(String interval, String location) {
        return RuleVerdict.of("REM-33", design("remote-sbd", "timeout: 10s", "timeout: 50s", "server: 10.0.0.21",
                "server: 10.0.0.21, reconnect_interval: " + interval, PREFERENCE, location));
    }

    @Test
    void theIntervalEndsBeforeTheLastDeviceHasFenced() {
        verdict("60s", PREFERENCE).finds(on("resource.r1").at("reconnect_interval")).everyFixRemoves();
    }

    @Test
    void aLongIntervalIsFine() {
        verdict("300s", PREFERENCE).findsNothing();
    }

    @Test
    void noIntervalIsTheShortest() {
        verdict("0", PREFERENCE).finds(on("resource.r1").ofCase("none").at("reconnect_interval")).everyFixRemoves();
    }

    @Test
    void aNodeWithoutFailoverMustOnlyReturn() {
        Designs designs = Designs.cluster().hosts(3).remote("r1").fenceEach().resource("app").confine("app", "r1");
        RuleVerdict.of("REM-33", designs.design()).finds(on("r1").ofCase("none").at("reconnect_interval"));
        RuleVerdict.of("REM-33", designs.meta("r1", "failure-timeout", "600s").design()).findsNothing();
    }

    @Test
    void theAdvisedIntervalLeavesAPauseInALargeCluster() {
        Designs designs = Designs.cluster().hosts(9).remote("r1").fenceEach().resource("app").confine("app", "r1");
        Facts facts = Facts.of(designs.design().topology());
        Problem problem = new Rem33ReconnectAfterRecovery().check(facts).findFirst().orElseThrow();
        assertThat(problem.fixes().getFirst().label()).isEqualTo("Set reconnect_interval=540s on r1");
        assertThat(ReconnectDefaults.interval(9)).isEqualTo("540s");
        assertThat(ReconnectDefaults.interval(3)).isEqualTo("300s");
    }

    @Test
    void nothingFailsOverFromTheNode() {
        verdict("60s", "node: r1, score: -INFINITY").findsNothing();
    }

    @Test
    void aLevelMayHaveNoDevices() {
        String levels = "fencingLevels: [{level: a, node: r1, index: 1, devices: []}, {level: b, node: r1, index: 2, devices: [bmc]}]";

        RuleVerdict.of("REM-33", design("remote-sbd", "server: 10.0.0.21", "server: 10.0.0.21, reconnect_interval: 300s",
                "constraints:", levels + "\n  constraints:")).findsNothing();
    }
}
