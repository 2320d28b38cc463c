package org.quorate.analysis.fencing.availability;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;

class OrderWithoutLevelsTest {

    private static Designs watched() {
        return Designs.cluster().nodes(2).sbd().property("stonith-watchdog-timeout", "10s")
                .fence("watchdog", "fence_watchdog", "node1", "node2");
    }

    private static List<String> order(Facts facts) {
        return facts.fencing().steps("node1").stream().flatMap(step -> step.devices().stream()).toList();
    }

    @Test
    void theWatchdogIsLastWhereverItStands() {
        Facts facts = watched().fenceAt("z", "fence_ipmilan", "node1").facts();
        assertThat(order(facts)).containsExactly("z", "watchdog");
        assertThat(FencingMatrix.of(facts).openOrder()).isEmpty();
    }

    @Test
    void theFileDoesNotOrderTheOthersAndTheMatrixSaysSo() {
        Facts one = watched().fenceAt("a", "fence_virsh", "node1").fenceAt("b", "fence_ipmilan", "node1").facts();
        Facts other = watched().fenceAt("b", "fence_ipmilan", "node1").fenceAt("a", "fence_virsh", "node1").facts();
        assertThat(order(one)).isEqualTo(order(other)).containsExactly("b", "a", "watchdog");
        assertThat(FencingMatrix.of(one).openOrder().orElseThrow()).startsWith("The fence devices of node1 have no levels.");
    }

    @Test
    void levelsMayPutTheWatchdogFirst() {
        assertThat(order(watched().fenceAt("z", "fence_ipmilan", "node1").level("node1", 1, "watchdog").level("node1", 2, "z").facts()))
                .containsExactly("watchdog", "z");
    }

    @Test
    void theWatchdogDoesNotOvertakeADelayedDevice() {
        Facts facts = watched().fenceAt("z", "fence_ipmilan", "node1").param("z", "pcmk_delay_base", "10s").facts();
        assertThat(FenceDelays.of(facts).prompt(facts.nodes().find("node1").orElseThrow())).isEmpty();
    }
}
