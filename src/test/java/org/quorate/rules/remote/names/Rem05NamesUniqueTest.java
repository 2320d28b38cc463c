package org.quorate.rules.remote.names;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Rem05NamesUniqueTest {

    private final Rem05NamesUnique rule = new Rem05NamesUnique();

    @Test
    void twoGuests() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").guest("vm2", "G1"))
                .finds(on("vm1", "vm2").at("remote-node").stating("2", "g1")).about("vm1", "vm2").everyFixRemoves();
    }

    @Test
    void aGuestAndARemoteNode() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").guest("vm1", "r1"))
                .finds(on("r1", "vm1").at("remote-node").stating("2"))
                .everyFixRemoves();
    }

    @Test
    void aServiceOnARemoteNodeBecomesNoGuestNode() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").guest("vm1", "g1").guest("backup", "g1").confine("backup", "r1"))
                .finds(on("vm1", "backup").at("remote-node").stating("2", "g1")).offersNothing();
    }

    @Test
    void different() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").guest("vm1", "g1").guest("vm2", "g2")).findsNothing();
    }
}
