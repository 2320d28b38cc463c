package org.quorate.simulate.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.simulate.maintenance.RollingUpdate.Step;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.simulate.whatif.placement.Fate;

class RollingUpdateTest {

    private final Design design = FixedDesigns.named("three-node-remotes-guests");
    private final Facts facts = Facts.of(design.topology());
    private final WhatIf whatIf = WhatIf.of(facts, Engine.BUILT_IN);

    @Test
    void everyNodeIsTakenOutOnceTheClusterNodesFirst() {
        RollingUpdate update = RollingUpdate.of(facts, whatIf);
        assertThat(update.steps()).extracting(step -> step.node().name())
                .containsExactlyInAnyOrder("node1", "node2", "node3", "remote1", "remote2");
        assertThat(update.steps().subList(0, 3)).allMatch(step -> step.node().isClusterNode())
                .allSatisfy(step -> assertThat(step.out().isQuorate()).isTrue())
                .as("two of three votes are left, and nobody may fail").allMatch(step -> step.endsQuorum().size() == 2);
        assertThat(update.steps()).flatExtracting(Step::unfenceable).isEmpty();
        assertThat(update.steps().getFirst().meanwhile()).isEqualTo("quorum is kept unless one of node1 and node3 also fails");
        assertThat(update.steps().getFirst().moved()).extracting(Fate::resource).contains("vm-guest3")
                .doesNotContain("fence-node2");
    }

    @Test
    void itIsWhatThePlayedEventsComeTo() {
        RollingUpdate update = RollingUpdate.of(facts, whatIf);
        assertThat(whatIf.play(update.events())).extracting(Outcome::placement).endsWith(update.steps().getLast().back().placement());
    }

    @Test
    void quorumThatIsIgnoredDoesNotHold() {
        Facts ignoring = Designs.cluster().hosts(3).fenceEach().resource("web").property("no-quorum-policy", "ignore").facts();
        assertThat(RollingUpdate.of(ignoring, WhatIf.of(ignoring)).steps()).extracting(Step::meanwhile)
                .allMatch(text -> text.startsWith("quorum is kept unless"));
    }

    @Test
    void fenceDevicesDoNotMakeANodeBusy() {
        Facts of = Designs.cluster().hosts(3).fenceEach().resource("db").confine("db", "node1").confine("fence-node1", "node2")
                .confine("fence-node3", "node2").confine("fence-node2", "node3").facts();
        assertThat(RollingUpdate.of(of, WhatIf.of(of)).steps().getLast().node().name()).isEqualTo("node1");
    }

    @Test
    void aTakeoverIsTold() {
        Designs database = Designs.cluster().hosts(2).fenceEach().resource("db", "ocf:pacemaker:Stateful").clone("dbs", "db")
                .meta("dbs", "promotable", "true");
        Facts of = database.facts();
        List<Step> steps = RollingUpdate.of(of, WhatIf.of(of, Engine.BUILT_IN)).steps();
        assertThat(steps).flatExtracting(Step::promoted).extracting(Fate::resource).contains("db");
    }

    @Test
    void whatMayRunNowhereElseStops() {
        Step remote = RollingUpdate.of(facts, whatIf).steps().stream().filter(step -> step.node().name().equals("remote1")).findFirst()
                .orElseThrow();
        assertThat(remote.stopped()).extracting(Fate::resource).containsExactly("backup-1");
        assertThat(remote.isHarmless()).isFalse();
        assertThat(remote.movedBack()).isEmpty();
    }
}
