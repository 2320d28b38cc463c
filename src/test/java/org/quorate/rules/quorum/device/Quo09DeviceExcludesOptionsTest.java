package org.quorate.rules.quorum.device;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Quo09DeviceExcludesOptionsTest {

    private final Quo09DeviceExcludesOptions rule = new Quo09DeviceExcludesOptions();

    @Test
    void eachOfTheOptions() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).qdevice("ffsplit", "votes", "1")
                        .quorum("auto_tie_breaker", "1").quorum("last_man_standing", "1").quorum("allow_downscale", "1"))
                .finds(on("qdevice").at("last_man_standing"), on("qdevice").at("auto_tie_breaker"), on("qdevice").at("allow_downscale"))
                .everyFixRemoves();
    }

    @Test
    void withoutThem() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).qdevice("ffsplit", "votes", "1").quorum("auto_tie_breaker", "0")).findsNothing();
    }
}
