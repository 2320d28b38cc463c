package org.quorate.rules.fencing.devices;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Network;
import org.quorate.rules.RuleVerdict;

class Fen10OneControllerOneNodeTest {

    private final Fen10OneControllerOneNode rule = new Fen10OneControllerOneNode();

    @Test
    void oneAddressForTwo() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().param("fence-node2", "ip", "10.8.0.1"))
                .finds(on("fence-node1", "fence-node2").stating("10.8.0.1"))
                .about("fence-node1", "fence-node2");
    }

    @Test
    void theDrawnAddressIsOffered() {
        RuleVerdict.of(rule, Designs.cluster().hosts(2).network("m", Network.Purpose.MANAGEMENT).switches("s", "m").controller("host2",
                "10.8.0.2", "m", "s")
                .fenceEach().param("fence-node2", "ip", "10.8.0.1"))
                .finds(on("fence-node1", "fence-node2", "host2", "host1").stating("10.8.0.1")).everyFixRemoves();
    }

    @Test
    void anotherPortIsAnotherController() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().param("fence-node2", "ip", "10.8.0.1")
                .param("fence-node2", "ipport", "6231")).findsNothing();
    }

    @Test
    void twoNodesResetEachOtherWithOneDevice() throws UnusableFileException {
        String text = """
                quorate: 7
                cluster:
                  name: pair
                  nodes: [{node: n1..n2}]
                  resources: [{primitive: cable, agent: "stonith:fence_rcd_serial", parameters: {pcmk_host_list: "n1,n2"}}]
                """;
        RuleVerdict.of(rule, DesignText.parse("pair.yaml", text).design()).findsNothing();
    }

    @Test
    void aResetCableMustBeUsedOnlyByItsOwnNode() {
        Designs designs = Designs.cluster().nodes(3).fence("cable", "fence_rcd_serial", "node1");
        RuleVerdict.of(rule, designs).finds(on("cable").ofCase("cable").stating("node2 and node3"));
        RuleVerdict.of(rule, designs.location("cable", "node3", "-INFINITY")).findsNothing();
    }

    @Test
    void anAddressForEach() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).fenceEach()).findsNothing();
    }
}
