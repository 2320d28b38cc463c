package org.quorate.simulate.whatif.fencing;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Members;
import org.quorate.analysis.paths.Outage;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.fencing.FencingPlan.Cause;
import org.quorate.simulate.whatif.fencing.FencingPlan.Duty;
import org.quorate.simulate.whatif.membership.QuorumLoss;
import org.quorate.simulate.whatif.outage.Upkeep;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.FailedConnect;

/// Who has to be fenced: first what the partition that goes on has lost, then what a partition sees and fences all the same.
///
/// Source: lib/pacemaker/pcmk_sched_tickets.c (`constraints_for_ticket`), lib/pengine/unpack.c (`unpack_node_state`: a node without quorum)
final class Duties {

    private static final FenceAvailability.Outlook BY_ITSELF =
            new FenceAvailability.Outlook(true, Optional.empty(), List.of(Fencing.WATCHDOG), Optional.empty(), List.of());

    private final Facts facts;
    private final Members members;
    private final Upkeep upkeep;
    private final QuorumLoss policy;
    private final SharedLocks locks;
    private final SchedulingProblem problem;

    Duties(Facts facts, Members members, Upkeep upkeep, QuorumLoss policy, SchedulingProblem problem) {
        this.problem = problem;
        this.facts = facts;
        this.members = members;
        this.upkeep = upkeep;
        this.policy = policy;
        locks = new SharedLocks(facts);
    }

    /// @param winner the partition that goes on, by its place in the list
    /// @param up     cluster nodes that live
    /// @param wereUp cluster nodes that took part, or were lost already and could not be fenced
    /// @param unstoppable nodes on which an operation has failed that gets them fenced
    List<Duty> of(ClusterCondition before, Outage outage, List<BitSet> partitions, OptionalInt winner, BitSet up, BitSet wereUp,
                  Set<String> unstoppable) {
        List<Duty> duties = new ArrayList<>();
        winner.ifPresent(survivor -> lost(before, outage, partitions.get(survivor), up, wereUp, duties));
        Set<String> holders = fencedHolders(before, duties);
        if (!holders.isEmpty()) {
            seen(before, holders, Cause.OPERATION, outage, partitions, winner, duties);
        }
        Set<String> ticketless = upkeep.ticketless(before);
        if (!ticketless.isEmpty()) {
            seen(before, ticketless, Cause.TICKET, outage, partitions, winner, duties);
        }
        if (!unstoppable.isEmpty()) {
            seen(before, unstoppable, Cause.OPERATION, outage, partitions, winner, duties);
        }
        if (winner.isEmpty() && policy == QuorumLoss.SUICIDE) {
            partitions.forEach(partition -> members.nodes(partition)
                    .forEach(node -> add(before, node, partition, Cause.NO_QUORUM, outage, duties)));
        }
        if (winner.isEmpty() && policy.stopsAll()) {
            partitions.forEach(partition -> members.nodes(partition).stream().filter(node -> locks.getFenced(before, node.name()))
                    .forEach(node -> add(before, node, partition, Cause.STORAGE, outage, duties)));
        }
        if (winner.isEmpty() && policy == QuorumLoss.FREEZE && facts.fencing().isEnabled()) {
            partitions.forEach(partition -> remotesWithoutQuorum(before, outage, partition, unstoppable, duties));
        }
        return duties;
    }

    /// A frozen partition keeps its remote connections, and may fence the remote nodes that fail.
    private void remotesWithoutQuorum(ClusterCondition before, Outage outage, BitSet partition, Set<String> unstoppable, List<Duty> duties) {
        List<String> online = members.names(partition);
        List<Node> lost = upkeep.lostRemotes(before, outage);
        facts.nodes().of(Node.Kind.REMOTE).filter(remote -> lost.contains(remote) || unstoppable.contains(remote.name()))
                .filter(remote -> online.contains(before.placement().getOrDefault(remote.name(), ""))
                        && problem.fencesWithoutQuorum(remote.name(), online))
                .forEach(remote -> add(before, remote, partition,
                        !lost.contains(remote) ? Cause.OPERATION : outage.works(remote) ? Cause.APART : Cause.GONE, outage, duties));
    }

    /// The nodes that sbd resets, each by itself.
    List<Duty> resets(Map<String, Cause> resets) {
        return resets.entrySet().stream().flatMap(reset -> facts.nodes().find(reset.getKey()).stream()
                .map(node -> new Duty(node, BY_ITSELF, reset.getValue()))).toList();
    }

    /// Predicts the fencing of a lost node.
    private FenceAvailability.Outlook outlook(Node target, List<Node> executors, Outage outage, Map<String, String> placement) {
        return FenceAvailability.of(facts).withPlacement(placement).outlook(target, executors, outage, placement);
    }

    private void lost(ClusterCondition before, Outage outage, BitSet partition, BitSet up, BitSet wereUp, List<Duty> duties) {
        List<Node> executors = members.nodes(partition);
        BitSet lost = (BitSet) wereUp.clone();
        lost.andNot(partition);
        lost.stream().forEach(number -> duties.add(new Duty(members.node(number), outlook(members.node(number), executors, outage, before.placement()),
                up.get(number) ? Cause.APART : before.down().contains(members.node(number).name()) ? Cause.UNSEEN : Cause.GONE)));
        upkeep.lostRemotes(before, outage).forEach(remote -> duties.add(new Duty(remote, outlook(remote, executors, outage, before.placement()),
                lossOf(remote, before, outage))));
        if (!before.stuck().isEmpty()) {
            upkeep.strandedRemotes(before, members.names(partition))
                    .forEach(remote -> add(before, remote, partition, Cause.STRANDED, outage, duties));
        }
    }

    private static Cause lossOf(Node remote, ClusterCondition before, Outage outage) {
        if (before.up().isEmpty()) {
            return Cause.UNSEEN;
        }
        FailedConnect failure = before.paths().failedConnects().get(remote.name());
        return failure != null && failure.losesNode() ? Cause.CONNECTION : outage.works(remote) ? Cause.APART : Cause.GONE;
    }

    /// Returns the holders of the lost connections whose monitor has `on-fail=fence`.
    private Set<String> fencedHolders(ClusterCondition before, List<Duty> duties) {
        Set<String> holders = new HashSet<>();
        for (Duty duty : duties) {
            String name = duty.target().name();
            if (duty.isLost() && Reconnection.of(facts, name).filter(each -> each.onLoss() == Reconnection.Response.FENCE).isPresent()) {
                Optional.ofNullable(before.placement().get(name)).ifPresent(holders::add);
            }
        }
        return holders;
    }

    /// Nodes that live and are fenced for what they run: cluster nodes by their partition, remote nodes by the one that goes on.
    private void seen(ClusterCondition before, Set<String> names, Cause cause, Outage outage, List<BitSet> partitions, OptionalInt winner,
            List<Duty> duties) {
        Set<Node> lost = new HashSet<>();
        duties.forEach(duty -> lost.add(duty.target()));
        partitions.forEach(partition -> members.nodes(partition).stream().filter(node -> names.contains(node.name()) && !lost.contains(node))
                .forEach(node -> add(before, node, partition, cause, outage, duties)));
        winner.ifPresent(survivor -> facts.nodes().of(Node.Kind.REMOTE).filter(node -> names.contains(node.name()) && !lost.contains(node))
                .forEach(remote -> add(before, remote, partitions.get(survivor), cause, outage, duties)));
    }

    void add(ClusterCondition before, Node target, BitSet partition, Cause cause, Outage outage, List<Duty> duties) {
        if (duties.stream().noneMatch(duty -> duty.target().equals(target))) {
            FenceAvailability.Outlook outlook =
                    FenceAvailability.of(facts).withPlacement(before.placement()).outlookAmong(target, members.nodes(partition), outage);
            duties.add(new Duty(target, outlook, cause));
        }
    }
}
