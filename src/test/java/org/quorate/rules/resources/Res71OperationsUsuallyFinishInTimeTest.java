package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;
import static org.quorate.simulate.whatif.OperationTimeoutsTest.timed;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res71OperationsUsuallyFinishInTimeTest {

    private final Res71OperationsUsuallyFinishInTime rule = new Res71OperationsUsuallyFinishInTime();

    private static Designs guest() {
        return Designs.cluster().nodes(2).guest("vm", "guest").meta("vm", "remote-connect-timeout", "20s");
    }

    @Test
    void theEstimateReachesTheTimeout() {
        RuleVerdict.of(rule, guest()).finds(on("vm").ofCase("boot").at("remote-connect-timeout").stating("about 35s", "20s"))
                .everyFixRemoves();
    }

    @Test
    void aTypicalTimeReplacesTheEstimate() {
        RuleVerdict.of(rule, timed(guest(), "vm", "boot", 8)).findsNothing();
        RuleVerdict.of(rule, timed(guest(), "vm", "boot", 80)).findsNothing();
    }
}
