package org.quorate.rules.capacity;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Cap08PlacedFirstTest {

    private final Cap08PlacedFirst rule = new Cap08PlacedFirst();

    @Test
    void smallOnesTakeTheRoom() {
        RuleVerdict.of(rule, services(3, 3, 8)).finds(on("c")).about("c").everyFixRemoves();
    }

    @Test
    void noOrderWouldHelp() {
        RuleVerdict.of(rule, services(5, 5, 5)).findsNothing();
    }

    @Test
    void allFit() {
        RuleVerdict.of(rule, services(3, 3, 3)).findsNothing();
    }

    @Test
    void somebodyHasSetPriorities() {
        RuleVerdict.of(rule, services(3, 3, 8).meta("a", "priority", "10")).findsNothing();
    }

    private static Designs services(int... demands) {
        Designs designs = Designs.cluster().nodes(2).fence("f", "fence_xvm", "node1", "node2").property("placement-strategy", "balanced")
                .capacity("node1", "memory", "8").capacity("node2", "memory", "8");
        for (int i = 0; i < demands.length; i++) {
            String name = String.valueOf((char) ('a' + i));
            designs.resource(name).demand(name, "memory", String.valueOf(demands[i]));
        }
        return designs;
    }
}
