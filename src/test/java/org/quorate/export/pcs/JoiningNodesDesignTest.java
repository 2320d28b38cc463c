package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.compose.fencing.Setups;
import org.quorate.fencing.DeviceDelays;
import org.quorate.model.Design;

class JoiningNodesDesignTest {

    @Test
    void aFencingDelayStaysUntilTheNodesHaveJoined() {
        Design two = Designs.cluster().nodes(2).fenceEach().param("fence-node1", DeviceDelays.BASE, "10s").design();
        Design joining = JoiningNodesDesign.meanwhile(two, Designs.cluster().nodes(3).fenceEach().design(), Set.of("node3"));
        assertThat(Setups.device(joining, "fence-node1").parameter(DeviceDelays.BASE)).contains("10s");
    }
}
