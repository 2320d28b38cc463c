package org.quorate.analysis.fencing.availability;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.nodes.Node;

class RemoteWatchdogsTest {

    @Test
    void theTimeoutMakesTheClusterRelyOnTheWatchdogEvenWithDisks() {
        Designs designs = Designs.cluster().nodes(3).remote("remote1").sbd("/dev/sdb");
        assertThat(RemoteWatchdogs.of(designs.facts())).isEmpty();
        assertThat(RemoteWatchdogs.of(designs.property("stonith-watchdog-timeout", "10s").facts())).extracting(Node::name)
                .containsExactly("remote1");
    }
}
