package org.quorate.simulate.schedule;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.quorate.analysis.Facts;
import org.quorate.model.NvSet;
import org.quorate.text.Names;

/// Converts the `#health` attributes of a node into a score, by the cluster's `node-health-strategy`.
///
/// Source: lib/pacemaker/pcmk_sched_nodes.c (`pcmk__apply_node_health`), lib/pengine/common.c (`pe__health_strategy`)
public final class HealthScores {

    private static final String PREFIX = "#health";

    private final Function<String, Optional<String>> properties;
    private final String strategy;

    public HealthScores(Function<String, Optional<String>> properties) {
        this.properties = properties;
        strategy = properties.apply("node-health-strategy").orElse("none").toLowerCase(Locale.ROOT);
    }

    /// Returns the health attributes in the configuration of a node.
    public static Map<String, String> configured(Facts facts, String node) {
        Map<String, String> values = new TreeMap<>();
        List<NvSet> sets = facts.nodes().attributes(node);
        sets.stream().flatMap(set -> set.pairs().stream()).filter(pair -> pair.name().startsWith(PREFIX))
                .forEach(pair -> NvSet.text(sets, pair.name()).ifPresent(value -> values.put(pair.name(), value)));
        return values;
    }

    /// Whether its configured health keeps resources off some cluster node.
    public static boolean excludesClusterNode(Facts facts) {
        HealthScores health = new HealthScores(facts.topology().cluster()::property);
        return facts.nodes().clusterNodes().stream().anyMatch(node -> !health.causesOfExclusion(configured(facts, node.name())).isEmpty());
    }

    public boolean applies() {
        return List.of("migrate-on-red", "only-green", "progressive", "custom").contains(strategy);
    }

    /// @param attributes all of one node, sorted by name
    public int total(Map<String, String> attributes) {
        int health = strategy.equals("progressive") ? property("node-health-base", "0") : 0;
        for (Map.Entry<String, String> attribute : attributes.entrySet()) {
            if (attribute.getKey().startsWith(PREFIX)) {
                health = Scores.add(health, score(attribute.getValue()));
            }
        }
        return health;
    }

    /// Returns the attributes with a negative score if the node's total is negative; otherwise none.
    public Map<String, String> causesOfExclusion(Map<String, String> attributes) {
        Map<String, String> causes = new TreeMap<>(attributes);
        boolean isExcluded = applies() && total(causes) < 0;
        causes.entrySet().removeIf(each -> !isExcluded || !each.getKey().startsWith(PREFIX) || score(each.getValue()) >= 0);
        return causes;
    }

    /// Returns a sentence such as `alder is marked as unhealthy: #health-cpu=red.`
    public static String sentence(String node, Map<String, String> causes) {
        return "%s is marked as unhealthy: %s.".formatted(node, Names.withValues(causes));
    }

    private int score(String value) {
        boolean isWeighted = strategy.equals("progressive") || strategy.equals("custom");
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "red" -> isWeighted ? property("node-health-red", "-INFINITY") : -Scores.INFINITY;
            case "yellow" -> isWeighted ? property("node-health-yellow", "0") : strategy.equals("only-green") ? -Scores.INFINITY : 0;
            case "green" -> isWeighted ? property("node-health-green", "0") : 0;
            default -> Scores.of(value);
        };
    }

    private int property(String name, String preset) {
        return Scores.of(properties.apply(name).orElse(preset));
    }
}
