package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Res64SharedFollowsNoUserTest {

    private final Res64SharedFollowsNoUser rule = new Res64SharedFollowsNoUser();

    private static Designs shared() {
        return Designs.cluster().nodes(2).resource("fs", "ocf:heartbeat:Filesystem").resource("web", "ocf:heartbeat:apache")
                .resource("mail", "ocf:heartbeat:postfix").order("fs", "web");
    }

    @Test
    void oneUserTakesTheOthersAlong() {
        RuleVerdict.of(rule, shared().order("fs", "mail").colocation("fs", "web", "INFINITY"))
                .finds(on("col-fs-web").stating("web", "fs", "mail"));
    }

    @Test
    void theRightWayRound() {
        RuleVerdict.of(rule, shared().order("fs", "mail").colocation("web", "fs", "INFINITY")).findsNothing();
    }

    @Test
    void withoutOtherUsersItIsAnInfo() {
        RuleVerdict.of(rule, shared().colocation("fs", "web", "INFINITY")).about("col-fs-web").as(Severity.INFO);
        RuleVerdict.of(rule, shared().order("fs", "mail").order("web", "mail").colocation("fs", "web", "INFINITY")).as(Severity.INFO);
    }
}
