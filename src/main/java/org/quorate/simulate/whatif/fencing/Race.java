package org.quorate.simulate.whatif.fencing;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.availability.FenceDelays;
import org.quorate.analysis.fencing.availability.FencingTimes;
import org.quorate.analysis.fencing.effect.FenceEffect;
import org.quorate.analysis.fencing.effect.FenceEffects;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Members;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.NodePriorities;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Warning;

/// Several partitions that all go on shoot at each other: the one whose shot has to wait least survives.
///
/// Source: Pacemaker Explained, Fencing, `pcmk_delay_base`, `pcmk_delay_max`; Cluster Options, `priority-fencing-delay`
public final class Race {

    private final Facts facts;

    public Race(Facts facts) {
        this.facts = facts;
    }

    /// @param partition by its place in the list
    /// @param least     the shortest wait before its first shot, in ms
    /// @param most      the longest
    /// @param failing   the typical time that its failed levels take before that
    /// @param timeouts  the longest time that they can take
    /// @param pretends  whether a device reports a success without fencing its target
    private record Shot(int partition, long least, long most, long failing, long timeouts, boolean pretends) {
        long typical() {
            return least + failing;
        }

        /// A level can fail at once or only at its timeout. Levels that fail on both sides are taken to last equally long.
        boolean isCertainlyBefore(Shot other) {
            return most + Math.max(0, timeouts - other.timeouts) < other.least && most + failing < other.typical();
        }
    }

    /// Which of the partitions that go on survives; what is uncertain about it is added to the warnings.
    int winner(List<Integer> acting, List<BitSet> partitions, Members members, ClusterCondition before, Outage outage,
            List<Warning> warnings) {
        List<Shot> shots = acting.stream().map(i -> shot(i, acting, partitions, members, before, outage))
                .sorted(Comparator.comparingLong(Shot::typical).thenComparingLong(Shot::most).thenComparingInt(Shot::partition)).toList();
        Shot first = shots.getFirst();
        Shot second = shots.get(1);
        List<String> winner = members.names(partitions.get(first.partition()));
        if (first.least() == Long.MAX_VALUE) {
            warnings.add(new Warning.NobodyCanFence(startedTwice(before, shots.stream().anyMatch(Shot::pretends))));
        } else if (second.least() == Long.MAX_VALUE) {
            warnings.add(new Warning.OnlyOneCanFence(winner));
        } else if (first.isCertainlyBefore(second)) {
            warnings.add(new Warning.OneFencesFirst(winner));
        } else if (first.most() > first.least() || second.most() > second.least()) {
            warnings.add(new Warning.RandomRace(winner));
        } else {
            warnings.add(new Warning.FencingRace(winner));
        }
        return first.partition();
    }

    /// Returns the resources that each partition starts although it cannot fence the others. A plain clone runs in each already.
    private List<String> startedTwice(ClusterCondition before, boolean pretends) {
        SchedulingProblem problem = before.running().problem();
        boolean isUnprotected = pretends || !facts.fencing().isEnabled();
        Set<String> twice = new LinkedHashSet<>();
        for (String instance : before.placement().keySet()) {
            boolean isExclusive = problem.cloneOf(instance).isEmpty() || problem.isPromotable(instance);
            boolean isInternal = problem.isConnection(instance)
                    || facts.topology().named(Primitive.class, Assignment.resource(instance)).filter(facts::isFenceDevice).isPresent();
            if (!isInternal && (isUnprotected || isExclusive && !problem.requiresFencing(instance))) {
                twice.add(problem.configured(instance));
            }
        }
        return List.copyOf(twice);
    }

    private Shot shot(int self, List<Integer> acting, List<BitSet> partitions, Members members, ClusterCondition before, Outage outage) {
        List<Node> shooters = members.nodes(partitions.get(self));
        long least = Long.MAX_VALUE;
        long most = Long.MAX_VALUE;
        List<Long> failing = new ArrayList<>();
        List<Long> timeouts = new ArrayList<>();
        boolean pretends = false;
        for (int other : acting) {
            for (Node target : other == self ? List.<Node>of() : members.nodes(partitions.get(other))) {
                FenceAvailability.Outlook outlook =
                        FenceAvailability.of(facts).withPlacement(before.placement()).outlook(target, shooters, outage);
                boolean misses = outlook.possible() && FenceEffects.of(facts).on(target, outlook.devices()) instanceof FenceEffect.Misses;
                pretends |= misses;
                if (outlook.possible() && !misses) {
                    FenceDelays.Wait wait = FenceDelays.of(facts).until(outlook.devices(), target);
                    long priority = priorityDelay(target, shooters.size(), before.running());
                    List<FencingTimes.Failure> failures = new FencingTimes(facts).failures(outlook.failed(), target.name());
                    failing.add(failures.stream().mapToLong(each -> each.typical() - each.delay()).sum());
                    timeouts.add(failures.stream().mapToLong(each -> each.bound() - each.delay()).sum());
                    least = Math.min(least, wait.least() + priority);
                    most = Math.min(most, wait.most() + priority);
                }
            }
        }
        return new Shot(self, least, most, failing.stream().min(Long::compare).orElse(0L),
                timeouts.stream().min(Long::compare).orElse(0L), pretends);
    }

    /// It protects the node that runs what matters most, and only from a partition of at most half of the nodes.
    ///
    /// Source: lib/pengine/pe_actions.c (`node_priority_fencing_delay`)
    public long priorityDelay(Node target, int shooters, ClusterState running) {
        List<String> members = facts.nodes().clusterNodes().stream().map(Node::name).toList();
        if (FenceDelays.of(facts).byPriority() == 0 || shooters * 2 > members.size()) {
            return 0;
        }
        return NodePriorities.of(running).isHighest(target.name(), members) ? FenceDelays.of(facts).byPriority() : 0;
    }
}
