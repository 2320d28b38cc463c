package org.quorate.compose.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.simulate.whatif.playback.Snapshot;

class StepCellsTest {

    @Test
    void anUnreachableServiceIsDownIndefinitely() {
        Snapshot step = CabledDesigns.after(CabledDesigns.design("client-switch"), "sw-public");

        assertThat(new StepCells(Optional.of(step)).of(step.facts().resources().find("shop").orElseThrow().id())).map(Table.Cell::text)
                .containsExactly("Unavailable", "n1", "n1", "Indefinite");
    }
}
