package org.quorate.rules.fencing.coverage;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen05GuestsAreNoTargetsTest {

    private final Fen05GuestsAreNoTargets rule = new Fen05GuestsAreNoTargets();

    @Test
    void aDeviceNamesAGuest() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).guest("vm1", "g1").fence("f1", "fence_ipmilan", "node1", "g1"))
                .finds(on("f1", "vm1").stating("g1")).everyFixRemoves();
    }

    @Test
    void aMapNamesAGuest() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).guest("vm1", "g1").fence("f1", "fence_apc_snmp")
                .param("f1", "pcmk_host_map", "node1:1;g1:2"))
                .finds(on("f1", "vm1").stating("g1")).everyFixRemoves();
    }

    @Test
    void aLevelIsForAGuest() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).guest("vm1", "g1").fence("f1", "fence_ipmilan", "node1").level("g1", 1, "f1"))
                .finds(on("fl-g1-1", "vm1").stating("g1")).everyFixRemoves();
    }

    @Test
    void theNameIsAlsoThatOfAClusterNode() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "node1").fenceEach().level("node1", 1, "fence-node1")).findsNothing();
    }

    @Test
    void onlyRealTargets() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").fenceEach()).findsNothing();
    }
}
