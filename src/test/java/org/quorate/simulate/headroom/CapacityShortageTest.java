package org.quorate.simulate.headroom;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.rules.RuleVerdict;
import org.quorate.simulate.sweep.Sweep;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.WhatIf;

/// Tests that findings and sweeps count utilization where the scheduler places it.
class CapacityShortageTest {

    private static Designs cluster() {
        return Designs.cluster().hosts(3).fenceEach().property("placement-strategy", "balanced").capacity("node1", "cpu", "4")
                .capacity("node2", "cpu", "4").capacity("node3", "cpu", "4").resource("web").demand("web", "cpu", "3");
    }

    @Test
    void servicesReduceTheCapacityThatIsLeft() {
        WhatIf whatIf = Play.engine(cluster().design());
        assertThat(Sweep.of(whatIf.facts(), whatIf, false).run(1, (_, _) -> {}, () -> false).failures())
                .extracting(failure -> failure.spare().get("cpu")).containsOnly(5, 9);
    }

    @Test
    void theLoadOfARemoteNodeMustFitElsewhere() {
        Designs designs = cluster().remote("big").fenceAt("fence-big", "fence_ipmilan", "big").entry("big", "cpu", "10").resource("batch")
                .operation("big", "monitor", "30s");
        RuleVerdict.of("CAP-01", designs.demand("batch", "cpu", "6").design()).about("big", "batch");
        RuleVerdict.of("CAP-01", designs.demand("batch", "cpu", "4").design()).findsNothing();
    }

    @Test
    void capacitiesAreMissingOnlyIfSomethingMustFit() {
        Designs designs = Designs.cluster().nodes(3).fenceEach().resource("web");
        assertThat(CapacityShortage.of(Facts.of(designs.design().topology())).missing()).isEmpty();
        assertThat(CapacityShortage.of(Facts.of(designs.demand("web", "cpu", "2").design().topology())).missing()).isPresent();
    }
}
