package org.quorate.rules.fencing.devices;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen36FabricNotForRemotesTest {

    private final Fen36FabricNotForRemotes rule = new Fen36FabricNotForRemotes();

    @Test
    void aRemoteNodeIsNamed() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").fence("s", "fence_scsi", "node1", "r1")
                .fence("f", "fence_ipmilan", "r1")).finds(on("s", "r1")).about("s", "r1").everyFixRemoves();
    }

    @Test
    void theRemovalIsNoFixWithoutAnotherDevice() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").fence("s", "fence_scsi", "node1", "r1")).offersNothing();
    }

    @Test
    void clusterNodesOnly() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").fence("s", "fence_scsi", "node1", "node2")
                .fence("f", "fence_ipmilan", "r1")).findsNothing();
    }
}
