package org.quorate.simulate.whatif.fencing;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability.Attempt;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Members;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.Numbers;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.fencing.FencingPlan.Duty;
import org.quorate.simulate.whatif.membership.Membership;
import org.quorate.simulate.whatif.membership.MembershipStage;
import org.quorate.simulate.whatif.membership.QuorumLoss;
import org.quorate.simulate.whatif.outage.Failures;
import org.quorate.simulate.whatif.outage.Upkeep;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Situation;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.work.WorkCounter;

/// Decides which partition continues, which nodes it must fence, and whether it can.
public final class FencingStage {

    private final Facts facts;
    private final Members members;
    private final Upkeep upkeep;
    private final Race race;
    private final QuorumLoss policy;
    private final Duties duties;
    private final SelfReset selfReset;
    private final SharedLocks locks;
    private final FencingOrder order;

    /// @param order of fencing
    public FencingStage(Facts facts, Members members, Upkeep upkeep, FencingOrder order, SchedulingProblem problem) {
        this.facts = facts;
        this.order = order;
        this.members = members;
        this.upkeep = upkeep;
        race = new Race(facts);
        policy = QuorumLoss.of(facts);
        selfReset = new SelfReset(facts);
        locks = new SharedLocks(facts);
        duties = new Duties(facts, members, upkeep, policy, problem);
    }

    /// The cluster nodes of a partition.
    public List<Node> nodes(BitSet partition) {
        return members.nodes(partition);
    }

    public FencingPlan after(Failures failures, Membership membership) {
        WorkCounter.FENCING_PLANS.count();
        ClusterCondition before = failures.condition();
        Outage outage = failures.outage();
        BitSet up = membership.up();
        List<PartitionVotes> perPartition = membership.votes();
        List<Warning> warnings = new ArrayList<>();
        if (!membership.isStable()) {
            warnings.add(new Warning.UnstableMembership());
        }
        Map<String, FencingPlan.Cause> resets = selfReset.of(before, perPartition, outage);
        if (SelfReset.leavesMembers(resets, perPartition)) {
            BitSet remaining = (BitSet) up.clone();
            remaining.andNot(members.numbers(resets.keySet()));
            return after(failures, new MembershipStage(members).among(remaining, failures));
        }
        List<Integer> acting = acting(perPartition, resets.keySet(), warnings);
        BitSet wereUp = members.numbers(before.members());
        wereUp.or(members.numbers(before.stuck()));
        wereUp.andNot(members.numbers(failures.left()));
        OptionalInt winner = acting.size() < 2 ? acting.stream().mapToInt(Integer::intValue).findFirst()
                : OptionalInt.of(race.winner(acting, membership.partitions(), members, before, outage, warnings));
        boolean fences = facts.fencing().isEnabled();
        Set<String> silent = upkeep.silent(before, outage, failures);
        List<Duty> duties = winner.isEmpty() && !resets.isEmpty() ? this.duties.resets(resets)
                : fences ? this.duties.of(before, outage, membership.partitions(), winner, up, wereUp, failures.unstoppable().keySet()) : List.of();
        duties = duties.stream().filter(duty -> !silent.contains(duty.target().name())).toList();
        List<Node> unfenced = fences ? List.of() : this.duties.of(before, outage, membership.partitions(), winner, up, wereUp, Set.of()).stream()
                .filter(Duty::isLost).map(Duty::target).filter(node -> !silent.contains(node.name())).toList();
        if (winner.isPresent() && !fences) {
            BitSet lost = members.numbers(before.up());
            lost.andNot(members.numbers(failures.left()));
            lost.andNot(membership.partitions().get(winner.getAsInt()));
            List<String> names = new ArrayList<>(members.names(lost));
            unfenced.stream().filter(node -> !node.isClusterNode()).map(Node::name).forEach(names::add);
            if (!names.isEmpty()) {
                warnings.add(new Warning.FencingDisabled(names));
            }
        }
        if (winner.isPresent()) {
            duties = order.inTurn(duties, before.stuck());
            selfReset.spared(duties).ifPresent(warnings::add);
        }
        selfReset.sparedRemotes(duties, outage).ifPresent(warnings::add);
        MissedWriters missed = new MissedWriters(facts, failures);
        warnings.addAll(missed.after(duties));
        warnings.addAll(missed.ofGuests(duties));
        if (!duties.isEmpty()) {
            List<PartitionVotes> continuing = acting.stream().map(perPartition::get).toList();
            new KeptAddresses(facts, before, outage).after(duties, continuing).ifPresent(warnings::add);
        }
        waiting(before, perPartition, duties, warnings);
        Situation situation = situation(before, outage, failures, wereUp, winner.isPresent() ? membership.partitions().get(winner.getAsInt()) : up,
                winner.isPresent(), duties, silent);
        if (!unfenced.isEmpty()) {
            situation = situation.withFencing(unfenced.stream().map(Node::name).toList(), List.of());
        }
        return new FencingPlan(failures, membership, acting, winner, duties, unfenced, situation, warnings);
    }

    /// Returns whether a partition continues. It agrees with [#after] unless sbd resets nodes that have lost their disks.
    public boolean hasActingPartition(Failures failures, Membership membership) {
        Set<String> resets = selfReset.of(failures.condition(), membership.votes(), failures.outage()).keySet();
        return !acting(membership.votes(), resets, new ArrayList<>()).isEmpty();
    }

    /// Adds the remote nodes that the scheduler fences because their connection can run nowhere, or is disabled.
    public FencingPlan withStranded(FencingPlan plan, List<String> scheduled, List<Node> disabled) {
        List<BitSet> partitions = plan.membership().partitions();
        List<Duty> all = new ArrayList<>(plan.duties());
        if (!partitions.isEmpty() && (plan.isQuorate() || all.isEmpty())) {
            BitSet partition = partitions.get(plan.winner().orElse(0));
            disabled.forEach(remote -> duties.add(plan.failures().condition(), remote, partition, FencingPlan.Cause.DISABLED,
                    plan.failures().outage(), all));
            scheduled.stream().flatMap(name -> facts.nodes().find(name).stream()).filter(node -> node.kind() == Node.Kind.REMOTE)
                    .forEach(remote -> duties.add(plan.failures().condition(), remote, partition, FencingPlan.Cause.STRANDED,
                            plan.failures().outage(), all));
        }
        List<Warning> warnings = new ArrayList<>(plan.warnings());
        List<Duty> added = all.subList(plan.duties().size(), all.size());
        selfReset.sparedRemotes(added, plan.failures().outage()).ifPresent(warnings::add);
        warnings.addAll(new MissedWriters(facts, plan.failures()).after(added));
        boolean strands = all.stream().anyMatch(duty -> duty.cause() == FencingPlan.Cause.STRANDED);
        List<Duty> ordered = strands ? order.inTurn(all, plan.failures().condition().stuck()) : all;
        List<String> fenced = ordered.stream().filter(Duty::isPossible).map(duty -> duty.target().name()).toList();
        List<String> unfenced = ordered.stream().filter(duty -> !duty.isPossible() && duty.cause() != FencingPlan.Cause.DISABLED)
                .map(duty -> duty.target().name()).toList();
        return new FencingPlan(plan.failures(), plan.membership(), plan.acting(), plan.winner(), ordered, plan.unfenced(),
                plan.situation().withFencing(fenced, unfenced), warnings);
    }

    private void waiting(ClusterCondition before, List<PartitionVotes> partitions, List<Duty> duties, List<Warning> warnings) {
        Set<String> fenced = duties.stream().filter(Duty::isPossible).map(duty -> duty.target().name()).collect(Collectors.toSet());
        List<String> waiting = partitions.stream().flatMap(partition -> partition.members().stream())
                .filter(member -> !member.quorate() && !fenced.contains(member.node()))
                .flatMap(member -> locks.on(before, member.node())).distinct().toList();
        if (!waiting.isEmpty()) {
            warnings.add(new Warning.StorageWaits(waiting));
        }
        locks.awaitingFencing(before, partitions, duties).ifPresent(warnings::add);
    }

    /// A partition follows its DC, which is taken to be the member with the lowest node id.
    private List<Integer> acting(List<PartitionVotes> partitions, Set<String> resets, List<Warning> warnings) {
        List<Integer> acting = new ArrayList<>();
        for (int i = 0; i < partitions.size(); i++) {
            PartitionVotes partition = partitions.get(i);
            if (partition.isDivided()) {
                warnings.add(new Warning.Disagreement(partition.reason()));
            }
            if ((partition.members().getFirst().quorate() || policy == QuorumLoss.IGNORE) && partition.nodes().stream().noneMatch(resets::contains)) {
                acting.add(i);
            }
        }
        return acting;
    }

    private Situation situation(ClusterCondition before, Outage outage, Failures failures, BitSet wereUp, BitSet partition, boolean quorum, List<Duty> duties,
                                Set<String> silent) {
        Set<String> gone = new HashSet<>(failures.left());
        Set<String> stuck = new HashSet<>();
        duties.forEach(duty -> (duty.isPossible() ? gone : stuck).add(duty.target().name()));
        BitSet lost = (BitSet) wereUp.clone();
        lost.andNot(partition);
        if (quorum && !facts.fencing().isEnabled()) {
            gone.addAll(members.names(lost));
        }
        if (!quorum) {
            stuck.addAll(members.names(lost));
        }
        BitSet returned = (BitSet) partition.clone();
        returned.andNot(wereUp);
        BitSet unstuck = members.numbers(before.stuck());
        unstuck.and(partition);
        returned.or(unstuck);
        Set<String> failing = new HashSet<>(failures.crashed());
        failing.addAll(upkeep.ticketlessMachines(before));
        failing.removeAll(silent);
        failing.addAll(failures.unstarted());
        Set<String> banned = upkeep.banned(before, outage);
        banned.addAll(before.running().startedInVain(before.placement(), node -> !gone.contains(node) && !stuck.contains(node)
                && !before.down().contains(node) && !before.standby().contains(node) && facts.nodes().find(node).filter(outage::works).isPresent()));
        banned.removeAll(silent);
        return new Situation(new HashSet<>(members.names(returned)), gone, failures.left(), stuck, before.standby(), before.maintenance(), before.tickets(),
                banned, failing, silent, quorum);
    }

    public FencingOutcome result(FencingPlan.Duty duty) {
        if (duty.behind().isPresent()) {
            return new FencingOutcome(duty.target().name(), duty.target().element(), Optional.empty(), Optional.empty(), List.of(), false,
                    new FencingReason.Behind(duty.behind().get().name(), order.words()));
        }
        Optional<Integer> level = duty.outlook().level().flatMap(found -> Numbers.integer(found.index()));
        List<Attempt> tried = duty.outlook().failed();
        FencingReason reason = tried.isEmpty() ? new FencingReason.Due(duty.cause())
                : tried.getFirst().devices().isEmpty() ? new FencingReason.NoDevice(tried.getFirst()) : new FencingReason.Tried(tried);
        return new FencingOutcome(duty.target().name(), duty.target().element(), duty.outlook().executor().map(Node::name), level, duty.outlook().devices(),
                duty.outlook().possible(), reason);
    }
}
