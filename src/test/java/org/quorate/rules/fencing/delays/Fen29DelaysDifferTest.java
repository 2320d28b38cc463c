package org.quorate.rules.fencing.delays;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen29DelaysDifferTest {

    private final Fen29DelaysDiffer rule = new Fen29DelaysDiffer();

    @Test
    void equal() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().param("fence-node1", "pcmk_delay_base", "5s")
                .param("fence-node2", "pcmk_delay_base", "5"))
                .finds(on("node1", "node2")).everyFixRemoves();
    }

    @Test
    void oneDeviceWithOneValue() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("vc", "fence_vmware_rest", "node1", "node2")
                .param("vc", "pcmk_delay_base", "5s"))
                .finds(on("node1", "node2")).everyFixRemoves();
    }

    @Test
    void aValueForEachNode() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("vc", "fence_vmware_rest", "node1", "node2")
                .param("vc", "pcmk_delay_base", "node1:0s;node2:5s")).findsNothing();
    }

    /// the outlets of the second level have no delay, and are not asked first
    @Test
    void theFirstLevelCounts() {
        Designs levels = Designs.cluster().nodes(2).fenceEach().fence("pdu", "fence_apc_snmp", "node1", "node2");
        for (String node : new String[] {"node1", "node2"}) {
            levels.level(node, 1, "fence-" + node).level(node, 2, "pdu");
        }
        RuleVerdict.of(rule, levels.param("fence-node1", "pcmk_delay_base", "5s")).findsNothing();
        RuleVerdict.of(rule, levels.param("fence-node2", "pcmk_delay_base", "5s")).finds(on("node1", "node2"));
    }

    @Test
    void aRandomPart() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().param("fence-node1", "pcmk_delay_base", "5s")
                .param("fence-node1", "pcmk_delay_max", "15s")
                .param("fence-node2", "pcmk_delay_base", "5s").param("fence-node2", "pcmk_delay_max", "15s")).findsNothing();
    }
}
