package org.quorate.rules.fencing.coverage;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Primitive;
import org.quorate.rules.RuleVerdict;

class Fen51NotByOneSourceTest {

    private final Fen51NotByOneSource rule = new Fen51NotByOneSource();

    private static Designs onTwoFeeds() {
        return Designs.cluster().hosts(2).feed("A").feed("B").pdu("pdu-a", "A").pdu("pdu-b", "B").supplies("host1", "pdu-a", "pdu-b")
                .supplies("host2", "pdu-a", "pdu-b").fenceEach();
    }

    private static Designs controllerOn(String source) {
        return onTwoFeeds().change(Host.class, "host1", host -> host.withController(Optional.of(
                new ManagementController(Optional.of("10.8.0.1"), Optional.empty(), Optional.of(Designs.id(source)), Optional.empty()))));
    }

    @Test
    void theControllerHasOneSourceOfItsOwn() {
        RuleVerdict.of(rule, controllerOn("pdu-a")).finds(on("pdu-a", "node1").ofCase("bmc"));
        RuleVerdict.of(rule, controllerOn("B")).finds(on("B", "node1").ofCase("bmc"));
    }

    @Test
    void theControllerDrawsFromBoth() {
        RuleVerdict.of(rule, onTwoFeeds()).findsNothing();
    }

    @Test
    void aSecondDeviceForTheSamePduIsNoSecondSource() {
        RuleVerdict.of(rule, withTwoPduDevices("10.8.0.9")).finds(on("pdu", "node1", "node2").ofCase("other"));
        RuleVerdict.of(rule, withTwoPduDevices("10.8.0.9").level("node1", 1, "pdu").level("node1", 2, "again"))
                .finds(on("pdu", "node1", "node2").ofCase("other"));
        RuleVerdict.of(rule, withTwoPduDevices("10.8.0.10")).findsNothing();
    }

    @Test
    void aSecondDeviceAtTheSameAddressNeedsTheSamePower() {
        Primitive.Wiring wiring = new Primitive.Wiring(Optional.empty(), Optional.of(Designs.id("pdu-a")), Optional.empty());
        Designs design = onTwoFeeds().change(Primitive.class, "fence-node1", device -> device.withWiring(Optional.of(wiring)))
                .param("fence-node1", "ip", "10.8.0.1").fence("again", "fence_ipmilan", "node1").param("again", "ip", "10.8.0.1");

        RuleVerdict.of(rule, design).finds(on("pdu-a", "node1").ofCase("bmc"));
    }

    private static Designs withTwoPduDevices(String secondAddress) {
        return Designs.cluster().nodes(2).fence("pdu", "fence_apc_snmp", "node1", "node2").param("pdu", "ip", "10.8.0.9")
                .fence("again", "fence_apc_snmp", "node1", "node2").param("again", "ip", secondAddress);
    }

    @Test
    void onePduOfWhichOnlyTheCibTells() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("pdu", "fence_apc_snmp", "node1", "node2"))
                .finds(on("pdu", "node1", "node2").ofCase("other"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().fence("pdu", "fence_apc_snmp", "node1", "node2")).findsNothing();
    }
}
