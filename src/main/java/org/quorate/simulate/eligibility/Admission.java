package org.quorate.simulate.eligibility;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.OwnerConflicts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.model.CibRule;
import org.quorate.model.CibRule.NodeExpression;
import org.quorate.model.ConstraintNames;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.LocationConstraint.ByRules;
import org.quorate.model.LocationConstraint.Named;
import org.quorate.model.LocationConstraint.OnNode;
import org.quorate.model.NaturalId;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.text.Identifiers;
import org.quorate.text.Names;

/// Creates the edits that make nodes eligible for an outermost resource. They change no constraint that other resources share.
///
/// Source: Pacemaker Explained, "Location Properties": where one constraint has `resource-discovery=exclusive`, the resource runs only
/// on the nodes of such constraints
public record Admission(Facts facts, Resource resource) {

    private static final Optional<String> EXCLUSIVE = Optional.of("exclusive");
    private static final String NODE_NAME = "#uname";
    private static final int NAMED = 3;

    /// Allows the resource on more nodes, and keeps its other restrictions.
    ///
    /// @return empty if a shared constraint or a general rule excludes one of the nodes
    public Optional<Edit> adding(List<Node> nodes) {
        List<LocationConstraint> bans = bans(nodes);
        if (!bans.stream().allMatch(ban -> isOwn(ban) && (ban.place() instanceof OnNode || nodeList(ban).isPresent()))) {
            return Optional.empty();
        }
        String label = "Allow %s on %s".formatted(resource.name(), Names.listed(nodes.stream().map(Node::name).toList(), NAMED));
        Edit edit = bans.stream().map(ban -> nodeList(ban).map(rule -> extended(ban, rule, nodes))
                .orElseGet(() -> Edit.remove(label, List.of(ban.id())))).reduce(Edit.of(label, design -> design), Edit::then);
        boolean isExclusive = exclusive().findAny().isPresent();
        return Optional.of(isExclusive || !facts.locations().isSymmetric()
                ? edit.then(rows(nodes, isExclusive ? EXCLUSIVE : Optional.empty())) : edit);
    }

    /// Returns further nodes of a kind that could run the resource, first those that share the fewest failure domains with its node.
    public Stream<Node> failoverNodes(Node present, Node.Kind kind) {
        List<Resource> primaries = facts.colocations().followed(resource);
        List<Node> nodes = facts.nodes().of(kind)
                .filter(node -> facts.nodes().takesOver(node.name()) && !facts.locations().allows(resource, node)
                        && primaries.stream().allMatch(primary -> facts.locations().allows(primary, node))).toList();
        List<Node> blind = StorageUse.of(facts).withoutAccess(resource, nodes);
        Set<Node> contested = OwnerConflicts.of(facts).nodes(resource);
        List<FailureDomain> domains = FailureDomains.of(facts).all().stream().filter(domain -> isIn(present, domain)).toList();
        return nodes.stream().filter(node -> !blind.contains(node) && !contested.contains(node))
                .sorted(Comparator.comparingLong(node -> domains.stream().filter(domain -> isIn(node, domain)).count()));
    }

    private static boolean isIn(Node node, FailureDomain domain) {
        return node.machine().filter(domain.machines()::contains).isPresent();
    }

    /// Removes the constraints that keep a colocated resource off some nodes, so that only its primary decides where it runs. A remaining
    /// score for one node would pull the primary there.
    ///
    /// @return empty if other resources share one of these constraints
    public Optional<Edit> releasing(List<Node> nodes) {
        List<LocationConstraint> obstacles = Stream.concat(bans(nodes).stream(), exclusive()).distinct().toList();
        if (obstacles.isEmpty() || !facts.locations().isSymmetric()) {
            return adding(nodes);
        }
        return Optional.of(Edit.remove("Remove " + Names.listed(obstacles.stream().map(Element::name).toList(), NAMED),
                obstacles.stream().map(Element::id).toList())).filter(_ -> obstacles.stream().allMatch(this::isOwn));
    }

    /// Returns the constraints with a negative score for any of some nodes.
    public List<LocationConstraint> bans(List<Node> nodes) {
        return nodes.stream().flatMap(node -> facts.locations().bans(resource, node).stream()).distinct().toList();
    }

    private Stream<LocationConstraint> exclusive() {
        return facts.locations().of(resource).stream().filter(each -> each.discovery().equals(EXCLUSIVE));
    }

    private boolean isOwn(LocationConstraint constraint) {
        return constraint.subject() instanceof Named(String name) && facts.resources().isIn(name, resource);
    }

    /// Returns the rule of a constraint that bans every node except those that it lists.
    private static Optional<CibRule> nodeList(LocationConstraint ban) {
        return ban.place() instanceof ByRules(List<CibRule> rules) && rules.size() == 1 ? Optional.of(rules.getFirst())
                .filter(rule -> rule.booleanOp().filter("or"::equals).isEmpty() && !rule.expressions().isEmpty()
                        && rule.expressions().stream().allMatch(each -> each instanceof NodeExpression comparison
                                && comparison.attribute().equals(NODE_NAME) && comparison.operation().equals("ne")))
                : Optional.empty();
    }

    private static Edit extended(LocationConstraint ban, CibRule rule, List<Node> nodes) {
        CibRule longer = new CibRule(rule.id(), rule.reference(), rule.score(), rule.scoreAttribute(), rule.booleanOp(), rule.role(),
                Stream.concat(rule.expressions().stream(), nodes.stream().map(node -> NodeExpression.of(NODE_NAME, "ne", node.name())))
                        .toList());
        return Edit.of("",
                design -> Changes.element(design, ban.id(), LocationConstraint.class,
                        each -> each.withPlace(new ByRules(List.of(longer)))));
    }

    private Edit rows(List<Node> nodes, Optional<String> discovery) {
        return nodes.stream().map(node -> Edit.of("", design -> Edit.put("", row(design, node, discovery)).apply(design)))
                .reduce(Edit.of("", design -> design), Edit::then);
    }

    private LocationConstraint row(Design design, Node node, Optional<String> discovery) {
        String wanted = ConstraintNames.location(resource.name(), node.name());
        String name = Identifiers.unique(wanted, 2, each -> design.topology().named(Element.class, each).isEmpty());
        return new LocationConstraint(NaturalId.free(design.topology().elements(), LocationConstraint.class, name), name,
                new Named(resource.name()), Optional.empty(), new OnNode(node.name(), Score.of(0)), discovery, Foreign.NONE);
    }
}
