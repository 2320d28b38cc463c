package org.quorate.rules.fencing.devices;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen19DevicesStandAloneTest {

    private final Fen19DevicesStandAlone rule = new Fen19DevicesStandAlone();

    @Test
    void inAGroup() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().resource("A").group("G", "A", "fence-node1"))
                .finds(on("fence-node1", "G")).everyFixRemoves();
    }

    @Test
    void inAGroupOfItsOwn() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().group("G", "fence-node1")).findsNothing();
    }

    @Test
    void inAGroupOfItsOwnThatFollowsAnotherResource() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().resource("A").group("G", "fence-node1").order("A", "G"))
                .finds(on("fence-node1", "G"));
    }

    @Test
    void inAClone() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().clone("C", "fence-node1"))
                .finds(on("fence-node1", "C")).everyFixRemoves();
    }

    @Test
    void afterAnotherResource() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().resource("A").order("A", "fence-node1"))
                .finds(on("fence-node1", "ord-A-fence-node1"))
                .everyFixRemoves();
    }

    @Test
    void withAnotherResource() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().resource("A").colocation("fence-node1", "A", "INFINITY"))
                .finds(on("fence-node1", "col-fence-node1-A"))
                .everyFixRemoves();
    }

    @Test
    void alone() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().resource("A")).findsNothing();
    }
}
