package org.quorate.rules.fencing.sbd;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Host;
import org.quorate.rules.RuleVerdict;

class Fen45HardwareWatchdogTest {

    private final Fen45HardwareWatchdog rule = new Fen45HardwareWatchdog();

    @Test
    void softdog() {
        RuleVerdict.of(rule, Designs.cluster().hosts(2).sbd()
                .change(Host.class, "host1", host -> host.withWatchdog(Optional.of("softdog"))))
                .finds(on("host1").at("watchdog")).about("host1");
    }

    @Test
    void cloudsHaveNoOther() {
        RuleVerdict.of(rule, Designs.cluster().hosts(2).sbd().resource("lb", "ocf:heartbeat:azure-lb")
                .change(Host.class, "host1", host -> host.withWatchdog(Optional.of("softdog")))).findsNothing();
    }

    @Test
    void hardware() {
        RuleVerdict.of(rule, Designs.cluster().hosts(2).sbd()
                .change(Host.class, "host1", host -> host.withWatchdog(Optional.of("/dev/watchdog")))).findsNothing();
    }

    @Test
    void withoutSbdItDoesNotMatter() {
        RuleVerdict.of(rule, Designs.cluster().hosts(1)
                .change(Host.class, "host1", host -> host.withWatchdog(Optional.of("softdog")))).findsNothing();
    }
}
