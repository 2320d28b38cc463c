package org.quorate.simulate.whatif.fencing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.whatif.membership.Membership;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.outage.Failures;
import org.quorate.simulate.whatif.state.Situation;
import org.quorate.simulate.whatif.state.Warning;

/// The partition that continues, and the nodes that must be fenced.
///
/// @param acting     the partitions that go on, by their places in the list
/// @param winner     the one of them that survives the others
/// @param duties     the nodes that have to be fenced, cluster nodes first
/// @param unfenced   the nodes that are lost and are not fenced, since fencing is disabled
/// @param situation  the input of the placement stage
public record FencingPlan(Failures failures, Membership membership, List<Integer> acting,
                     OptionalInt winner, List<Duty> duties, List<Node> unfenced, Situation situation, List<Warning> warnings) {

    public FencingPlan {
        acting = List.copyOf(acting);
        duties = List.copyOf(duties);
        unfenced = List.copyOf(unfenced);
        warnings = List.copyOf(warnings);
    }

    /// A node that has to be fenced.
    ///
    /// @param outlook whether its devices can do it
    /// @param behind  the node whose fencing it waits for in vain
    public record Duty(Node target, FenceAvailability.Outlook outlook, Cause cause, Optional<Node> behind) {

        Duty(Node target, FenceAvailability.Outlook outlook, Cause cause) {
            this(target, outlook, cause, Optional.empty());
        }

        Duty behind(Node other) {
            return new Duty(target, outlook, cause, Optional.of(other));
        }

        /// Whether it will be fenced.
        public boolean isPossible() {
            return outlook.possible() && behind.isEmpty();
        }

        /// Whether the target is still in the Corosync membership of the nodes that fence it.
        public boolean isMember() {
            return target.isClusterNode() && (cause == Cause.OPERATION || cause == Cause.TICKET);
        }

        public boolean isLost() {
            return cause == Cause.GONE || cause == Cause.UNSEEN || cause == Cause.APART;
        }
    }

    /// Why a node has to be fenced.
    public enum Cause {
        GONE("the node left the cluster unexpectedly"),
        /// it still runs somewhere
        APART("the node is unreachable and may still be running resources"),
        OPERATION("an operation with on-fail=fence has failed on the node"),
        TICKET("a resource on the node has lost a ticket with loss-policy=fence"),
        STRANDED("no cluster node can take over the connection to the node"),
        CONNECTION("the connection to the node has failed to move to another cluster node"),
        DISABLED("the connection is disabled, so Pacemaker has not seen the node since the cluster started (startup-fencing)"),
        NO_QUORUM("the node has no quorum, and no-quorum-policy requires fencing"),
        STORAGE("the node cannot stop its cluster storage without quorum"),
        /// the others: sbd resets the node on which it runs
        SBD_QUORUM("the node has lost quorum and uses diskless SBD"),
        SBD_ALONE("the node is the last of two and uses diskless SBD"),
        SBD_DISKS("the node has lost its SBD disks and has no quorum that SBD accepts"),
        /// a cluster forgets who has left in order when its last node stops
        UNSEEN("the node has not joined since the cluster started (startup-fencing)");

        private final String text;

        Cause(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }

        /// Whether the node is reset by its own sbd, and by nobody else.
        public boolean isReset() {
            return this == SBD_QUORUM || this == SBD_ALONE || this == SBD_DISKS;
        }
    }

    /// The nodes that are lost, whether they are fenced or not.
    public List<Node> lost() {
        return Stream.concat(duties.stream().filter(Duty::isLost).map(Duty::target), unfenced.stream()).toList();
    }

    /// Whether a node is reset by its own sbd.
    public boolean isReset(String node) {
        return duties.stream().anyMatch(duty -> duty.cause().isReset() && duty.target().name().equals(node));
    }

    /// The names of the nodes that are fenced for some causes.
    public Set<String> fencedFor(Predicate<Cause> causes) {
        return duties.stream().filter(duty -> causes.test(duty.cause())).map(duty -> duty.target().name()).collect(Collectors.toSet());
    }

    /// Whether any partition goes on.
    public boolean isQuorate() {
        return winner.isPresent();
    }

    public List<PartitionOutcome> partitions() {
        List<PartitionOutcome> partitions = new ArrayList<>();
        for (int i = 0; i < membership.votes().size(); i++) {
            PartitionVotes votes = membership.votes().get(i);
            partitions.add(new PartitionOutcome(votes.nodes(), votes.votes(), votes.quorum(), votes.members().getFirst().quorate(), acting.contains(i),
                    votes.reason()));
        }
        return partitions;
    }

    /// Returns the running nodes outside the partition that continues.
    public List<String> apart() {
        return IntStream.range(0, membership.votes().size()).filter(index -> !winner.equals(OptionalInt.of(index)))
                .mapToObj(membership.votes()::get).flatMap(partition -> partition.nodes().stream()).toList();
    }
}
