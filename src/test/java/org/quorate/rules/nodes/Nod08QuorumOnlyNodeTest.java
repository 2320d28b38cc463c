package org.quorate.rules.nodes;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Components;
import org.quorate.model.Host;
import org.quorate.rules.RuleVerdict;

class Nod08QuorumOnlyNodeTest {

    private final Nod08QuorumOnlyNode rule = new Nod08QuorumOnlyNode();

    @Test
    void aServiceMayStartOnASmallNode() {
        RuleVerdict.of(rule, memory(262_144, 262_144, 4096).resource("db"))
                .finds(on("node3").ofCase("small").stating("db"));
    }

    @Test
    void itIsKeptAway() {
        RuleVerdict.of(rule, memory(262_144, 262_144, 4096).resource("db").location("db", "node3", "-INFINITY")).findsNothing();
    }

    @Test
    void fenceDevicesAndClonesBelongThere() {
        RuleVerdict.of(rule, memory(262_144, 262_144, 4096).fenceEach().resource("ping").clone("pings", "ping")).findsNothing();
    }

    @Test
    void heededCapacityKeepsItAway() {
        RuleVerdict.of(rule, memory(262_144, 262_144, 4096).resource("db").property("placement-strategy", "balanced")).findsNothing();
    }

    @Test
    void nodesOfOneSizeServe() {
        RuleVerdict.of(rule, memory(262_144, 262_144, 131_072).resource("db")).findsNothing();
    }

    @Test
    void oneServiceWasForgotten() {
        RuleVerdict.of(rule, keptAway().resource("late")).finds(on("node3").ofCase("not-banned").stating("late"));
    }

    @Test
    void itIsWantedThere() {
        RuleVerdict.of(rule, keptAway().resource("arbiter").location("arbiter", "node3", "100")).findsNothing();
    }

    @Test
    void nodesWithServicesOfTheirOwn() {
        Designs designs = Designs.cluster().nodes(3);
        for (int i = 1; i <= 3; i++) {
            for (int other = 1; other <= 3; other++) {
                designs.resource("own" + i + other).location("own" + i + other, "node" + (i % 3 + 1), "-INFINITY")
                        .location("own" + i + other, "node" + ((i + 1) % 3 + 1), "-INFINITY");
            }
        }
        RuleVerdict.of(rule, designs).findsNothing();
    }

    private static Designs keptAway() {
        Designs designs = Designs.cluster().nodes(3);
        for (String name : new String[] {"a", "b", "c"}) {
            designs.resource(name).location(name, "node3", "-INFINITY");
        }
        return designs;
    }

    private static Designs memory(int... sizes) {
        Designs designs = Designs.cluster().hosts(sizes.length);
        for (int i = 0; i < sizes.length; i++) {
            int size = sizes[i];
            designs.change(Host.class, "host" + (i + 1), host -> Components.with(host, "memory", Optional.of(size)));
        }
        return designs;
    }
}
