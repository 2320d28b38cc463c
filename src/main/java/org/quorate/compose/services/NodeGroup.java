package org.quorate.compose.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.CibRule;
import org.quorate.model.CibRule.NodeExpression;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.LocationConstraint.Named;
import org.quorate.model.PlaceTree;
import org.quorate.model.Rack;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.Site;
import org.quorate.model.Term;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.text.Titles;

/// Nodes that are chosen together: all of some kinds, or all in a rack or site.
///
/// @param kindTest present if the group also includes nodes that are added later; it holds for the nodes of the group
public record NodeGroup(String title, List<String> nodes, Optional<NodeExpression> kindTest) {

    private static final String KIND = "#kind";

    /// Returns the groups that have a node on which the selected resources can run.
    public static List<NodeGroup> of(ResourceSelection selection) {
        Topology topology = selection.draft().topology();
        List<Node> eligible = new AllowedNodes(selection).peers().stream().flatMap(name -> selection.facts().nodes().find(name).stream())
                .toList();
        List<NodeGroup> groups = new ArrayList<>();
        for (Node.Kind kind : Node.Kind.values()) {
            groups.add(new NodeGroup("All " + kind.term() + "s", names(eligible, node -> node.kind() == kind),
                    Optional.of(NodeExpression.of(KIND, "eq", kind.attribute()))));
        }
        groups.add(new NodeGroup("All remote and guest nodes", names(eligible, node -> !node.isClusterNode()),
                Optional.of(NodeExpression.of(KIND, "ne", Node.Kind.CLUSTER.attribute()))));
        for (Element place : Stream.<Element>concat(topology.all(Site.class), topology.all(Rack.class)).toList()) {
            List<String> inside = names(eligible, node -> node.kind() != Node.Kind.GUEST && isIn(node.machine(), place, topology));
            groups.add(new NodeGroup("Nodes in " + Titles.brief(Term.of(place).one(), place.name()), inside, Optional.empty()));
        }
        return groups.stream().filter(group -> !group.nodes().isEmpty()).toList();
    }

    private static List<String> names(List<Node> nodes, Predicate<Node> test) {
        return nodes.stream().filter(test).map(Node::name).toList();
    }

    private static boolean isIn(Optional<ElementId> id, Element place, Topology topology) {
        return id.isPresent() && PlaceTree.of(topology).isIn(id.get(), place.id());
    }

    /// Allows the resources on these nodes only, in place of an earlier group or node list. Bans, other rules and the scores of these
    /// nodes stay.
    public Edit restrict(ResourceSelection selection) {
        return Edit.of("Change allowed nodes of " + selection.title(), design -> {
            Design open = withoutRestriction(selection).apply(design);
            if (kindTest.isPresent()) {
                return kindRule(selection.in(open), kindTest.get()).apply(open);
            }
            Design listed = new AllowedNodes(selection.in(open)).add(nodes).apply(open);
            return new AllowedNodes(selection.in(listed)).restrict(true).apply(listed);
        });
    }

    private Edit withoutRestriction(ResourceSelection selection) {
        AllowedNodes allowed = new AllowedNodes(selection);
        List<ElementId> obsolete = new ArrayList<>();
        for (Resource resource : selection.placed()) {
            allowed.of(resource).stream().filter(row -> !nodes.contains(allowed.peer(row)) && AllowedNodes.weight(row) > -Score.LIMIT)
                    .forEach(row -> obsolete.add(row.id()));
            selection.facts().locations().of(resource).stream().filter(each -> isKindRule(each, resource, selection))
                    .forEach(each -> obsolete.add(each.id()));
        }
        return allowed.restrict(false).then(Edit.remove("", obsolete));
    }

    /// It can have exceptions for single nodes, after a change of role.
    private static boolean isKindRule(LocationConstraint constraint, Resource resource, ResourceSelection selection) {
        boolean isOwn = constraint.subject() instanceof Named(String name) && selection.facts().resources().isIn(name, resource);
        Optional<String> score = Optional.of(selection.facts().locations().isSymmetric() ? Score.MINUS_INFINITY.text() : "0");
        return isOwn && constraint.rules().size() == 1 && constraint.rules().stream()
                .anyMatch(rule -> rule.id().isEmpty() && rule.score().equals(score) && rule.role().isEmpty() && rule.dates().findAny()
                        .isEmpty()
                        && rule.attributes().filter(name -> !name.equals("#uname")).toList().equals(List.of(KIND)));
    }

    /// The other nodes may lack the resource's software, so Pacemaker must not probe it there.
    private static Edit kindRule(ResourceSelection selection, NodeExpression test) {
        AllowedNodes allowed = new AllowedNodes(selection);
        if (!selection.facts().locations().isSymmetric()) {
            return allowed.addRule(CibRule.of("0", test), Optional.of("exclusive"));
        }
        NodeExpression others = NodeExpression.of(KIND, test.operation().equals("eq") ? "ne" : "eq", test.value().orElseThrow());
        return allowed.addRule(CibRule.of(Score.MINUS_INFINITY.text(), others), Optional.of("never"));
    }
}
