package org.quorate.rules.fencing.coverage;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.rules.RuleVerdict;

class Fen51NotByOneSourceTest {

    private final Fen51NotByOneSource rule = new Fen51NotByOneSource();

    private static Designs onTwoFeeds() {
        return Designs.cluster().hosts(2).feed("A").feed("B").pdu("pdu-a", "A").pdu("pdu-b", "B").supplies("host1", "pdu-a", "pdu-b")
                .supplies("host2", "pdu-a", "pdu-b").fenceEach();
    }

    private static Designs controllerOn(String source) {
        return onTwoFeeds().change(Host.class, "host1", host -> host.withController(Optional.of(
                new ManagementController(Optional.of("10.8.0.1"), Optional.empty(), Optional.of(Designs.id(source))))));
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
    void onePduOfWhichOnlyTheCibTells() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("pdu", "fence_apc_snmp", "node1", "node2"))
                .finds(on("pdu", "node1", "node2").ofCase("other"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().fence("pdu", "fence_apc_snmp", "node1", "node2")).findsNothing();
    }
}
