package org.quorate.rules.remote.names;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Rem04RemoteNameIsFreeTest {

    private final Rem04RemoteNameIsFree rule = new Rem04RemoteNameIsFree();

    @Test
    void nameOfAClusterNode() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("Node2", "ocf:pacemaker:remote"))
                .finds(on("Node2")).about("Node2").everyFixRemoves();
    }

    @Test
    void nameOfAnotherResource() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").resource("A", "ocf:pacemaker:remote"))
                .finds(on("A-2").stating("A")).about("A-2");
    }

    @Test
    void aNameOfItsOwn() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").remote("r2")).findsNothing();
    }
}
