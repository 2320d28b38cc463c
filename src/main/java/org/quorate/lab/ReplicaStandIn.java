package org.quorate.lab;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.replicas.PromotionScores;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.model.Numbers;

/// Tracks which replicas of a promotable resource have current data, and scores them by the agent catalogue, as predictions do.
final class ReplicaStandIn {

    private final ReplicaSet set;
    private final PromotionScores scores;
    private final Set<String> running = new TreeSet<>();
    private final Set<String> current = new HashSet<>();
    private final Set<String> cut = new HashSet<>();
    /// The nodes on which the primary has failed.
    private final Set<String> failed = new HashSet<>();
    /// The node that is promoted, or was promoted last.
    private Optional<String> primary = Optional.empty();
    private boolean isPromoted;

    ReplicaStandIn(ReplicaSet set) {
        this.set = set;
        scores = PromotionScores.of(set.agent());
        set.nodes().stream().filter(set::isRecordedAsStale).forEach(cut::add);
    }

    void update(List<LabState.Instance> instances, LabNetwork network) {
        running.clear();
        instances.forEach(each -> running.add(each.node()));
        Optional<String> promoted = instances.stream().filter(LabState.Instance::promoted).map(LabState.Instance::node).findFirst();
        isPromoted = promoted.isPresent();
        if (promoted.isPresent()) {
            primary = promoted;
            List<String> following = running.stream().filter(node -> isUp(node) && follows(node, promoted.get(), network)).toList();
            current.clear();
            current.addAll(following);
            failed.removeAll(current);
        } else if (set.agent().is(AgentTrait.STALE_AFTER_STOP)) {
            current.removeIf(node -> !isUp(node));
        }
    }

    void setLink(String node, boolean isCut) {
        set.site(node).forEach(cut::remove);
        if (isCut) {
            cut.add(node);
        }
    }

    /// Returns the primary if it fails together with this node of its site.
    Optional<String> crashed(String node) {
        Optional<String> leader = primary.filter(each -> isPromoted && set.site(each).contains(node));
        leader.ifPresent(failed::add);
        return leader;
    }

    boolean refusesStart(String node) {
        return scores.rejoining().isPresent() && failed.contains(node) && !primary.equals(Optional.of(node));
    }

    void repair() {
        failed.clear();
    }

    Map<String, String> attributes(String node) {
        Map<String, String> attributes = new HashMap<>();
        if (running.contains(node) || failed.contains(node)) {
            attributes.put("master-" + set.resource().name(), score(node));
            attributes.putAll(set.isWorker(node) || !isUp(node) ? set.workerAttributes() : Map.of());
        }
        return attributes;
    }

    private String score(String node) {
        if (failed.contains(node) && scores.failed().isPresent()) {
            return scores.failed().get();
        }
        if (primary.or(set::primary).equals(Optional.of(node)) && (isPromoted || failed.contains(node) || set.hasMajority(running))) {
            return scores.promoted();
        }
        if ((primary.isEmpty() && set.primary().isPresent()) || !isUp(node) || !set.hasMajority(running)) {
            return ReplicaSet.NEVER;
        }
        if (set.hasKnownRules() && (primary.isEmpty() ? cut.contains(node) : !current.contains(node))) {
            return set.score("stale").orElse(ReplicaSet.NEVER);
        }
        long rank = running.stream().filter(other -> other.compareTo(node) < 0 && !primary.equals(Optional.of(other))).count();
        long step = set.score("step").flatMap(Numbers::integer).orElse(0);
        return set.limit(node).or(() -> Numbers.integer(scores.replica()).map(score -> String.valueOf(score - rank * step)))
                .orElse(scores.replica());
    }

    private boolean isUp(String node) {
        return running.containsAll(set.site(node));
    }

    /// A primary that has lost contact with a replica's part of the cluster cannot record there that the replica is stale.
    private boolean follows(String replica, String leader, LabNetwork network) {
        if (set.site(leader).contains(replica)) {
            return true;
        }
        boolean isCut = Stream.concat(set.site(leader).stream(), set.site(replica).stream()).anyMatch(cut::contains);
        return !isCut && (network.canReplicate(set.resource(), leader, replica)
                || (current.contains(replica) && !network.areInContact(leader, replica)));
    }
}
