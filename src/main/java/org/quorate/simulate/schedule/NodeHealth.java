package org.quorate.simulate.schedule;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.model.CibBoolean;

/// What nodes' health attributes add to everybody's scores.
///
/// Source: lib/pacemaker/pcmk_sched_nodes.c (`pcmk__apply_node_health`), lib/pengine/common.c (`pe__health_strategy`)
final class NodeHealth {

    private final ClusterOptions options;
    private final List<SchedulerNode> nodes;
    private final NodeAttributes attributes;

    NodeHealth(ClusterOptions options, List<SchedulerNode> nodes, NodeAttributes attributes) {
        this.options = options;
        this.nodes = nodes;
        this.attributes = attributes;
    }

    void apply(List<Item> top, LocationReading locations) {
        HealthScores scores = new HealthScores(options::value);
        if (!scores.applies()) {
            return;
        }
        for (SchedulerNode node : nodes) {
            Map<String, String> all = new TreeMap<>(node.attributes());
            all.putAll(attributes.transientOnes(node.index()));
            int health = scores.total(all);
            if (health != 0) {
                add(top, locations, node, health);
            }
        }
    }

    private void add(List<Item> top, LocationReading locations, SchedulerNode node, int health) {
        for (Item item : top) {
            boolean immune = health < 0 && CibBoolean.isTrue(item.meta.getOrDefault("allow-unhealthy-nodes", "false"));
            if (!immune) {
                int[] scores = new int[nodes.size()];
                Arrays.fill(scores, Scores.ABSENT);
                scores[node.index()] = health;
                locations.add(new Location("", item, Role.UNKNOWN, Location.Discovery.ALWAYS, scores));
            }
        }
    }
}
