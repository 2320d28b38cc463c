package org.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.model.edit.Removal;

class VirtualMachineTest {

    @Test
    void otherChangesKeepTheDisks() {
        VirtualMachine bare = VirtualMachine.named(ElementId.of("vm"), "vm").withDisks(List.of("/srv/vm.raw"));
        VirtualMachine changed = bare.withHost(Optional.of(ElementId.of("gone"))).withPorts(List.of()).withStorage(List.of())
                .withDrifting(false).withReserved(Optional.empty());

        assertThat(changed.disks()).containsExactly("/srv/vm.raw");
        assertThat(Removal.withoutDangling(List.of(changed), _ -> false)).containsExactly(bare);
    }
}
