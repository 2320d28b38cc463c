package org.quorate.simulate.whatif.state;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.RestartNeed;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.model.Replica;
import org.quorate.model.Score;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.Role;

/// The state of one resource's replicas between events.
///
/// @param primary       the node that is promoted, or was promoted last
/// @param isPrimaryLost whether that node has failed while it was promoted
/// @param current       the nodes whose replicas have followed that primary throughout
/// @param absent        the other nodes, as far as the primary has not seen them fall behind; the oldest data first
/// @param members       the nodes that have ever run the resource
/// @param cut           the nodes whose replication link is cut
/// @param awaited       the nodes whose replicas must run before the agent promotes one again
public record ReplicaState(ReplicaSet set, Optional<String> primary, boolean isPrimaryLost, Set<String> current, List<String> absent,
        Set<String> members, Set<String> cut, Set<String> awaited) {

    /// A running replica that its agent reports as out of sync stays so until its link is restored.
    static ReplicaState at(ReplicaSet set, ClusterState state) {
        String resource = set.resource().name();
        Map<String, Role> roles = state.roles(resource);
        Map<Boolean, Set<String>> stale = roles.keySet().stream().collect(Collectors.partitioningBy(
                node -> roles.get(node) != Role.PROMOTED && set.hasKnownRules() && !set.isWorker(node)
                        && isReportedAsStale(set, node, state.promotionScore(resource, node)),
                Collectors.toSet()));
        return new ReplicaState(set, set.primary(), false, stale.getOrDefault(false, Set.of()), List.of(), roles.keySet(),
                stale.getOrDefault(true, Set.of()), Set.of()).after(state, Set.of());
    }

    /// The score decides, because a record in the design can be older than the cluster status.
    private static boolean isReportedAsStale(ReplicaSet set, String node, int score) {
        boolean hasStaleScore = score < 0 || set.score("stale").filter(stale -> new Score(stale).orZero() == score).isPresent();
        return set.isRecordedAsStale(node) ? hasStaleScore : set.limit(node).isEmpty() && score < 0;
    }

    public String resource() {
        return set.resource().name();
    }

    ReplicaState withLink(String node, boolean isCut) {
        Set<String> changed = new HashSet<>(cut);
        changed.removeAll(set.site(node));
        if (isCut) {
            changed.add(node);
        }
        return new ReplicaState(set, primary, isPrimaryLost, current, absent, members, changed, awaited);
    }

    public boolean areLinked(String one, String other) {
        return set.site(one).contains(other) || Stream.concat(set.site(one).stream(), set.site(other).stream()).noneMatch(cut::contains);
    }

    /// Returns the state once the cluster is stable, and every replica that can catch up has done so.
    ///
    /// @param lost the nodes that have failed, as opposed to those that were shut down
    ReplicaState after(ClusterState stable, Set<String> lost) {
        ReplicaScores now = new ReplicaScores(this, stable);
        Set<String> all = new HashSet<>(members);
        all.addAll(now.running());
        if (now.promoted().isEmpty()) {
            Set<String> kept = new HashSet<>(current);
            kept.removeIf(node -> set.agent().is(AgentTrait.STALE_AFTER_STOP) && !now.isUp(node));
            return new ReplicaState(set, primary, isPrimaryLost || primary.filter(lost::contains).isPresent(), kept, absent, all, cut,
                    awaited.isEmpty() && now.running().isEmpty() ? neededAfterStop(lost) : awaited);
        }
        String promoted = now.promoted().get();
        return new ReplicaState(set, now.promoted(), false,
                all.stream().filter(node -> now.isUp(node) && areLinked(promoted, node)).collect(Collectors.toSet()),
                Stream.concat(absent.stream(), current.stream().sorted(Comparator.reverseOrder()))
                        .filter(node -> !stable.node(node).online()).toList(), all, cut, Set.of());
    }

    /// Returns the replicas that the agent will wait for, now that the last ones have stopped.
    private Set<String> neededAfterStop(Set<String> lost) {
        Set<String> needed = new HashSet<>(current);
        RestartNeed need = set.restartNeed().orElse(RestartNeed.ANY);
        if (need == RestartNeed.ANY || current.isEmpty()) {
            return Set.of();
        }
        if (need == RestartNeed.CURRENT) {
            // A primary that outlives a peer has marked it as outdated.
            if (!isPrimaryLost && primary.filter(lost::contains).isEmpty()) {
                needed.removeAll(lost);
            }
        } else if (need == RestartNeed.ALL || current.stream().anyMatch(lost::contains)) {
            needed.addAll(members);
            needed.addAll(set.peers());
        }
        needed.removeIf(node -> set.mode(node) == Replica.Mode.WITNESS);
        return needed;
    }

    /// Returns the nodes, sorted, for which the running replicas still wait.
    public List<String> missing(ClusterState state) {
        if (awaited.isEmpty()) {
            return List.of();
        }
        Set<String> running = new ReplicaScores(this, state).running();
        return awaited.stream().filter(node -> !running.contains(node)).sorted().toList();
    }
}
