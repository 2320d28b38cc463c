package org.quorate.simulate.whatif.state;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Unreachable;
import org.quorate.simulate.quorum.VoteState;
import org.quorate.simulate.schedule.ClusterState;

/// How the cluster stands between two events. Immutable.
///
/// @param failed      what has failed by itself and has not returned
/// @param down        cluster nodes that were shut down or fenced, and have not returned
/// @param standby     nodes in standby
/// @param maintenance nodes in maintenance
/// @param tickets     those that are granted
/// @param split       the groups into which the cluster network is parted; none: it is whole
/// @param stuck       nodes that are lost and could not be fenced
/// @param up          cluster nodes that are up, wherever they are
/// @param votes       where the votes stand
/// @param running     what runs where, for the scheduler
/// @param placement   what runs where: instance to node
/// @param silent      what has died there without anybody noticing
/// @param owed        nodes that live and could not be fenced for what has failed on them, with its resource
/// @param former      where a database was the primary, and does not start by itself
/// @param replication the state of the replicas
/// @param unreachable the destinations that do not answer
/// @param paths       the effects of cut paths, which `running` and `replication` include
public record ClusterCondition(Set<Part> failed, Set<String> down, Set<String> standby, Set<String> maintenance, Set<String> tickets,
                               List<Set<String>> split, Set<String> stuck, Set<String> up, VoteState votes, ClusterState running, Map<String, String> placement, Set<String> silent,
                               Map<String, String> owed, Set<FormerPrimary> former, Replication replication, Set<Unreachable> unreachable, PathEffects paths) {

    public ClusterCondition {
        failed = ordered(failed);
        down = ordered(down);
        standby = ordered(standby);
        maintenance = ordered(maintenance);
        tickets = ordered(tickets);
        split = List.copyOf(split);
        stuck = ordered(stuck);
        up = ordered(up);
        silent = ordered(silent);
        former = ordered(former);
        unreachable = ordered(unreachable);
        owed = Map.copyOf(owed);
        placement = FixedPlacement.copyOf(placement);
    }

    /// The cluster nodes that count as members: they take part, or are lost and have not been fenced. One that is up after it was fenced and has not
    /// found the others is none.
    public Set<String> members() {
        Set<String> members = new LinkedHashSet<>(up);
        members.removeIf(name -> running.node(name).isOff());
        return members;
    }

    /// Whether the same parts, nodes and tickets are unavailable in both, and no failure is left over. Resources can run elsewhere.
    public boolean hasSameAbsences(ClusterCondition other) {
        return absences().equals(other.absences());
    }

    private List<Object> absences() {
        return List.of(failed, down, standby, maintenance, tickets, split, stuck, silent, former, unreachable, running.failedResources());
    }

    /// Replaces the effects of cut paths.
    public ClusterCondition withPaths(PathEffects effects) {
        if (effects.equals(paths)) {
            return this;
        }
        Replication linked = replication.withLinks(paths.cutLinks(), false).withLinks(effects.cutLinks(), true);
        return new ClusterCondition(failed, down, standby, maintenance, tickets, split, stuck, up, votes,
                running.limitedBy(effects.limits()), placement, silent, owed, former, linked, unreachable, effects);
    }

    /// Replaces the scheduler's state and the nodes in standby.
    public ClusterCondition with(ClusterState state, Set<String> inStandby) {
        return new ClusterCondition(failed, down, inStandby, maintenance, tickets, split, stuck, up, votes, state, placement, silent, owed,
                former, replication, unreachable, paths);
    }

    /// Returns the state in which a node is known to be off, and nothing has been recovered yet.
    public ClusterCondition withFenced(String node) {
        Set<String> off = new LinkedHashSet<>(down);
        if (up.contains(node)) {
            off.add(node);
        }
        return new ClusterCondition(failed, off, standby, maintenance, tickets, split, stuck, up, votes, running.without(List.of(node)),
                placement, silent, owed, former, replication, unreachable, paths);
    }

    public ClusterCondition withoutFailureOf(Part part) {
        Set<Part> others = new LinkedHashSet<>(failed);
        others.remove(part);
        return new ClusterCondition(others, down, standby, maintenance, tickets, split, stuck, up, votes, running, placement, silent, owed,
                former, replication, unreachable, paths);
    }

    public Outage outage(Facts facts) {
        return FaultTree.of(facts).outage(failed, unreachable);
    }

    /// What the scheduler calls an instance of the placement.
    String numberedIn(ClusterState state, String instance) {
        String node = placement.get(instance);
        return node == null ? instance : state.numbered(instance, node);
    }

    public boolean isBlocked(String instance) {
        return running.isBlocked(numberedIn(running, instance));
    }

    /// Returns the scheduler's state in a partition that has lost all other cluster nodes, and quorum.
    public ClusterState withoutQuorum(List<String> partition) {
        return running.losing(up.stream().filter(node -> !partition.contains(node)).toList()).quorate(false);
    }

    private static <T> Set<T> ordered(Set<T> set) {
        return Collections.unmodifiableSet(new LinkedHashSet<>(set));
    }
}
