package org.quorate.rules.remote.spread;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Rem13OpaqueVmOnRemotesTest {

    private final Rem13OpaqueVmOnRemotes rule = new Rem13OpaqueVmOnRemotes();

    @Test
    void insideAGuest() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").opaque("vm2").location("vm2", "g1", "100"))
                .finds(on("vm2", "vm1").stating("g1")).about("vm2", "vm1");
    }

    @Test
    void onARemoteNode() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").opaque("vm2").location("vm2", "r1", "100")).findsNothing();
    }
}
