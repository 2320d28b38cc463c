package org.quorate.simulate.whatif.fencing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.availability.RemoteWatchdogs;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Outage;
import org.quorate.simulate.quorum.NodeVotes;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.whatif.fencing.FencingPlan.Cause;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Warning;

/// Which nodes sbd resets although they live. Without disks that is each node that has lost quorum, whatever `no-quorum-policy` says, and
/// the last
/// of two nodes that have seen each other; it has to have been well before. With disks a node stays up as long as it reads them or has
/// quorum.
/// Quorum by way of a quorum device that may take longer than the watchdog does not count, and none counts with
/// `SBD_PACEMAKER=no`. Older versions of sbd trust more.
///
/// Source: ClusterLabs/sbd src/sbd-inquisitor.c (`inquisitor_child`), src/sbd-pacemaker.c (`compute_status`), src/sbd-cluster.c
/// (`sbd_cpg_membership_health_update`)
public final class SelfReset {

    /// sbd's timeout_io and timeout_loop
    public static final long UNHEALTHY = 4000;

    private final Facts facts;
    private final SbdFacts sbd;
    private final boolean trusted;
    /// it goes on when the other one is lost, whoever has fenced whom
    private final boolean isLastOfTwoTrusted;

    public SelfReset(Facts facts) {
        this.facts = facts;
        sbd = facts.sbd();
        trusted = sbd.asksPacemaker() && facts.topology().quorumDevice().map(sbd::outlasts).orElse(true);
        isLastOfTwoTrusted = facts.votes().twoNode() && sbd.trustsTheLastOfTwo();
    }

    /// Whether every node that loses quorum is reset.
    public boolean isCertain() {
        return sbd.isWithoutDisks() && trusted;
    }

    /// The nodes that are reset, by name.
    Map<String, Cause> of(ClusterCondition before, List<PartitionVotes> partitions, Outage outage) {
        Set<String> withoutDisks = withoutDisks(before, outage);
        boolean disksLost = !withoutDisks.isEmpty();
        if (!isCertain() && !disksLost) {
            return Map.of();
        }
        Map<String, Cause> resets = new LinkedHashMap<>();
        Set<String> well = disksLost ? withoutDisks : quorate(before);
        for (PartitionVotes partition : partitions) {
            boolean alone = facts.votes().twoNode() && !isLastOfTwoTrusted && partition.members().size() == 1;
            for (NodeVotes member : partition.members()) {
                boolean deserted = alone && before.votes().partition(member.node()).filter(then -> then.members().size() == 2).isPresent();
                if (well.contains(member.node()) && (!member.quorate() || deserted || !trusted)) {
                    resets.put(member.node(), disksLost ? Cause.SBD_DISKS : deserted ? Cause.SBD_ALONE : Cause.SBD_QUORUM);
                }
            }
        }
        return resets;
    }

    /// Whether only some members of a quorate partition have lost their disks and are reset. The others then form a new membership.
    static boolean leavesMembers(Map<String, Cause> resets, List<PartitionVotes> partitions) {
        return resets.containsValue(Cause.SBD_DISKS) && partitions.stream().anyMatch(partition -> partition.quorate()
                && partition.nodes().stream().anyMatch(resets::containsKey) && !resets.keySet().containsAll(partition.nodes()));
    }

    /// The cluster nodes that live and count as reset without being so.
    Optional<Warning> spared(List<FencingPlan.Duty> duties) {
        List<String> nodes = trusted && !isLastOfTwoTrusted || !sbd.isByWatchdog() ? List.of() : duties.stream()
                .filter(duty -> duty.cause() == Cause.APART && duty.isPossible() && duty.target().isClusterNode()
                        && duty.outlook().executor().isEmpty())
                .map(duty -> duty.target().name()).toList();
        return nodes.isEmpty() ? Optional.empty()
                : Optional.of(new Warning.NotReset(nodes, !sbd.asksPacemaker() ? Warning.NotReset.Cause.PACEMAKER_IGNORED
                        : isLastOfTwoTrusted ? Warning.NotReset.Cause.LAST_OF_TWO : Warning.NotReset.Cause.SLOW_QUORUM_DEVICE));
    }

    /// The running remote nodes that are assumed fenced without being reset.
    Optional<Warning> sparedRemotes(List<FencingPlan.Duty> duties, Outage outage) {
        List<String> nodes = duties.stream().filter(duty -> duty.isPossible() && outage.works(duty.target()))
                .filter(duty -> RemoteWatchdogs.leavesRunning(facts, duty.target(), duty.outlook().devices()))
                .map(duty -> duty.target().name()).toList();
        return nodes.isEmpty() ? Optional.empty() : Optional.of(new Warning.NotReset(nodes, Warning.NotReset.Cause.REMOTE_NODE));
    }

    private static Set<String> quorate(ClusterCondition before) {
        return before.votes().partitions().stream().flatMap(partition -> partition.members().stream()).filter(NodeVotes::quorate)
                .map(NodeVotes::node).filter(before.up()::contains).collect(Collectors.toSet());
    }

    /// The running cluster nodes that read too few of the SBD disks.
    private Set<String> withoutDisks(ClusterCondition before, Outage outage) {
        if (!sbd.isRunning() || sbd.isWithoutDisks()) {
            return Set.of();
        }
        FenceAvailability availability = FenceAvailability.of(facts).withPlacement(before.placement());
        return facts.nodes().clusterNodes().stream()
                .filter(node -> before.up().contains(node.name()) && outage.works(node) && !availability.keepsUp(node, outage))
                .map(Node::name).collect(Collectors.toSet());
    }
}
