package org.quorate.analysis.fencing.availability;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.values.Unread;

class FenceDelaysTest {

    @Test
    void aDelayMayDependOnTheTarget() {
        Facts facts = Designs.cluster().nodes(2).fence("vc", "fence_vmware_rest", "node1", "node2")
                .param("vc", "pcmk_delay_base", "node1:0s;node2:5s").facts();
        FenceDevice device = facts.fencing().devices().getFirst();
        assertThat(FenceDelays.of(facts).base(device, "node1")).isZero();
        assertThat(FenceDelays.of(facts).base(device, "node2")).isEqualTo(5_000);
        assertThat(FenceDelays.of(facts).longest()).isEqualTo(5_000);
        assertThat(FenceDelays.of(facts).isRace()).isFalse();
    }

    @Test
    void beforePacemaker212ItIsTakenForNone() {
        Facts facts = Designs.cluster().nodes(2).fence("vc", "fence_vmware_rest", "node1", "node2").property("dc-version", "2.0.5-9.el8")
                .param("vc", "pcmk_delay_base", "node1:0s;node2:5s").facts();
        assertThat(FenceDelays.of(facts).longest()).isZero();
        assertThat(FenceDelays.of(facts).isRace()).isTrue();
        assertThat(facts.pacemakerUnread()).extracting(Unread::option).containsExactly("pcmk_delay_base");
    }

    @Test
    void onlyTwoNodesThatBothStayQuorateRace() {
        assertThat(FenceDelays.of(Designs.cluster().nodes(2).fenceEach().facts()).isRace()).isTrue();
        assertThat(FenceDelays.of(Designs.cluster().nodes(3).fenceEach().facts()).isRace()).isFalse();
        assertThat(FenceDelays.of(Designs.cluster().nodes(2).qdevice("ffsplit").fenceEach().facts()).isRace()).isFalse();
        assertThat(FenceDelays.of(Designs.cluster().nodes(2).fenceEach()
                .param("fence-node1", "pcmk_delay_max", "10s").facts()).isRace()).isFalse();
        assertThat(FenceDelays.of(Designs.cluster().nodes(2).fenceEach().property("stonith-enabled", "false").facts()).isRace()).isFalse();
    }
}
