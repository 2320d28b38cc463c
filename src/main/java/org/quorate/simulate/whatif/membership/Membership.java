package org.quorate.simulate.whatif.membership;

import java.util.BitSet;
import java.util.List;
import org.quorate.analysis.paths.Members;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.quorum.VoteState;

/// The partitions that the running cluster nodes form, and their votes. Nodes are numbered by [Members].
///
/// @param isStable whether no other partitions are possible
/// @param votes    in the order of the partitions
public record Membership(BitSet up, List<BitSet> partitions, boolean isStable, VoteState state, List<PartitionVotes> votes) {
}
