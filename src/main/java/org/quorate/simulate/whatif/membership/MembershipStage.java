package org.quorate.simulate.whatif.membership;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.paths.Members;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.quorum.Partitioning;
import org.quorate.simulate.quorum.VoteState;
import org.quorate.simulate.whatif.outage.Failures;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Finds the partitions and counts their votes. Counts are cached, because most failures lead to the same few partitions.
public final class MembershipStage {

    private record VoteKey(VoteState before, List<BitSet> partitions, BitSet toQnetd, Set<String> left) {
    }

    private record Counted(VoteState state, List<PartitionVotes> partitions) {
    }

    private final Members members;
    private final Map<VoteKey, Counted> counted = new ConcurrentHashMap<>();

    public MembershipStage(Members members) {
        this.members = members;
    }

    public Membership after(Failures failures) {
        ClusterCondition before = failures.condition();
        BitSet down = failures.outage().numbers();
        BitSet up = members.alive(down);
        up.andNot(members.numbers(before.down()));
        up.andNot(members.numbers(failures.left()));
        return among(up, failures);
    }

    /// @param up the cluster nodes that are running
    public Membership among(BitSet up, Failures failures) {
        ClusterCondition before = failures.condition();
        Links.Partitions groups = members.partitions(up, failures.outage(), members.groups(before.split()));
        Optional<Map<String, String>> placement = members.runsOwnQnetd() ? Optional.of(serving(failures)) : Optional.empty();
        boolean isQnetdStopped = placement.filter(Map::isEmpty).isPresent();
        BitSet toQnetd = isQnetdStopped ? new BitSet() : members.toQnetd(up, failures.outage(), placement);
        Counted votes = count(before.votes(), groups.partitions(), toQnetd, failures.left());
        return new Membership(up, groups.partitions(), groups.stable(), votes.state(), votes.partitions());
    }

    /// Returns the node of each instance that still works at the instant of the failures.
    private static Map<String, String> serving(Failures failures) {
        Map<String, String> placement = new HashMap<>(failures.condition().placement());
        placement.keySet().removeAll(failures.crashed());
        placement.keySet().removeAll(failures.condition().silent());
        return placement;
    }

    private Counted count(VoteState before, List<BitSet> partitions, BitSet toQnetd, Set<String> left) {
        return counted.computeIfAbsent(new VoteKey(before, partitions, toQnetd, left), _ -> {
            VoteState state = before.next(Partitioning.of(members, partitions, toQnetd).afterLeaving(left));
            return new Counted(state,
                    partitions.stream().map(group -> state.partition(members.node(group.nextSetBit(0)).name()).orElseThrow()).toList());
        });
    }
}
