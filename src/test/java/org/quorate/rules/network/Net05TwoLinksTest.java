package org.quorate.rules.network;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.Components;
import org.quorate.model.Network;
import org.quorate.rules.MissingData;
import org.quorate.rules.RuleVerdict;

class Net05TwoLinksTest {

    private final Net05TwoLinks rule = new Net05TwoLinks();

    @Test
    void oneLink() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).links(1).network("ring", Network.Purpose.CLUSTER).link(0, "ring"))
                .finds(on("ring"));
    }

    @Test
    void corosyncDoesNotKnowOfBonds() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).links(1).fenceEach())
                .finds(on().as(Severity.INFO));
    }

    @Test
    void theCloudMakesItRedundant() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).links(1).fence("f", "fence_aws", "node1", "node2")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).links(1).resource("lb", "ocf:heartbeat:azure-lb")).findsNothing();
    }

    @Test
    void twoLinksOrABond() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).links(2)).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).links(1).network("ring", Network.Purpose.CLUSTER).link(0, "ring")
                .change(Network.class, "ring", network -> Components.with(network, "bonded", true))).findsNothing();
    }

    @Test
    void nothingIsSaid() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2)).lacks(MissingData.ADDRESSES);
    }
}
