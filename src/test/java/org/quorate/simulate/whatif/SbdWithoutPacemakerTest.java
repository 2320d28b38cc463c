package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.outage.LooseDisks;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.simulate.whatif.state.Warning;

/// With `SBD_PACEMAKER=no`, sbd ignores quorum.
class SbdWithoutPacemakerTest {
    private static Outcome after(Designs cluster, String event) throws UnclearEventException {
        WhatIf engine = WhatIf.of(LooseDisks.in(cluster.facts(), List.of(event)), Engine.BUILT_IN);
        return ScenarioRun.play(engine, List.of(List.of(event))).getFirst();
    }

    @Test
    void allNodesResetWhenTheyLoseTheDisk() throws UnclearEventException {
        Designs cluster = Designs.cluster().nodes(3).fence("sbd", "fence_sbd", "node1", "node2", "node3").sbd("/dev/a").resource("web");
        assertThat(after(cluster, "/dev/a").fenced()).isEmpty();
        assertThat(after(cluster.sbdOption("SBD_PACEMAKER", "no"), "/dev/a").fenced()).extracting(FencingOutcome::node)
                .containsExactlyInAnyOrder("node1", "node2", "node3");
    }

    @Test
    void withoutDisksANodeThatLosesQuorumIsNotReset() throws UnclearEventException {
        Designs cluster = Designs.cluster().nodes(3).sbd().sbdOption("SBD_PACEMAKER", "no").property("stonith-watchdog-timeout", "10s");
        assertThat(after(cluster, "split:node1/node2+node3").warnings())
                .contains(new Warning.NotReset(List.of("node1"), Warning.NotReset.Cause.PACEMAKER_IGNORED));
    }
}
