package org.quorate.rules.domains;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Components;
import org.quorate.rules.RuleVerdict;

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
        RuleVerdict.of(rule, replicas()).lacks("The design does not say in which racks the hosts are.");
    }
}
