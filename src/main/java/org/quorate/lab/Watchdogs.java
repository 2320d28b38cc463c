package org.quorate.lab;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.SbdFacts;

/// Stands in for SBD: resets a node that was healthy and then stays unhealthy for the watchdog timeout.
///
/// Source: ClusterLabs/sbd src/sbd-inquisitor.c (`inquisitor_child`)
final class Watchdogs {

    private final Facts facts;
    private final Hardware hardware;
    private final Journal journal;
    private final Map<LabMachine, Long> lastHealthy = new HashMap<>();

    Watchdogs(Facts facts, Hardware hardware, Journal journal) {
        this.facts = facts;
        this.hardware = hardware;
        this.journal = journal;
    }

    /// @param isInCluster whether SBD's Pacemaker watcher is satisfied
    void check(List<LabMachine> running, LabNetwork network, Predicate<LabMachine> isInCluster) {
        lastHealthy.keySet().retainAll(running);
        for (LabMachine machine : running) {
            if (!machine.hasWatchdog(facts) || isHealthy(machine, network, isInCluster.test(machine))) {
                lastHealthy.put(machine, journal.now());
            } else if (lastHealthy.containsKey(machine)) {
                journal.expectActivity(0);
                if (journal.now() - lastHealthy.get(machine) > facts.sbd().watchdogTimeout()) {
                    reset(machine);
                }
            }
        }
    }

    void reset(LabMachine machine) {
        lastHealthy.remove(machine);
        journal.add(Observation.Kind.RESET, machine.name());
        hardware.reset(machine);
    }

    boolean accepts(LabState.Partition partition) {
        return partition.quorate() && (partition.nodes().size() > 1 || !facts.votes().twoNode() || facts.sbd().trustsTheLastOfTwo());
    }

    private boolean isHealthy(LabMachine machine, LabNetwork network, boolean isInCluster) {
        SbdFacts sbd = facts.sbd();
        boolean watches = sbd.asksPacemaker() && facts.topology().quorumDevice().map(sbd::outlasts).orElse(true);
        return sbd.isWithoutDisks() ? !watches || isInCluster
                : network.hasSbdDisks(machine) || (watches && isInCluster);
    }
}
