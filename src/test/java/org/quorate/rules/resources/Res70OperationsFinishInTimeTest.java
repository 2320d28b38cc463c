package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;
import static org.quorate.simulate.whatif.OperationTimeoutsTest.timed;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res70OperationsFinishInTimeTest {

    private final Res70OperationsFinishInTime rule = new Res70OperationsFinishInTime();

    @Test
    void aTypicalTimeReachesTheTimeout() {
        RuleVerdict.of(rule, timed(Designs.cluster().nodes(2).resource("db"), "db", "start", 400))
                .finds(on("db").ofCase("start").at("op").stating("400s", "20s")).everyFixRemoves();
        RuleVerdict.of(rule, timed(Designs.cluster().nodes(2).resource("db"), "db", "start", 19)).findsNothing();
    }

    @Test
    void anAgentWaitsLongerThanTheTimeout() {
        Designs export = Designs.cluster().hosts(2).fenceEach().resource("ex", "ocf:heartbeat:exportfs").param("ex",
                "wait_for_leasetime_on_stop", "1");
        RuleVerdict.of(rule, export).finds(on("ex").ofCase("stop").at("op").stating("92s", "wait_for_leasetime_on_stop")).everyFixRemoves();
        RuleVerdict.of(rule, timed(export, "ex", "stop", 12)).findsNothing();
    }

    @Test
    void aGuestBootsTooSlowly() {
        RuleVerdict.of(rule, timed(Designs.cluster().nodes(2).guest("vm", "guest"), "vm", "boot", 90))
                .finds(on("vm").ofCase("boot").at("remote-connect-timeout")).everyFixRemoves();
    }

    @Test
    void anOperationThatIsNeverPerformedDoesNotCount() {
        RuleVerdict.of(rule, timed(timed(Designs.cluster().nodes(2).resource("db"), "db", "promote", 90), "db", "migrate", 90))
                .findsNothing();
    }
}
