package org.quorate.rules.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.Components;
import org.quorate.model.Host;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.MissingData;
import org.quorate.rules.RuleVerdict;

class Cap01RoomAfterLossTest {

    private final Cap01RoomAfterLoss rule = new Cap01RoomAfterLoss();

    private static Designs hosts(int vms, int size) {
        Designs designs = Designs.cluster().nodes(3).capacity("node1", "memory", "64").capacity("node2", "memory", "64").capacity("node3",
                "memory", "64");
        for (int i = 1; i <= vms; i++) {
            designs.opaque("vm" + i).demand("vm" + i, "memory", Integer.toString(size));
        }
        return designs;
    }

    @Test
    void theSumIsNotEnough() {
        RuleVerdict.of(rule, hosts(3, 40)).finds(on("node1", "vm3")).about("node1", "vm3");
    }

    @Test
    void aMachineWithPriorityIsAnError() {
        RuleVerdict.of(rule, hosts(3, 40).meta("vm1", "priority", "10").meta("vm2", "priority", "10").meta("vm3", "priority", "10"))
                .as(Severity.ERROR);
    }

    @Test
    void eightFitOnTwo() {
        RuleVerdict.of(rule, hosts(8, 16)).findsNothing();
    }

    @Test
    void aConfinedMachineGetsItsRoomFirst() {
        RuleVerdict.of(rule, hosts(5, 16).confine("vm5", "node1")).findsNothing();
    }

    @Test
    void memoryOfMachinesWillDo() {
        Designs designs = Designs.cluster().hosts(2).opaque("vm1").opaque("vm2");
        List.of("host1", "host2").forEach(host -> designs.change(Host.class, host, each -> Components.with(each, "memory", Optional.of(65536))));
        List.of("vm1", "vm2").forEach(vm -> designs.change(VirtualMachine.class, vm, each -> Components.with(each, "memory", Optional.of(40000))));
        RuleVerdict.of(rule, designs).finds(on("node1", "vm2"));
    }

    @Test
    void nothingIsKnown() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).opaque("vm1"))
                .lacks(MissingData.CAPACITY);
    }

    @Test
    void servicesTakeRoomToo() {
        Designs designs = Designs.cluster().nodes(2).capacity("node1", "memory", "10").capacity("node2", "memory", "10");
        RuleVerdict.of(rule, designs.resource("A").demand("A", "memory", "6").resource("B").demand("B", "memory", "6"))
                .finds(on("node1", "B"));
    }

    @Test
    void aMachineWithoutASizeMayNotFit() {
        Designs sized = Designs.cluster().nodes(2).capacity("node1", "memory", "8").capacity("node2", "memory", "8").guest("a", "guest-a")
                .demand("a", "memory", "3");
        assertThat(rule.missing(sized.facts())).isEmpty();
        assertThat(rule.missing(sized.guest("b", "guest-b").facts())).isPresent();
    }
}
