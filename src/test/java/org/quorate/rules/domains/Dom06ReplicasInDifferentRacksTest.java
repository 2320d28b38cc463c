package org.quorate.rules.domains;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.rules.MissingData;
import org.quorate.rules.RuleVerdict;
import org.quorate.simulate.Placement;

class Dom06ReplicasInDifferentRacksTest {

    private final Dom06ReplicasInDifferentRacks rule = new Dom06ReplicasInDifferentRacks();

    private static Designs replicas() {
        return Designs.cluster().hosts(3).guest("vm1", "g1").guest("vm2", "g2").resource("A").resource("B").confine("A", "g1")
                .confine("B", "g2")
                .colocation("A", "B", "-INFINITY").colocation("vm2", "vm1", "-INFINITY");
    }

    private static Designs inRacks(String... racks) {
        Designs designs = replicas().rack("a").rack("b").rack("c");
        for (int i = 0; i < racks.length; i++) {
            designs.place("host" + (i + 1), racks[i]);
        }
        return designs;
    }

    @Test
    void twoHostsInOneRack() {
        RuleVerdict.of(rule, inRacks("a", "a", "b")).finds(on("vm1", "vm2", "a").stating("A", "B")).about("vm1", "vm2",
                "a");
    }

    @Test
    void theFixKeepsThemApartByTheRack() {
        Design design = inRacks("a", "a", "b").fenceEach().location("vm1", "node1", "100").location("vm2", "node2", "100").design();
        Design fixed = RuleVerdict.of(rule, design).everyFixRemoves().first().fixes().getFirst().edit().apply(design);
        Placement placement = Placement.estimate(Facts.of(fixed.topology()));
        assertThat(List.of(placement.node("vm1"), placement.node("vm2"))).containsOnlyOnce(Optional.of("node3"))
                .doesNotContain(Optional.empty());
        RuleVerdict.of(rule, inRacks("a", "a", "b").attribute("node1", "rack", "other")).offersNothing();
    }

    @Test
    void preferencesSpreadThem() {
        Designs preferring = inRacks("a", "a", "b").location("vm1", "node1", "100");
        RuleVerdict.of(rule, preferring.location("vm2", "node3", "100")).findsNothing();
        RuleVerdict.of(rule, inRacks("a", "a", "b").location("vm1", "node1", "100").location("vm2", "node2", "100")).about("vm1", "vm2",
                "a");
    }

    @Test
    void oneHostInEachRack() {
        RuleVerdict.of(rule, inRacks("a", "b", "c")).findsNothing();
    }

    @Test
    void apartByTheRackOfTheNode() {
        Designs byRack = inRacks("a", "a", "b").change(ColocationConstraint.class, "col-vm2-vm1",
                colocation -> Components.with(colocation, "nodeAttribute", Optional.of("rack")));
        RuleVerdict.of(rule, byRack).findsNothing();
        RuleVerdict.of(new Dom05ReplicasOnDifferentHosts(), byRack).findsNothing();
    }

    @Test
    void nobodySaysWhereTheHostsAre() {
        RuleVerdict.of(rule, replicas()).lacks(MissingData.FAILURE_DOMAINS);
    }
}
