package org.quorate.analysis.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Components;
import org.quorate.model.LocationConstraint;

class DependentNodesTest {

    private static Designs pinned() {
        return Designs.cluster().nodes(3).resource("db").resource("vip").confine("vip", "node1");
    }

    private static List<String> missing(Designs designs, boolean promoted) {
        Facts facts = designs.facts();
        return DependentNodes
                .missing(facts, facts.resources().find("vip").orElseThrow(), facts.resources().find("db").orElseThrow(), promoted)
                .stream().map(Node::name).toList();
    }

    @Test
    void listsTheOtherNodesOfThePrimary() {
        assertThat(missing(pinned(), false)).containsExactly("node2", "node3");
        assertThat(missing(pinned().confine("vip", "node2").location("db", "node3", "-INFINITY"), false)).isEmpty();
    }

    @Test
    void omitsNodesThatTheColocationsOfThePrimaryExclude() {
        assertThat(missing(pinned().resource("fs").location("fs", "node2", "-INFINITY").colocation("db", "fs", "INFINITY"), false))
                .containsExactly("node3");
    }

    @Test
    void oneInstanceOfACloneIsEnough() {
        assertThat(missing(pinned().clone("dbs", "db"), false)).isEmpty();
        assertThat(missing(pinned().clone("dbs", "db").location("dbs", "node1", "-INFINITY"), false)).containsExactly("node2", "node3");
    }

    @Test
    void thePromotedRoleCountsWhereItIsNotBanned() {
        Designs promotable = pinned().clone("dbs", "db").meta("dbs", "promotable", "true");
        assertThat(missing(promotable, true)).containsExactly("node2", "node3");
        assertThat(missing(promotable.location("dbs", "node3", "-INFINITY").change(LocationConstraint.class, "loc-dbs-node3",
                ban -> Components.with(ban, "role", Optional.of("Promoted"))), true)).containsExactly("node2");
    }
}
