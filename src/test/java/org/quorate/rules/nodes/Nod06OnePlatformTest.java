package org.quorate.rules.nodes;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.rules.RuleVerdict;

class Nod06OnePlatformTest {

    private final Nod06OnePlatform rule = new Nod06OnePlatform();

    @Test
    void twoArchitectures() {
        RuleVerdict.of(rule, platforms("x86_64", "x86_64", "ppc64le")).finds(on("node1", "node2", "node3").stating("2")).about("node1",
                "node2", "node3");
    }

    @Test
    void oneArchitecture() {
        RuleVerdict.of(rule, platforms("x86_64", "x86_64 ", "x86_64")).findsNothing();
    }

    @Test
    void whatIsNotSaidIsNoDifference() {
        RuleVerdict.of(rule, platforms("x86_64").node("node2")).findsNothing();
    }

    private static Designs platforms(String... platforms) {
        Designs designs = Designs.cluster().nodes(platforms.length);
        for (int i = 0; i < platforms.length; i++) {
            String platform = platforms[i];
            designs.change(ClusterNode.class, "node" + (i + 1), node -> Components.with(node, "platform", Optional.of(platform)));
        }
        return designs;
    }
}
