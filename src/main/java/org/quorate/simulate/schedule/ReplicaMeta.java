package org.quorate.simulate.schedule;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.analysis.replicas.ReplicaSet;

/// Passes the design's replicas to the scheduler, which reads only a CIB, as meta attributes that are never exported.
final class ReplicaMeta {

    private static final String PRIMARY = "replica-primary";
    private static final String SCORE = "replica-score-";
    private static final String SETS = "replica-sets-";

    private ReplicaMeta() {
    }

    static Map<String, String> of(ReplicaSet set) {
        Map<String, String> meta = new LinkedHashMap<>();
        set.primary().ifPresent(node -> meta.put(PRIMARY, node));
        for (String node : set.nodes()) {
            set.score("stale").filter(_ -> set.isRecordedAsStale(node)).or(() -> set.limit(node))
                    .ifPresent(score -> meta.put(SCORE + node, score));
            if (set.isWorker(node)) {
                set.workerAttributes().forEach((name, value) -> meta.put(SETS + node + "-" + name, value));
            }
        }
        return meta;
    }

    /// Returns the promotion score of an unpromoted instance.
    static String score(Item item, String node) {
        return item.meta.getOrDefault(SCORE + node, item.scores.replica());
    }

    /// Returns the node attributes that a running instance sets.
    static Map<String, String> attributes(Item item, String node) {
        return item.sets.isEmpty() ? item.sets : item.sets.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey,
                each -> item.meta.getOrDefault(SETS + node + "-" + each.getKey(), each.getValue())));
    }

    /// Makes the scheduler choose the design's primary for each clone that has no promoted instance yet.
    static ClusterState preferringPrimaries(ClusterState state) {
        ClusterState preferred = state;
        for (Item item : state.problem().items) {
            String node = item.meta.get(PRIMARY);
            if (node != null && !state.roles(item.base).containsValue(Role.PROMOTED)) {
                preferred = preferred.withAttributes(node, Map.of("master-" + item.base, String.valueOf(Scores.INFINITY - 1)));
            }
        }
        return preferred;
    }
}
