package org.quorate.drawing.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.hardware.Part;
import org.quorate.designfile.DesignFile;
import org.quorate.layout.Cable;
import org.quorate.layout.CableChanges;
import org.quorate.layout.Lead;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;

class CableStatesTest {

    @ParameterizedTest
    @CsvSource({"sw-3, sw-1, FAILED", "sw-1, sw-3, FAILED", "sw-4, sw-2, NORMAL"})
    void onlyTheLineOfACutCableBetweenSitesHasFailed(String from, String to, CableState expected) throws Exception {
        Topology ship = DesignFile.read(Path.of("src/test/resources/cases/window-ship/ship.yaml")).design().topology();
        CableStates states = CableStates.of(ship, Set.of(Part.cable(ElementId.of("sw-1"), 1)), CableChanges.NONE);
        Cable line = new Cable(Part.of(ElementId.of(from)), Optional.empty(), Optional.of(ElementId.of(to)), "", Optional.empty());

        assertThat(states.of(new Lead(Optional.empty(), List.of(line)))).isEqualTo(expected);
    }
}
