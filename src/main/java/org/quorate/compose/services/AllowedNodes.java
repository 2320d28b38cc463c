package org.quorate.compose.services;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.services.ConstraintList.Row;
import org.quorate.model.Bundle;
import org.quorate.model.CibRule;
import org.quorate.model.Clone;
import org.quorate.model.Components;
import org.quorate.model.Constraint;
import org.quorate.model.ConstraintNames;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.LocationConstraint.ByRules;
import org.quorate.model.LocationConstraint.Named;
import org.quorate.model.LocationConstraint.OnNode;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// The location constraints of the selected resources, one node per row, and the restriction to these nodes.
public final class AllowedNodes extends ConstraintList<LocationConstraint> {

    private static final Optional<String> EXCLUSIVE = Optional.of("exclusive");
    private static final int NAMED = 3;

    public AllowedNodes(ResourceSelection selection) {
        super(selection, LocationConstraint.class, "node");
    }

    @Override
    Optional<String> owner(LocationConstraint constraint) {
        return constraint.subject() instanceof Named(String resource) && constraint.place() instanceof OnNode on
                && on.score().value().isPresent() && constraint.role().isEmpty() && isPlain(constraint.foreign())
                && (constraint.discovery().isEmpty() || isExclusive(constraint)) ? Optional.of(resource) : Optional.empty();
    }

    @Override
    List<LocationConstraint> of(Resource resource) {
        return super.of(resource).stream().sorted(Comparator.comparingInt(AllowedNodes::weight).reversed()).toList();
    }

    @Override
    String peer(LocationConstraint constraint) {
        return place(constraint).node();
    }

    @Override
    LocationConstraint withPeer(LocationConstraint constraint, String peer) {
        return constraint.withPlace(new OnNode(peer, place(constraint).score()));
    }

    @Override
    List<String> peers() {
        boolean clusterNodesOnly = selection.placed().stream().flatMap(selection.facts().resources()::primitives)
                .anyMatch(selection.facts()::runsOnClusterNodesOnly);
        return selection.facts().nodes().all().stream().filter(node -> node.isClusterNode() || !clusterNodesOnly).map(Node::name).distinct()
                .toList();
    }

    /// A new node ranks below the others, so that the resource does not move.
    @Override
    LocationConstraint create(Resource resource, String peer, Fresh fresh) {
        int usual = Location.PREFERENCE.orZero();
        int lowest = of(resource).stream().mapToInt(AllowedNodes::weight).filter(weight -> weight >= 0).min().orElse(Score.LIMIT);
        boolean isCloned = resource instanceof Clone || resource instanceof Bundle;
        return create(resource, new OnNode(peer, Score.of(lowest > usual ? usual : isCloned ? lowest : lowest / 2)), fresh);
    }

    /// Inherits `resource-discovery=exclusive`: without it, the new row would have no effect.
    private LocationConstraint create(Resource resource, OnNode place, Fresh fresh) {
        String name = fresh.wanted(ConstraintNames.location(resource.name(), place.node()));
        boolean exclusive = selection.facts().locations().of(resource).stream().anyMatch(AllowedNodes::isExclusive);
        return new LocationConstraint(fresh.id(LocationConstraint.class, name), name, new Named(resource.name()), Optional.empty(), place,
                exclusive ? EXCLUSIVE : Optional.empty(), Foreign.NONE);
    }

    @Override
    List<Setting> settings(List<LocationConstraint> row) {
        return List.of(setting("score", row, each -> Score.of(weight(each)).text(), List.of(), (each, text) -> scored(each, score(text))));
    }

    @Override
    Stream<Constraint> affecting() {
        Set<ElementId> byPattern = selection.placed().stream().flatMap(resource -> selection.facts().locations().of(resource).stream())
                .map(Constraint::id).collect(Collectors.toSet());
        Set<ElementId> rules = selection.placed().stream().flatMap(resource -> rule(resource).stream()).map(rule -> rule.constraint().id())
                .collect(Collectors.toSet());
        return selection.facts().topology().all(LocationConstraint.class).filter(each -> !rules.contains(each.id()))
                .filter(each -> byPattern.contains(each.id()) || each.resources().stream().anyMatch(selection::isMeantBy))
                .map(Constraint.class::cast);
    }

    @Override
    String noun() {
        return "allowed nodes";
    }

    /// Warns about listed nodes that another constraint excludes.
    @Override
    public List<Advice> advice() {
        Facts facts = selection.facts();
        return selection.placed().stream().flatMap(resource -> {
            List<String> excluded = of(resource).stream().filter(each -> weight(each) >= 0).map(this::peer).distinct()
                    .filter(name -> facts.nodes().find(name).filter(node -> !facts.locations().allows(resource, node)).isPresent())
                    .toList();
            return excluded.isEmpty() ? Stream.empty() : Stream.of(new Advice(
                    "Another constraint keeps %s off %s.".formatted(resource.name(), Names.listed(excluded, NAMED)), Optional.empty()));
        }).limit(NAMED).toList();
    }

    /// Adds a location constraint with this rule to each resource.
    public Edit addRule(CibRule rule, Optional<String> discovery) {
        Fresh fresh = selection.draft().fresh();
        List<LocationConstraint> created = new ArrayList<>();
        for (Resource resource : selection.placed()) {
            String name = fresh.wanted(ConstraintNames.location(resource.name()));
            CibRule own = Components.with(rule, "id", rule.id().map(fresh::wanted));
            created.add(new LocationConstraint(fresh.id(LocationConstraint.class, name), name, new Named(resource.name()), Optional.empty(),
                    new ByRules(List.of(own)), discovery, Foreign.NONE));
        }
        return Edit.put("Add location rule to " + selection.title(), created);
    }

    /// Swaps the scores of two rows.
    public Edit swap(Row one, Row other) {
        return changing(selection.placed().stream().flatMap(resource -> {
            List<LocationConstraint> pair = of(resource).stream()
                    .filter(each -> one.constraints().contains(each.id()) || other.constraints().contains(each.id())).toList();
            return pair.size() < 2 ? Stream.empty() : Stream.of(scored(pair.getFirst(), place(pair.getLast()).score()),
                    scored(pair.getLast(), place(pair.getFirst()).score()));
        }).toList());
    }

    /// Sets the score of a node for one resource, in the node's row or in a new one.
    Edit scoring(Resource resource, String node, Score score) {
        return scoring(List.of(resource), node, score);
    }

    Edit scoring(List<Resource> resources, String node, Score score) {
        Fresh fresh = selection.draft().fresh();
        return changing(
                resources.stream().flatMap(resource -> lacks(resource, node) ? Stream.of(create(resource, new OnNode(node, score), fresh))
                        : of(resource).stream().filter(each -> peer(each).equals(node)).map(each -> scored(each, score))).toList());
    }

    /// Whether "Only these nodes" is on. Empty: the resources differ.
    public Optional<Boolean> only() {
        return Setting.common(selection.placed().stream().map(this::isRestricted));
    }

    /// The reason why "Only these nodes" cannot be switched, if there is one.
    public Optional<String> onlyLock() {
        if (!selection.facts().locations().isSymmetric()) {
            return Optional.of("Always on, because symmetric-cluster is false.");
        }
        return selection.placed().stream().allMatch(resource -> !isRestricted(resource) && listed(resource).isEmpty())
                ? Optional.of("Add a node first.") : Optional.empty();
    }

    /// Switches "Only these nodes". A resource without a listed node is not restricted.
    public Edit restrict(boolean on) {
        Fresh fresh = selection.draft().fresh();
        List<Resource> resources = selection.placed().stream().filter(each -> onlyLock().isEmpty() && isRestricted(each) != on).toList();
        if (on) {
            return Edit.put("Restrict %s to the listed nodes".formatted(selection.title()), resources.stream()
                    .filter(each -> !listed(each).isEmpty()).map(each -> NodeListRule.create(each.name(), listed(each), fresh)).toList());
        }
        return Edit.remove("Allow %s on all nodes".formatted(selection.title()),
                resources.stream().flatMap(each -> rule(each).stream()).map(rule -> rule.constraint().id()).toList())
                .then(Edit.put("", resources.stream().flatMap(each -> of(each).stream()).map(each -> each.withDiscovery(Optional.empty()))
                        .toList()));
    }

    boolean isRestricted(Resource resource) {
        return !selection.facts().locations().isSymmetric() || rule(resource).isPresent()
                || of(resource).stream().anyMatch(AllowedNodes::isExclusive);
    }

    /// The nodes of the rows that are not bans, the highest score first.
    List<String> listed(Resource resource) {
        return of(resource).stream().filter(each -> weight(each) > -Score.LIMIT).map(this::peer).distinct().toList();
    }

    /// The rule that allows the listed nodes and no node without a row. A rule that another constraint reuses does not count.
    Optional<NodeListRule> rule(Resource resource) {
        return selection.facts().locations().of(resource).stream().filter(each -> each.subject().equals(new Named(resource.name())))
                .flatMap(each -> selection.draft().find(each.id(), LocationConstraint.class).flatMap(NodeListRule::of).stream())
                .filter(rule -> rule.nodes().containsAll(listed(resource)) && !of(resource).isEmpty() && !isReused(rule.rule())
                        && rule.nodes().stream().allMatch(node -> !lacks(resource, node) || selection.facts().nodes().find(node).isEmpty()))
                .findFirst();
    }

    private boolean isReused(CibRule rule) {
        return rule.id().isPresent() && selection.draft().all(LocationConstraint.class).anyMatch(
                each -> each.place() instanceof ByRules(List<CibRule> rules)
                        && rules.stream().anyMatch(r -> r.reference().equals(rule.id())));
    }

    /// Keeps each rule in step with the rows, and removes it with the last row.
    @Override
    Edit completed(Edit edit) {
        return edit.completed((_, after) -> {
            AllowedNodes now = new AllowedNodes(new ResourceSelection(new Draft(after, selection.facts()), selection.placed()));
            Design result = after;
            for (Resource resource : selection.placed()) {
                Optional<NodeListRule> rule = rule(resource);
                if (rule.isPresent() && !now.of(resource).equals(of(resource))) {
                    List<String> nodes = Stream.concat(now.listed(resource).stream(),
                            rule.get().nodes().stream().filter(node -> !now.lacks(resource, node))).distinct().toList();
                    result = (nodes.isEmpty() ? Edit.remove("", List.of(rule.get().constraint().id()))
                            : Edit.put("", rule.get().listing(nodes))).apply(result);
                }
            }
            return result;
        });
    }

    static int weight(LocationConstraint row) {
        return place(row).score().orZero();
    }

    private static boolean isExclusive(LocationConstraint constraint) {
        return constraint.discovery().equals(EXCLUSIVE);
    }

    private static LocationConstraint scored(LocationConstraint row, Score score) {
        return row.withPlace(new OnNode(place(row).node(), score));
    }

    private static OnNode place(LocationConstraint row) {
        return (OnNode) row.place();
    }
}
