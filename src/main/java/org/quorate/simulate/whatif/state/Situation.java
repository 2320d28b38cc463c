package org.quorate.simulate.whatif.state;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.NodeState;

/// What the scheduler has to know of a moment: which nodes take part, which are gone and how, what can run nowhere. Two moments that
/// are equal in this have the same placement.
///
/// @param returned nodes that take part again
/// @param gone     nodes that are off for sure: fenced, or shut down in order
/// @param left     those of them that were shut down in order
/// @param stuck    nodes that are lost and cannot be fenced
/// @param banned   resources that can run nowhere
/// @param failing  resources that have failed where they run and are recovered
/// @param silent   what has died where it ran without anybody noticing: it stays in its place, dead
public record Situation(Set<String> returned, Set<String> gone, Set<String> left, Set<String> stuck, Set<String> standby, Set<String> maintenance, Set<String> tickets,
                        Set<String> banned, Set<String> failing, Set<String> silent, boolean quorum) {

    public Situation {
        returned = Set.copyOf(returned);
        gone = Set.copyOf(gone);
        left = Set.copyOf(left);
        stuck = Set.copyOf(stuck);
        standby = Set.copyOf(standby);
        maintenance = Set.copyOf(maintenance);
        tickets = Set.copyOf(tickets);
        banned = Set.copyOf(banned);
        failing = Set.copyOf(failing);
        silent = Set.copyOf(silent);
    }

    /// The same as far as some resources do not count.
    public Situation without(Set<String> resources) {
        if (banned.stream().noneMatch(resources::contains)) {
            return this;
        }
        Set<String> rest = new HashSet<>(banned);
        rest.removeAll(resources);
        return new Situation(returned, gone, left, stuck, standby, maintenance, tickets, rest, failing, silent, quorum);
    }

    /// Returns the state after a transition, in which the nodes were fenced or have shut down.
    public ClusterState after(ClusterState before, Assignment plan) {
        ClusterState state = before.running(plan).without(gone);
        Map<String, UnaryOperator<NodeState>> connected = new LinkedHashMap<>();
        for (String name : state.problem().nodeNames()) {
            if (state.node(name).online() && state.node(name).standby() != standby.contains(name) && !before.node(name).online()) {
                connected.put(name, now -> now.resting(standby.contains(name), now.maintenance()));
            }
        }
        return connected.isEmpty() ? state : state.with(connected);
    }

    /// Whether a plan uses a remote or guest node whose standby the scheduler sees only after it has connected.
    public boolean overlooksStandby(ClusterState before, Assignment plan) {
        return !standby.isEmpty() && plan.places().values().stream().flatMap(placed -> placed.runsOn().stream())
                .anyMatch(node -> standby.contains(node) && before.node(node).isOff());
    }

    /// Returns the state from which the scheduler plans the recovery. Lost nodes are not fenced yet.
    public ClusterState in(ClusterCondition condition) {
        ClusterState before = condition.running();
        Map<String, UnaryOperator<NodeState>> nodes = new LinkedHashMap<>();
        returned.forEach(node -> nodes.put(node, _ -> NodeState.UP));
        List<String> lost = gone.stream().filter(node -> !left.contains(node)).toList();
        ClusterState leaving = before.with(nodes).shuttingDown(left);
        ClusterState state = (quorum ? leaving.missing(lost) : leaving.without(lost)).losing(stuck);
        Map<String, UnaryOperator<NodeState>> rest = new LinkedHashMap<>();
        state.problem().nodeNames().forEach(name -> {
            NodeState now = state.node(name);
            if (now.standby() != standby.contains(name) || now.maintenance() != maintenance.contains(name)) {
                rest.put(name, each -> each.resting(standby.contains(name), maintenance.contains(name)));
            }
        });
        List<String> failed = failing.stream().map(instance -> condition.numberedIn(state, instance)).toList();
        return withBans(state.with(rest).granting(tickets).failing(failed), condition)
                .quorate(quorum).beyondFencing(stuck);
    }

    /// An instance whose failure is unnoticed stays, whichever number it has in the state.
    public ClusterState withBans(ClusterState state, ClusterCondition condition) {
        Set<String> all = new HashSet<>(banned);
        all.addAll(silent);
        silent.forEach(instance -> all.remove(condition.numberedIn(state, instance)));
        return state.banning(all.stream().filter(each -> banned.contains(each) || isOfBannedClone(each)).toList());
    }

    private boolean isOfBannedClone(String instance) {
        return banned.stream().map(Assignment::resource).anyMatch(Assignment.resource(instance)::equals);
    }

    /// Whether a node is gone, or is lost and cannot be fenced.
    public boolean isAbsent(String node) {
        return gone.contains(node) || stuck.contains(node);
    }

    /// Adds nodes that are fenced, and nodes whose fencing fails.
    public Situation withFencing(List<String> fenced, List<String> unfenced) {
        Set<String> allGone = new HashSet<>(gone);
        allGone.addAll(fenced);
        unfenced.forEach(allGone::remove);
        Set<String> allStuck = new HashSet<>(stuck);
        allStuck.addAll(unfenced);
        return new Situation(returned, allGone, left, allStuck, standby, maintenance, tickets, banned, failing, silent, quorum);
    }
}
