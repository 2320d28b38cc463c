package org.quorate.simulate.whatif.state;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.replicas.PromotionScores;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.model.Numbers;
import org.quorate.model.Replica;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.Role;

/// Calculates the promotion scores that one resource's agent sets at a moment, from the catalogue's statements. A promotion that the agent
/// would refuse gets -INFINITY.
public final class ReplicaScores {

    private final ReplicaState replicas;
    private final ReplicaSet set;
    private final ClusterState state;
    private final PromotionScores scores;
    /// Sorted by node. Instances that are about to stop for a standby are left out.
    private final Map<String, Role> roles;

    public ReplicaScores(ReplicaState replicas, ClusterState state) {
        this.replicas = replicas;
        this.state = state;
        set = replicas.set();
        scores = PromotionScores.of(set.agent());
        roles = state.roles(replicas.resource());
        roles.keySet().removeIf(node -> state.node(node).standby() && !state.node(node).maintenance());
    }

    public Set<String> running() {
        return roles.keySet();
    }

    public Optional<String> promoted() {
        return running().stream().filter(node -> roles.get(node) == Role.PROMOTED).findFirst();
    }

    /// Whether the database runs on all nodes of a node's site. On a worker, a standby stops only the cluster's instance.
    boolean isUp(String node) {
        return set.site(node).stream().allMatch(
                each -> roles.containsKey(each) || (set.isWorker(each) && state.node(each).online() && state.node(each).standby()));
    }

    /// Returns the cluster state with the scores as node attributes.
    ClusterState applied() {
        ClusterState scored = state;
        for (String node : state.problem().nodeNames()) {
            if (state.node(node).online() && (roles.containsKey(node) || replicas.members().contains(node))) {
                Map<String, String> attributes = new HashMap<>(isUp(node) ? Map.of() : set.workerAttributes());
                boolean keepsScore = promoted().isEmpty() && state.isUnfit(replicas.resource(), node);
                if (!keepsScore && (roles.get(node) != Role.PROMOTED || !isUp(node))) {
                    attributes.put("master-" + replicas.resource(), score(node));
                } else if (!keepsScore && state.promotionScore(replicas.resource(), node) > 0) {
                    // A score from a cluster status can have another scale than those of the replicas.
                    attributes.put("master-" + replicas.resource(), scores.promoted());
                }
                scored = scored.withAttributes(node, attributes);
            }
        }
        return scored;
    }

    private String score(String node) {
        return running().containsAll(replicas.awaited()) ? ownScore(node) : ReplicaSet.NEVER;
    }

    private String ownScore(String node) {
        if (!isUp(node)) {
            boolean catchesUp = set.site(node).size() == 1 && !state.node(node).standby()
                    && promoted().filter(primary -> replicas.areLinked(primary, node)).isPresent();
            return catchesUp && scores.failed().isEmpty() ? currentScore(node) : ReplicaSet.NEVER;
        }
        if (!set.hasMajority(running())) {
            return ReplicaSet.NEVER;
        }
        if (promoted().isEmpty() && replicas.primary().equals(Optional.of(node))) {
            return scores.promoted();
        }
        if (replicas.current().contains(node) || followsPrimary(node) || replicas.primary().isEmpty()
                || set.limit(node).filter(ReplicaScores::refuses).isPresent()) {
            return replicas.primary().isEmpty() && replicas.cut().contains(node) ? staleScore(node) : currentScore(node);
        }
        return staleScore(node);
    }

    /// Whether a running replica catches up, because it reaches a primary that has served throughout.
    private boolean followsPrimary(String node) {
        boolean continues = !replicas.isPrimaryLost() && promoted().equals(replicas.primary());
        return continues && promoted().filter(replicas.current()::contains).filter(primary -> replicas.areLinked(primary, node))
                .isPresent();
    }

    private String currentScore(String node) {
        Comparator<String> order = Comparator.comparingInt((String each) -> -state.permanentScore(replicas.resource(), each))
                .thenComparing(Comparator.naturalOrder());
        long rank = running().stream().filter(other -> order.compare(other, node) < 0 && roles.get(other) != Role.PROMOTED).count();
        return set.limit(node).orElseGet(() -> plus(scores.replica(), -rank * set.score("step").flatMap(Numbers::integer).orElse(0)));
    }

    private String staleScore(String node) {
        int rank = replicas.absent().indexOf(node);
        return set.score("absent").filter(_ -> rank >= 0).map(score -> plus(score, rank)).or(() -> set.score("stale"))
                .orElse(ReplicaSet.NEVER);
    }

    private static String plus(String score, long more) {
        return Numbers.integer(score).map(number -> String.valueOf(number + more)).orElse(score);
    }

    private static boolean refuses(String score) {
        return score.startsWith("-");
    }

    /// Whether the agent would promote a replica with current data if the primary's node failed now.
    public boolean canFailOver() {
        Set<String> others = new HashSet<>(running());
        promoted().ifPresent(others::remove);
        return set.hasMajority(others) && others.stream().anyMatch(node -> replicas.current().contains(node) && !refuses(score(node)));
    }

    /// Whether the primary has synchronous replicas, but reaches none of them.
    public boolean commitsWait() {
        List<String> synchronous = replicas.members().stream()
                .filter(node -> set.mode(node) == Replica.Mode.SYNCHRONOUS && roles.get(node) != Role.PROMOTED).toList();
        return set.agent().is(AgentTrait.WAITS_FOR_REPLICA) && !synchronous.isEmpty()
                && synchronous.stream().noneMatch(node -> roles.containsKey(node) && replicas.current().contains(node));
    }

    /// Returns the agent's reason for promoting none of the running instances, apart from the replicas that it waits for.
    public Optional<ReplicaRisk> refusal() {
        if (running().isEmpty() || running().stream().anyMatch(node -> !refuses(ownScore(node)))) {
            return Optional.empty();
        }
        return Optional.of(!set.hasMajority(running()) ? ReplicaRisk.NO_REPLICA_MAJORITY
                : running().stream().noneMatch(this::isUp) ? ReplicaRisk.NO_COMPLETE_SITE : ReplicaRisk.NO_CURRENT_REPLICA);
    }
}
