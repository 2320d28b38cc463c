package org.quorate.analysis.constraints;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.expressions.BuiltInAttributes;
import org.quorate.analysis.expressions.RuleContext;
import org.quorate.analysis.expressions.RuleEvaluator;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.NodeIds;
import org.quorate.analysis.nodes.Nodes;
import org.quorate.analysis.nodes.ToldAttributes;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.CibBoolean;
import org.quorate.model.CibRule;
import org.quorate.model.Cluster;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.ResourcePattern;
import org.quorate.model.ResourceSet;
import org.quorate.model.Score;
import org.quorate.model.Topology;

/// The scores that location constraints and the kinds of nodes give to a resource, before colocations: what
/// `crm_simulate -s` would show for a resource that nothing depends on. Each resource for itself: what holds for a group or
/// clone as a whole is in [Locations].
public final class Preferences {

    private final Topology topology;
    private final Nodes nodes;
    private final Resources resources;
    private final Supplier<ToldAttributes> told;
    private final RuleEvaluator rules = new RuleEvaluator(Instant.now());
    private final Map<ElementId, String> ids;
    private final LocationIndex constraints;
    /// of what no constraint speaks of, and of what never runs on remote and guest nodes besides
    private final NodeScores everywhere;
    private final NodeScores onClusterNodes;
    private final int[] remote;
    /// many resources have the same rules, such as that which keeps virtual machines on cluster nodes
    private final Map<CibRule, Map<String, Integer>> byRule = new ConcurrentHashMap<>();

    public Preferences(Topology topology, Nodes nodes, Resources resources, Supplier<ToldAttributes> told) {
        this.topology = topology;
        this.nodes = nodes;
        this.resources = resources;
        this.told = told;
        ids = NodeIds.of(topology);
        constraints = LocationIndex.of(topology, resources);
        everywhere = NodeScores.of(nodes, isSymmetric());
        remote = everywhere.places(this::isRemote);
        onClusterNodes = everywhere.copy();
        onClusterNodes.ruleOut(remote);
    }

    boolean isSymmetric() {
        return topology.cluster().property("symmetric-cluster").filter(CibBoolean::isFalse).isEmpty();
    }

    private boolean isRemote(String node) {
        return nodes.find(node).filter(Node::isClusterNode).isEmpty();
    }

    public NodeScores scores(Resource resource) {
        List<LocationConstraint> locations = constraints.on(List.of(resource));
        boolean clusterNodesOnly = !resources.primitives(resource).allMatch(topology::isService);
        if (locations.isEmpty()) {
            return clusterNodesOnly ? onClusterNodes : everywhere;
        }
        NodeScores scores = everywhere.copy();
        Set<String> exclusive = new HashSet<>();
        boolean anyExclusive = false;
        for (LocationConstraint location : locations) {
            Map<String, Integer> points = points(location, resource, false);
            points.forEach(scores::add);
            boolean isIgnored = location.place() instanceof LocationConstraint.OnNode on && points.isEmpty() && node(on.node()).isEmpty();
            if (!isIgnored && location.discovery().equals(Optional.of("exclusive"))) {
                anyExclusive = true;
                exclusive.addAll(points.keySet());
            }
        }
        if (anyExclusive && !isInPlainGroup(resource)) {
            scores.ruleOut(scores.places(node -> !exclusive.contains(node)));
        }
        if (clusterNodesOnly) {
            scores.ruleOut(remote);
        }
        return scores;
    }

    /// Exclusive discovery for such a member restricts only its probes, and not where it runs.
    ///
    /// Source: lib/pacemaker/pcmk_sched_allocate.c (`apply_exclusive_discovery`); crm_simulate 2.1.5
    private boolean isInPlainGroup(Resource resource) {
        return resource instanceof Primitive && resources.outermost(resource) instanceof Group;
    }

    /// The constraints that give a resource, or its promoted role, at most this score on a node.
    Stream<LocationConstraint> scoringAtMost(int score, Resource resource, Node node, boolean promoted) {
        return constraints.on(List.of(resource)).stream()
                .filter(location -> points(location, resource, promoted).getOrDefault(node.name(), 0) <= score);
    }

    /// The constraints that bear on where any of these starts, in document order.
    List<LocationConstraint> constraints(List<Resource> parts) {
        return constraints.on(parts).stream()
                .filter(location -> !location.rules().isEmpty() || location.role().filter(Actions::isPromoted).isEmpty()).toList();
    }

    /// Pacemaker takes the role of a rule from the rule alone, not from its constraint or resource set.
    private Map<String, Integer> points(LocationConstraint location, Resource resource, boolean promoted) {
        if (location.place() instanceof LocationConstraint.OnNode(String name, Score score)) {
            Optional<ResourceSet> set = location.resourceSets().stream().filter(each -> each.resources().stream()
                    .anyMatch(member -> resources.meant(member).contains(resource.name()))).findFirst();
            int points = set.flatMap(each -> each.option("score")).map(Score::new).orElse(score).orZero();
            return node(name).filter(_ -> applies(set.flatMap(each -> each.option("role")).or(location::role), promoted))
                    .map(node -> Map.of(node.name(), points)).orElse(Map.of());
        }
        return location.rules().stream().filter(rule -> applies(rule.role(), promoted))
                .map(rule -> RuleEvaluator.dependsOnResource(rule) ? points(rule, location, resource)
                        : byRule.computeIfAbsent(rule, _ -> points(rule, location, resource)))
                .reduce(Preferences::sum).orElse(Map.of());
    }

    private Map<String, Integer> points(CibRule rule, LocationConstraint location, Resource resource) {
        ResourcePattern pattern = location.subject() instanceof LocationConstraint.Pattern(String regex) ? new ResourcePattern(regex) : null;
        Map<String, Integer> points = new HashMap<>();
        for (Node node : nodes.all()) {
            RuleContext context = RuleContext.ofLocation(
                    name -> attribute(node, pattern == null ? name : pattern.expand(name, resource.name())),
                    name -> NvSet.text(resource.instanceAttributes(), name).orElse(null),
                    name -> resources.inherited(resource, name, topology.cluster().resourceDefaults()).orElse(null));
            rules.score(rule, context).ifPresent(score -> points.put(node.name(), score));
        }
        return points;
    }

    /// The nodes that a rule matches now, in a healthy cluster. The rule must not depend on a resource.
    public List<Node> matching(CibRule rule) {
        return nodes.all().stream().filter(node -> rules.holds(rule, RuleContext.ofNode(name -> attribute(node, name)))).toList();
    }

    /// The values that the nodes of a healthy cluster have for an attribute.
    public List<String> values(String attribute) {
        return nodes.all().stream().flatMap(node -> Stream.ofNullable(attribute(node, attribute))).distinct().toList();
    }

    private Optional<Node> node(String name) {
        return nodes.find(name).or(() -> nodes.all().stream()
                .filter(node -> node.name().equalsIgnoreCase(name) || name.equals(ids.get(node.element()))).findFirst());
    }

    private static Map<String, Integer> sum(Map<String, Integer> first, Map<String, Integer> second) {
        Map<String, Integer> sum = new HashMap<>(first);
        second.forEach((node, score) -> sum.merge(node, score, Score::add));
        return sum;
    }

    private static boolean applies(Optional<String> role, boolean promoted) {
        return role.filter(Actions::isPromoted).isPresent() == promoted && role.filter("Stopped"::equalsIgnoreCase).isEmpty();
    }

    /// The value of a node attribute in a healthy cluster. As in predictions, the first node is the DC.
    public @Nullable String attribute(Node node, String attribute) {
        Cluster cluster = topology.cluster();
        BuiltInAttributes builtIn = new BuiltInAttributes(node.name(), ids.getOrDefault(node.element(), node.name()), node.kind(),
                node.equals(nodes.all().getFirst()), cluster.name());
        return builtIn.value(attribute,
                name -> nodes.attribute(node.name(), name).or(() -> told.get().byAgent(name)).orElse(null));
    }
}
