package org.quorate.analysis;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.model.CibBoolean;
import org.quorate.model.CibRule;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;

/// The scores that location constraints and the kinds of nodes give to a resource, before colocations: what
/// `crm_simulate -s` would show for a resource that nothing depends on. Each resource for itself: what holds for a group or
/// clone as a whole is in [Locations].
public final class Preferences {

    private final Facts facts;
    private final RuleMatch rules;
    private final LocationIndex constraints;
    /// of what no constraint speaks of, and of what never runs on remote and guest nodes besides
    private final NodeScores everywhere;
    private final NodeScores onClusterNodes;
    private final int[] remote;
    /// many resources have the same rules, such as that which keeps virtual machines on cluster nodes
    private final Map<List<CibRule>, Map<String, Integer>> byRules = new ConcurrentHashMap<>();

    private Preferences(Facts facts) {
        this.facts = facts;
        rules = new RuleMatch(facts.nodes(), facts.toldAttributes(), facts.topology().cluster());
        constraints = LocationIndex.of(facts.topology(), facts.resources());
        boolean symmetric = facts.topology().cluster().property("symmetric-cluster").map(value -> !CibBoolean.isFalse(value)).orElse(true);
        everywhere = NodeScores.of(facts.nodes(), symmetric);
        remote = everywhere.places(this::isRemote);
        onClusterNodes = everywhere.copy();
        onClusterNodes.ruleOut(remote);
    }

    static Preferences of(Facts facts) {
        return new Preferences(facts);
    }

    private boolean isRemote(String node) {
        return facts.nodes().find(node).filter(Node::isClusterNode).isEmpty();
    }

    public NodeScores scores(Resource resource) {
        List<LocationConstraint> locations = constraints.on(List.of(resource));
        boolean clusterNodesOnly = facts.resources().primitives(resource).anyMatch(Preferences::runsOnClusterNodesOnly);
        if (locations.isEmpty()) {
            return clusterNodesOnly ? onClusterNodes : everywhere;
        }
        NodeScores scores = everywhere.copy();
        Set<String> exclusive = new HashSet<>();
        boolean anyExclusive = false;
        for (LocationConstraint location : locations) {
            Map<String, Integer> points = points(location);
            points.forEach(scores::add);
            if (location.discovery().equals(Optional.of("exclusive"))) {
                anyExclusive = true;
                exclusive.addAll(points.keySet());
            }
        }
        if (anyExclusive) {
            scores.ruleOut(scores.places(node -> !exclusive.contains(node)));
        }
        if (clusterNodesOnly) {
            scores.ruleOut(remote);
        }
        return scores;
    }

    /// Whether the scheduler keeps a resource off remote and guest nodes, whatever the constraints say: fence devices,
    /// connections to remote nodes, the VMs of guest nodes.
    ///
    /// Source: lib/pacemaker/pcmk_sched_primitive.c (`rsc_avoids_remote_nodes`)
    public static boolean runsOnClusterNodesOnly(Primitive primitive) {
        return primitive.isFenceDevice() || primitive.isRemoteConnection() || primitive.guestNode().isPresent();
    }

    /// Whether no constraint on the promoted role bans an outermost resource from a node.
    boolean allowsPromotion(Resource resource, Node node) {
        return facts.topology().all(LocationConstraint.class)
                .filter(location -> location.resources().stream().anyMatch(name -> facts.resources().isIn(name, resource)))
                .noneMatch(location -> location.role().filter(Actions::isPromoted).isPresent()
                        && points(location).getOrDefault(node.name(), 0) <= -Score.LIMIT
                        || location.place() instanceof LocationConstraint.ByRules(List<CibRule> all) && all.stream()
                                .anyMatch(rule -> rule.role().filter(Actions::isPromoted).isPresent() && rules.matches(rule, node)
                                        && score(rule, node) <= -Score.LIMIT));
    }

    /// The constraints that bear on where any of these starts, in document order.
    List<LocationConstraint> constraints(List<Resource> parts) {
        return constraints.on(parts);
    }

    Map<String, Integer> points(LocationConstraint location) {
        return switch (location.place()) {
            case LocationConstraint.OnNode(String name, Score score) -> facts.nodes().all().stream()
                    .filter(node -> node.name().equalsIgnoreCase(name)).findFirst()
                    .map(node -> Map.of(node.name(), score.orZero())).orElse(Map.of());
            case LocationConstraint.ByRules(List<CibRule> all) -> byRules.computeIfAbsent(all, this::points);
        };
    }

    private Map<String, Integer> points(List<CibRule> all) {
        Map<String, Integer> points = new LinkedHashMap<>();
        // what is said of the promoted role does not keep a resource from starting
        all.stream().filter(rule -> rule.role().filter(Actions::isPromoted).isEmpty()).forEach(rule -> facts.nodes().all().stream().filter(node -> rules.matches(rule, node))
                .forEach(node -> points.merge(node.name(), score(rule, node), Score::add)));
        return points;
    }

    /// a node that matches but lacks the attribute of `score-attribute` is closed
    private int score(CibRule rule, Node node) {
        return rule.scoreAttribute().map(name -> rules.attribute(node, name).map(value -> new Score(value).orZero()).orElse(-Score.LIMIT))
                .orElseGet(() -> rule.score().map(text -> new Score(text).orZero()).orElse(0));
    }
}
