package org.quorate.rules.fencing.sbd;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.Host;
import org.quorate.rules.RuleVerdict;

class Fen46SbdOnRemotesTest {

    private final Fen46SbdOnRemotes rule = new Fen46SbdOnRemotes();

    @Test
    void noWatchdogThere() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").sbd("/dev/sdb").fence("s", "fence_sbd", "node1", "node2", "r1"))
                .finds(on("r1").ofCase("no-watchdog"));
    }

    @Test
    void aWatchdogThere() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").sbd("/dev/sdb").fence("s", "fence_sbd", "node1", "node2", "r1")
                .change(Host.class, "r1-host", host -> host.withWatchdog(Optional.of("/dev/watchdog"))))
                .finds(on("r1").ofCase("manual-setup"));
    }

    @Test
    void aWatchdogLevelIsAWarningOnlyWithoutAWatchdog() {
        Designs design = Designs.cluster().nodes(3).remote("r1").sbd().property("stonith-watchdog-timeout", "10")
                .fence("bmc", "fence_ipmilan", "r1").level("r1", 1, "bmc").level("r1", 2, "watchdog");

        RuleVerdict.of(rule, design).finds(on("r1").ofCase("no-watchdog").as(Severity.WARNING));
        RuleVerdict.of(rule, design.change(Host.class, "r1-host", host -> host.withWatchdog(Optional.of("/dev/watchdog")))).findsNothing();
    }

    @Test
    void aFallbackOnAnUnknownWatchdogIsAWarning() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).remote("r1").fenceEach().sbd().property("stonith-watchdog-timeout", "10"))
                .finds(on("r1").ofCase("no-watchdog").as(Severity.WARNING));
    }

    @Test
    void powerFencing() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").fenceEach()).findsNothing();
    }
}
