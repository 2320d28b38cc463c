package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.expressions.RuleContext;
import org.quorate.analysis.expressions.RuleEvaluator;
import org.quorate.cib.XmlElement;
import org.quorate.model.CibRule;
import org.quorate.model.ResourcePattern;

/// Location constraints: whom they concern and which nodes they name.
///
/// Source: lib/pacemaker/pcmk_sched_location.c
final class LocationReading {

    private final CibTree cib;
    private final List<SchedulerNode> nodes;
    private final List<Item> top;
    private final References references;
    private final RuleEvaluator rules;
    private final NodeAttributes attributes;
    private final NameValues sets;
    private final List<Location> locations = new ArrayList<>();
    /// the nodes of rules that say the same for every resource
    private final Map<CibRule, int[]> matches = new HashMap<>();

    LocationReading(CibTree cib, List<SchedulerNode> nodes, List<Item> top, References references, RuleEvaluator rules, NameValues sets,
                    NodeAttributes attributes) {
        this.cib = cib;
        this.nodes = nodes;
        this.top = top;
        this.references = references;
        this.rules = rules;
        this.sets = sets;
        this.attributes = attributes;
    }

    /// Those read so far, in the order of reading.
    List<Location> locations() {
        return locations;
    }

    void read(XmlElement constraint) {
        try {
            List<References.Members> members = references.sets(constraint);
            for (References.Members set : members) {
                for (String name : set.names()) {
                    constrain(constraint, references.item(name), set.text("role"), set.text("score"), null);
                }
            }
            if (members.isEmpty()) {
                simple(constraint);
            }
        } catch (References.Unknown ignored) {
            // as the scheduler does: what came before the unknown name counts
        }
    }

    private void simple(XmlElement constraint) throws References.Unknown {
        String name = CibTree.text(constraint, "rsc");
        if (name != null && references.isTag(name)) {
            for (String member : references.tagged(name)) {
                constrain(constraint, references.item(member), CibTree.text(constraint, "role"), null, null);
            }
        } else if (name != null) {
            constrain(constraint, references.item(name), null, null, null);
        }
        constraint.attribute("rsc-pattern").map(ResourcePattern::new).ifPresent(pattern -> top.stream()
                .filter(item -> pattern.matches(item.id)).forEach(item -> constrain(constraint, item, null, null, pattern)));
    }

    private void constrain(XmlElement constraint, Item item, @Nullable String role, @Nullable String setScore,
                           @Nullable ResourcePattern pattern) {
        String node = CibTree.text(constraint, "node");
        String score = setScore == null ? CibTree.text(constraint, "score") : setScore;
        Location.Discovery discovery = Location.Discovery.of(constraint.attribute("resource-discovery").orElse(""));
        String id = constraint.attribute("id").orElse("");
        if (node != null && score != null) {
            int index = find(node);
            if (index >= 0) {
                int[] scores = none();
                scores[index] = Scores.of(score);
                String wanted = role == null ? CibTree.text(constraint, "role") : role;
                if (wanted == null || Role.of(wanted) != Role.UNKNOWN) {
                    add(new Location(id, item, limit(wanted), discovery, scores));
                }
            }
            return;
        }
        CibTree.children(constraint, "rule").forEach(rule -> byRule(id, RuleElements.read(rule, cib), item, discovery, pattern));
    }

    private void byRule(String id, CibRule rule, Item item, Location.Discovery discovery, @Nullable ResourcePattern pattern) {
        String role = rule.role().orElse(null);
        if (rule.reference().isPresent() || role != null && Role.of(role) == Role.UNKNOWN) {
            return;
        }
        int[] scores = RuleEvaluator.dependsOnResource(rule) ? scores(rule, item, pattern)
                : matches.computeIfAbsent(rule, _ -> scores(rule, item, pattern));
        add(new Location(id, item, limit(role), discovery, scores));
    }

    private int[] scores(CibRule rule, Item item, @Nullable ResourcePattern pattern) {
        int[] scores = none();
        for (SchedulerNode node : nodes) {
            RuleContext.Values values = name -> attributes.value(node.index(), pattern == null ? name : pattern.expand(name, item.id));
            rules.score(rule, RuleContext.ofLocation(values, name -> parameters(item, node).get(name), item.meta::get))
                    .ifPresent(score -> scores[node.index()] = rule.isOr() ? Scores.add(node.score(), score) : score);
        }
        return scores;
    }

    private Map<String, String> parameters(Item item, SchedulerNode node) {
        return sets.parameters(item, RuleContext.ofNode(name -> attributes.value(node.index(), name)));
    }

    private static Role limit(@Nullable String role) {
        return Role.of(role) == Role.PROMOTED || Role.of(role) == Role.STOPPED ? Role.of(role) : Role.UNKNOWN;
    }

    private int find(String name) {
        return nodes.stream().filter(node -> node.id().equalsIgnoreCase(name) || node.name().equalsIgnoreCase(name)).map(SchedulerNode::index)
                .findFirst().orElse(-1);
    }

    private int[] none() {
        int[] scores = new int[nodes.size()];
        Arrays.fill(scores, Scores.ABSENT);
        return scores;
    }

    /// Adds one that is no constraint of the configuration: a node's health.
    void add(Location location) {
        locations.add(location);
        location.item().locations.addFirst(location);
        if (location.exclusive()) {
            location.item().exclusive = true;
        }
    }
}
