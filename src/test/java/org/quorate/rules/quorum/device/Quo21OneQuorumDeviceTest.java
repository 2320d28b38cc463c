package org.quorate.rules.quorum.device;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Quo21OneQuorumDeviceTest {

    private final Quo21OneQuorumDevice rule = new Quo21OneQuorumDevice();

    @Test
    void two() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).qdevice("ffsplit").qdevice("lms"))
                .finds(on("qdevice-2").ofCase("second").stating("qdevice")).everyFixRemoves();
    }

    @Test
    void withoutAClusterName() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).qdevice("ffsplit").named(""))
                .finds(on("qdevice").ofCase("no-cluster-name"));
    }

    @Test
    void one() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).qdevice("ffsplit")).findsNothing();
    }
}
