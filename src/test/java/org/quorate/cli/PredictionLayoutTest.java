package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.cli.output.Display;

/// Tests the terminal layout of `simulate` and `sweep`.
class PredictionLayoutTest {

    private static final String SAMPLE = "src/test/resources/fixed-designs/three-node-remotes-guests.yaml";

    private static final String REPORTS = "src/test/resources/cases/reports/";

    private static String printed(String... arguments) {
        return Answer.shown(Display.PLAIN, "", arguments).out();
    }

    @Test
    void simulateStartsWithTheServices() {
        assertThat(printed("simulate", SAMPLE, "--fail", "rack-a")).isEqualTo("""
                If rack-a fails, backup-1 stays stopped and web-2 is down for about 251 s.
                Assumption: Pacemaker cannot verify sbd and the watchdog on remote1: assuming that both work.
                            Otherwise, resources can run twice, and pacemaker-remoted can exit with "SBD not
                            active".
                Quorum: kept by node2 and node3 (2 votes, 2 required)
                Down:   node1, remote1, pdu-a1, pdu-a2

                RESOURCE   BEFORE   AFTER    DOWNTIME    WORST CASE  REASON
                backup-1   remote1  stopped  indefinite  -           No eligible node is online
                                                                     (backup-1-on-remote1)
                web-2      guest2   guest2   251 s       516 s       guest2 restarts; the start waits for a failed
                                                                     reconnection and the fencing of remote1
                vm-guest2  node1    node2    114 s       262 s       node1 is down
                Unaffected services: web-1, db-3, mail-4, backup-2

                NODE     FENCED BY               FAILED LEVELS
                node1    level 3 (watchdog)      1 (BMC down), 2 (pdu-a1 down)
                remote1  level 3 (watchdog)      1 (BMC down), 2 (pdu-a1 down)
                guest2   fencing its host node1  -

                 TIME  EVENT
                  8 s  Corosync detects the loss of node1
                109 s  node1 is assumed fenced
                109 s  guest2 is fenced together with its host node1
                114 s  vm-guest2 is running on node2
                249 s  remote1 is assumed fenced
                251 s  web-2 is running on guest2

                Times are estimates. Assumed concurrent-fencing=false, as in Debian (true in RHEL's Pacemaker 2).
                """);
    }

    @Test
    void sweepStartsWithTheMatrix() {
        assertThat(printed("sweep", SAMPLE)).isEqualTo("""
                1 of 6 services meets its goals only under conditions.

                Longest outage after each kind of failure:
                SERVICE          CRASH    HOST     NETWORK      POWER      STORAGE
                db-3             > 48 s   > 63 s   Unreachable  No outage  Stops
                  goal           met if…  met if…
                web-1…2, mail-4  48 s     63 s     Unreachable  No outage  Stops
                backup-1…2       35 s     Stops    Stops        No outage  No outage
                Quorum           Kept     Kept     Kept         Kept       Kept

                SERVICE          RACK                SITE   NODES
                db-3             > 251 s             Stops  > 63 s
                  goal           met if…                    met if…
                web-1…2, mail-4  251 s               Stops  63 s
                  goal           met, 49 s to spare
                backup-1…2       Stops               Stops  No outage
                Quorum           Kept                Lost   Kept

                Met if:  db-3 starts within 49 s.
                Slowest failover: about 251 s (web-2, if rack-a fails).
                Possibly slower: about 251 s plus the database's own recovery (db-3, if rack-b
                fails).
                Time limits apply to typical times (up to 251 s plus the database's own
                recovery), not to the worst case (596 s).

                12 of 77 single failures leave services stopped or unavailable. 1 also causes
                loss of quorum.
                18 single failures interrupt services during failover.
                Assumption: Pacemaker cannot verify sbd and the watchdog on remote1 and remote2:
                            assuming that both work. Otherwise, resources can run twice, and
                            pacemaker-remoted can exit with "SBD not active".

                FAILURE           QUORUM  RESOURCES DOWN
                hall-1            LOST    all 4 VMs, all 6 services
                sw-1              kept    backup-1, backup-2; all 4 VMs, web-1, web-2, db-3,
                                          mail-4 (running, but unavailable)
                san-1             kept    all 4 VMs, web-1, web-2, db-3, mail-4
                host:node3/port1  kept    vm-guest1, vm-guest4, web-1, mail-4 (running, but
                                          unavailable)
                host:node1/port1  kept    vm-guest2, web-2 (running, but unavailable)
                host:node2/port1  kept    vm-guest3, db-3 (running, but unavailable)
                rack-a or host:remote1 or host:remote1/port1
                                  kept    backup-1
                rack-b or host:remote2 or host:remote2/port1
                                  kept    backup-2
                Not counted: 4 more failures in which a VM is destroyed for good (guest1 to
                guest4).

                Faults that last (not counted above, and not part of any goal):
                CANNOT START AGAIN  OTHER SERVICES
                vm-guest1           web-1 stays down
                vm-guest2           web-2 stays down
                vm-guest3           db-3 stays down
                vm-guest4           mail-4 stays down
                A failed stop on a cluster node fences it; up to 2 other services restart.
                A failed stop on a remote node fences it; no other service stops.
                A failed stop on a guest node fences it; no other service stops.

                Quorum:   3 votes, 2 required. Tolerates the loss of 1 cluster node.
                Fencing:  5 of 5 can be fenced.
                          Level 3 of remote1 and remote2 works only if the node is down or
                          hangs, not just unreachable. It requires SBD and a watchdog on those
                          nodes.
                          4 guest nodes are fenced via the host, and not counted.
                Capacity: At least 96 GiB of memory stays free (lowest after rack-a fails).

                Use --verbose for the worst failures, fencing levels, sizes and probe counts.
                """);
    }

    @Test
    void sweepFitsEightyColumnsWithOneRowForEachKindOfService() {
        String sweep = printed("sweep", "samples/three-node-remotes-guests.yaml");

        assertThat(sweep.lines()).allMatch(line -> line.length() <= 80).noneMatch(line -> line.startsWith("s)"));
        assertThat(sweep.lines().dropWhile(line -> !line.startsWith("SERVICE")).takeWhile(line -> !line.startsWith("Quorum")))
                .map(line -> line.split("  ")[0]).containsExactly("SERVICE", "web-1…2, mail-4", "db-3", "backup-1 and backup-2");
        assertThat(sweep).containsOnlyOnce("SERVICE ").contains("Stops*").doesNotContain("probes at", "MEMORY NEEDED");
        assertThat(sweep).contains("No outage, and quorum is kept, after these failures: network, power.");
    }

    @Test
    void aVerboseSweepHasTheSizesAndExplainsItsTotal() {
        assertThat(printed("sweep", SAMPLE, "--verbose")).contains("68 probes at", "MEMORY NEEDED", "\n  failure ", "\nFencing  ",
                "Simulated 81 failures: 77 single failures and 4 destroyed VMs.");
    }

    @Test
    void aWarningAppearsOnceForAllItsResources() {
        assertThat(printed("simulate", REPORTS + "many-replicas.sh", "--fail", "alder")).containsOnlyOnce("is unprotected")
                .contains("applies to disk2, disk3, disk4, disk5, disk6.");
    }

    @Test
    void sweepIsNotGreenWithoutFencing() {
        String design = """
                quorate: 1
                cluster:
                  properties: {stonith-enabled: "false"}
                  nodes: [{node: n1}, {node: n2}, {node: n3}]
                """;

        assertThat(Answer.shown(new Display(100, true, false), design, "sweep", "-").out()).startsWith("\033[1;33m0 of 3 single failures");
    }

    @Test
    void aHarmlessFailureIsFollowedByTheRedundancyThatItCosts() {
        assertThat(printed("simulate", SAMPLE, "--fail", "pdu-a1")).startsWith("""
                If pdu-a1 fails, no service is interrupted.
                node1 and remote1 are on one power supply and have lost fencing level 2.
                """);
    }

    @Test
    void theWarningsOfAllStepsAreDirectlyBelowTheVerdict() {
        assertThat(printed("simulate", "samples/review-me", "--fail", "shop4", "--then", "return:shop4"))
                .startsWith(
                        "After 2 steps, only services that were already stopped stay stopped.\nWarning: Step 1: shop4 cannot be fenced.")
                .containsSubsequence("NET-04", "\nStep 1: If ", "NOT FENCED", "\nStep 2: If ", "Times are estimates.");
    }

    @Test
    void aRollingUpgradeNamesWhatStaysStopped() {
        assertThat(printed("simulate", SAMPLE, "--rolling"))
                .startsWith("A rolling upgrade of 5 nodes keeps quorum and leaves backup-1 and backup-2 stopped")
                .containsPattern("\n +4 +remote1 .remote. +kept +Stopped: backup-1\n");
    }

    @Test
    void nodeReturnsHaveTheirOwnVerdictAndTable() {
        assertThat(printed("sweep", REPORTS + "fence-agent-needs-moving-address.xml", REPORTS + "corosync.conf", "--returns"))
                .containsPattern("\n[1-7] of 7 node returns interrupts? resources").containsPattern("\nworker2 +.*api0");
    }
}
