package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;

class ClusterStartTest {

    private static Designs delayed(int nodes) {
        return delayed(nodes, "/dev/sdb");
    }

    private static Designs delayed(int nodes, String... disks) {
        Designs designs = Designs.cluster().nodes(nodes).sbd(disks).sbdOption("SBD_DELAY_START", "92");
        for (int number = 1; number <= nodes; number++) {
            designs.addresses("node" + number, "192.0.2." + number);
        }
        return designs;
    }

    private static String change(Designs before, Designs after) {
        return ChangeScriptTest.ownPart(before.design(), after.design());
    }

    @Test
    void aJoiningNodeIsStartedWithTimeForTheDelay() {
        assertThat(change(delayed(3), delayed(5))).doesNotContain("--start").containsSubsequence("pcs cluster node add node4",
                "pcs cluster start node4 --wait=180 --request-timeout=272", "pcs cluster node add node5");
    }

    @Test
    void nodesThatJoinAStoppedClusterAreStartedWithTimeForTheDelay() {
        String[] noDisks = {};

        assertThat(change(delayed(3, noDisks), delayed(5, noDisks))).doesNotContain("--start").containsSubsequence("\njoin() {",
                "pcs cluster stop --all", "pcs cluster start --all --wait=180 --request-timeout=272");
    }

    @Test
    void aRestartEndsOnlyTheMaintenanceModeThatItBegan() {
        String ending = "else pcs property set maintenance-mode=; fi";
        Designs inMaintenance = delayed(3).property("maintenance-mode", "true");
        Designs changed = delayed(3).property("maintenance-mode", "true").quorum("wait_for_all", "1");

        assertThat(change(delayed(3), delayed(3).quorum("wait_for_all", "1"))).contains(ending);
        assertThat(change(inMaintenance, changed)).contains("pcs cluster stop --all").doesNotContain(ending);
    }

    @Test
    void aRestartAllowsForTheDelayThatIsStillInForce() {
        Designs after = delayed(3).sbdOption("SBD_DELAY_START", "no").quorum("wait_for_all", "1");

        assertThat(change(delayed(3), after)).containsSubsequence("outage ", "sbd enable",
                "Start the cluster: pcs cluster start --all --wait=180 --request-timeout=272");
    }
}
