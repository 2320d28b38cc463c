package org.quorate.analysis.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;

class FenceActionsTest {

    @Test
    void poweroffIsTheOldWordForOff() {
        Facts facts = bmc().property("stonith-action", "poweroff").facts();

        assertThat(offOption(facts)).contains("stonith-action");
        assertThat(timeoutParameter(facts)).isEqualTo("pcmk_off_timeout");
    }

    @Test
    void anInvalidActionMeansReboot() {
        Facts facts = bmc().property("stonith-action", "restart").facts();

        assertThat(offOption(facts)).isEmpty();
        assertThat(timeoutParameter(facts)).isEqualTo("pcmk_reboot_timeout");
    }

    @Test
    void aDeviceLeavesItsTargetOffWithEitherParameter() {
        assertThat(offOption(bmc().param("f", "pcmk_reboot_action", "off").facts())).contains("pcmk_reboot_action");
        assertThat(offOption(bmc().param("f", "action", "off").facts())).contains("action");
    }

    private static Designs bmc() {
        return Designs.cluster().nodes(3).fence("f", "fence_ipmilan", "node1");
    }

    private static Optional<String> offOption(Facts facts) {
        return FenceActions.offOption(facts.fencing().devices(), facts.topology().cluster());
    }

    private static String timeoutParameter(Facts facts) {
        return facts.fenceTimeouts().parameter(facts.fencing().devices().getFirst());
    }
}
