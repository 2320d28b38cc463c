package org.quorate.rules.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Components;
import org.quorate.model.Host;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.MissingData;
import org.quorate.rules.RuleVerdict;

class Cap11HostIsOvercommittedTest {

    private final Cap11HostIsOvercommitted rule = new Cap11HostIsOvercommitted();

    private static Designs carrying(int memory) {
        return Designs.cluster().host("big").vm("a", "big").vm("b", "big")
                .change(Host.class, "big", host -> Components.with(host, "memory", Optional.of(100)))
                .change(VirtualMachine.class, "a", vm -> Components.with(vm, "memory", Optional.of(60)))
                .change(VirtualMachine.class, "b", vm -> Components.with(vm, "memory", Optional.of(memory)));
    }

    @Test
    void theMachinesNeedMoreThanTheHostHas() {
        assertThat(rule.check(carrying(41).facts())).hasSize(1);
    }

    @Test
    void theyFillItExactly() {
        RuleVerdict.of(rule, carrying(40)).findsNothing();
    }

    @Test
    void aMachineWithoutASizeIsNotEmpty() {
        RuleVerdict.of(rule, carrying(40).vm("c", "big")).lacks(MissingData.CAPACITY, "c");
        RuleVerdict.of(rule, carrying(41).vm("c", "big")).about("big");
    }
}
