package org.quorate.rules.quorum.device;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.QuorumDevice;
import org.quorate.rules.MissingData;
import org.quorate.rules.RuleVerdict;

class Quo20PlaceOfArbiterTest {

    private final Quo20PlaceOfArbiter rule = new Quo20PlaceOfArbiter();

    @Test
    void onAClusterNode() {
        RuleVerdict.of(rule, at(Designs.cluster().hosts(2), "host1"))
                .finds(on("qdevice").at("host").stating("node1")).about("qdevice");
        RuleVerdict.of(rule, Designs.cluster().node("qnetd.example").node("b").qdevice("ffsplit"))
                .finds(on("qdevice").at("host").stating("qnetd.example"));
    }

    @Test
    void inAVirtualMachineOfTheCluster() {
        RuleVerdict.of(rule, at(Designs.cluster().hosts(2).opaque("vm1"), "vm1-machine"))
                .finds(on("qdevice").at("host").stating("vm1"));
    }

    @Test
    void inTheRackOfAVoter() {
        RuleVerdict.of(rule, at(Designs.cluster().rack("A").rack("C").hosts(2).place("host2", "A").host("arbiter").place("arbiter", "A"),
                "arbiter"))
                .finds(on("qdevice", "A").as(Severity.WARNING).stating("node2")).about("qdevice", "A");
    }

    @Test
    void inAnotherRack() {
        RuleVerdict.of(rule, at(Designs.cluster().rack("A").rack("C").hosts(2).place("host2", "A").host("arbiter").place("arbiter", "C"),
                "arbiter"))
                .findsNothing();
    }

    @Test
    void nobodySaysWhere() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).qdevice("ffsplit"))
                .lacks(MissingData.QNETD_LOCATION, "qdevice");
    }

    private static Designs at(Designs designs, String place) {
        return designs.qdevice("ffsplit").change(QuorumDevice.class, "qdevice",
                device -> device.withPlace(Optional.of(Designs.id(place))));
    }
}
