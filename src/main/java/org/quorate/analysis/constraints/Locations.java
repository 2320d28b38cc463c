package org.quorate.analysis.constraints;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Nodes;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Clone;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Resource;
import org.quorate.model.Score;

/// Where resources may run, by location constraints and by the kind of node alone: no load, no colocation, no state.
///
/// A group stands on one node, so what is said of a member holds for the whole group. What is said of the primitive
/// inside a clone is unknown to Pacemaker in a fresh cluster and left out.
///
/// Source: Pacemaker Explained, "Deciding Which Nodes a Resource Can Run On"; lib/pacemaker/pcmk_sched_location.c
public final class Locations {

    private final Nodes nodes;
    private final Resources resources;
    private final Preferences preferences;
    private final ConcurrentMap<String, NodeScores> tables = new ConcurrentHashMap<>();

    public Locations(Nodes nodes, Resources resources, Preferences preferences) {
        this.nodes = nodes;
        this.resources = resources;
        this.preferences = preferences;
    }

    /// Whether resources may run anywhere unless told otherwise (`symmetric-cluster`, true by default).
    public boolean isSymmetric() {
        return preferences.isSymmetric();
    }

    /// The constraints that bear on where a resource (or the group or clone around it) runs, in document order. One on what is cloned
    /// holds for the clone, from the moment that an instance runs.
    ///
    /// Source: lib/pacemaker/pcmk_sched_constraints.c (`pcmk__find_constraint_resource`)
    public List<LocationConstraint> of(Resource resource) {
        List<Resource> parts = parts(resources.outermost(resource));
        return preferences.constraints(parts);
    }

    /// The constraints that give a resource a negative score on a node.
    public List<LocationConstraint> bans(Resource resource, Node node) {
        return parts(resources.outermost(resource)).stream().flatMap(part -> preferences.scoringAtMost(-1, part, node, false))
                .distinct().toList();
    }

    /// Whether no constraint on the promoted role bans an outermost resource from a node.
    public boolean allowsPromotion(Resource outermost, Node node) {
        return promotionBans(outermost, node).findAny().isEmpty();
    }

    /// Returns the constraints that ban the promoted role of an outermost resource from a node.
    public Stream<LocationConstraint> promotionBans(Resource outermost, Node node) {
        return parts(outermost).stream().flatMap(part -> preferences.scoringAtMost(-Score.LIMIT, part, node, true));
    }

    /// Whether Pacemaker looks for a resource on all nodes, also on those where it may not run; a constraint with `resource-discovery`
    /// ends that.
    public boolean isLookedForEverywhere(Resource resource) {
        return of(resource).stream().noneMatch(each -> each.discovery().filter(discovery -> !discovery.equals("always")).isPresent());
    }

    private List<Resource> parts(Resource outermost) {
        List<Resource> parts = new ArrayList<>(List.of(outermost));
        if (outermost instanceof Clone clone) {
            resources.find(clone.child()).filter(Group.class::isInstance).ifPresent(parts::add);
        }
        resources.primitives(outermost).filter(primitive -> !primitive.equals(outermost)).forEach(parts::add);
        return parts;
    }

    /// The score of a resource on a node: the sum of what the constraints say. Empty: the cluster is opt-in and nothing
    /// admits the resource there.
    public Optional<Integer> score(Resource resource, Node node) {
        return table(resource).on(node.name());
    }

    /// Whether a resource may start on a node.
    public boolean allows(Resource resource, Node node) {
        return score(resource, node).orElse(-1) >= 0;
    }

    /// The nodes on which a resource may start, in the order of [Nodes#all()].
    public List<Node> allowed(Resource resource) {
        return table(resource).atLeast(0);
    }

    /// Whether each of two resources has nodes that it may run on, and none of them is the other's.
    public boolean areApart(Resource one, Resource other) {
        return !allowed(one).isEmpty() && !allowed(other).isEmpty() && allowed(one).stream().noneMatch(allowed(other)::contains);
    }

    /// The cluster nodes on which a resource may start.
    public List<Node> allowedClusterNodes(Resource resource) {
        return nodes.clusterNodes().stream().filter(node -> allows(resource, node)).toList();
    }

    /// The nodes to which constraints draw a resource, with a positive score.
    public List<Node> preferred(Resource resource) {
        return table(resource).atLeast(1);
    }

    private NodeScores table(Resource resource) {
        Resource outermost = resources.outermost(resource);
        NodeScores known = tables.get(outermost.name());
        return known != null ? known : tables.computeIfAbsent(outermost.name(), _ -> sum(outermost));
    }

    private NodeScores sum(Resource outermost) {
        List<Resource> parts = parts(outermost);
        if (parts.size() == 1) {
            return preferences.scores(outermost);
        }
        NodeScores table = preferences.scores(outermost).copy();
        parts.subList(1, parts.size()).forEach(part -> table.add(preferences.scores(part)));
        return table;
    }
}
