package org.quorate.rules.fencing.coverage;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.AgentName;
import org.quorate.model.Primitive;
import org.quorate.rules.RuleVerdict;

class Fen04RemoteNodesCoveredTest {

    private final Fen04RemoteNodesCovered rule = new Fen04RemoteNodesCovered();

    @Test
    void aRemoteNodeIsForgotten() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).fenceEach().remote("r1")).finds(on("r1"))
                .about("r1");
    }

    @Test
    void aWatchdogIsTakenToCoverIt() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd().property("stonith-watchdog-timeout", "10").remote("r1")).findsNothing();
    }

    @Test
    void aManagementServerTakesAnotherName() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).remote("r1").fence("vc", "fence_vmware_rest", "node1"))
                .finds(on("r1")).everyFixRemoves();
    }

    @Test
    void everyRemoteNodeHasOne() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).remote("r1").fenceEach()).findsNothing();
    }

    @Test
    void aHostOfTheSameName() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().host("far")
                        .with(Primitive.of(Designs.id("connection"), "far", AgentName.ocf("pacemaker", "remote")))
                        .operation("far", "monitor", "60s"))
                .cites("machine", "far");
    }
}
