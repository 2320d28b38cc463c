package org.quorate.rules.domains;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.QuorumDevice;
import org.quorate.rules.MissingData;
import org.quorate.rules.RuleVerdict;

class Dom03TwoSitesNeedThirdTest {

    private final Dom03TwoSitesNeedThird rule = new Dom03TwoSitesNeedThird();

    private static Designs twoAndTwo() {
        return Designs.cluster().site("A").site("B").site("C").hosts(4).place("host1", "A").place("host2", "A").place("host3",
                "B").place("host4", "B");
    }

    @Test
    void twoAndTwoWithATieBreaker() {
        RuleVerdict.of(rule, twoAndTwo().quorum("auto_tie_breaker", "1"))
                .finds(on("A", "B").as(Severity.WARNING)).about("A", "B");
    }

    @Test
    void aDeviceAtTheThirdSite() {
        RuleVerdict.of(rule, twoAndTwo().qdevice("ffsplit", "votes", "1").change(QuorumDevice.class, "qdevice",
                device -> device.withPlace(Optional.of(Designs.id("C"))))).findsNothing();
    }

    @Test
    void aDeviceAtOneOfTheTwo() {
        RuleVerdict.of(rule, twoAndTwo().siteFailOver().qdevice("ffsplit", "votes", "1").change(QuorumDevice.class, "qdevice",
                device -> device.withPlace(Optional.of(Designs.id("B")))))
                .finds(on("A", "B"));
    }

    @Test
    void noSites() {
        RuleVerdict.of(rule, Designs.cluster().hosts(2)).lacks(MissingData.FAILURE_DOMAINS);
    }
}
