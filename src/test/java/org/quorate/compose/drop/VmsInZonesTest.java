package org.quorate.compose.drop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.compose.Draft;
import org.quorate.compose.Verdict;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;

class VmsInZonesTest {

    private final Design design = drop(Designs.cluster().site("A").site("B").design(), PaletteItem.VIRTUAL_MACHINE, Designs.id("A"));

    private static Design drop(Design design, PaletteItem item, ElementId onto) {
        return PaletteDrop.of(new Draft(design, Facts.of(design.topology())), item, Optional.of(onto)).choices().getFirst().edit()
                .apply(design);
    }

    private static VirtualMachine vm(Design design) {
        return design.topology().all(VirtualMachine.class).findFirst().orElseThrow();
    }

    @Test
    void aVmIsCreatedInAZoneAndMovedToAnother() {
        assertThat(vm(design).zone()).contains(Designs.id("A"));
        Verdict move = Relocation.of(design, Facts.of(design.topology()), List.of(vm(design).id()), Optional.of(Designs.id("B")));
        assertThat(vm(move.choices().getFirst().edit().apply(design)).zone()).contains(Designs.id("B"));
    }

    @Test
    void aDeletedZoneLeavesNoReference() {
        assertThat(vm(Edit.remove("", List.of(Designs.id("A"))).apply(design)).zone()).isEmpty();
    }

    @Test
    void itsFenceDeviceUsesACloud() {
        assertThat(FaultTree.of(Facts.of(drop(design, PaletteItem.FENCE_DEVICE, vm(design).id()).topology())).cloudApis()).hasSize(1);
    }
}
