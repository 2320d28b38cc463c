package org.quorate.rules.network;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Net02SameLinksEverywhereTest {

    private final Net02SameLinksEverywhere rule = new Net02SameLinksEverywhere();

    @Test
    void oneAddressIsMissing() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).links(2).addresses("node2", "10.0.0.2"))
                .finds(on("node2", "node1").stating("1", "2")).about("node2", "node1");
    }

    @Test
    void asManyOnEachOrNone() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).links(2)).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(3)).findsNothing();
    }

    @Test
    void aLinkThatOneNodeLacks() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).addresses("node1", "10.0.0.1", "10.1.0.1").addresses("node2", "10.0.0.2", ""))
                .finds(on("node2", "node1").stating("1", "2"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).addresses("node1", "10.0.0.1", "").addresses("node2", "10.0.0.2", "")).findsNothing();
    }
}
