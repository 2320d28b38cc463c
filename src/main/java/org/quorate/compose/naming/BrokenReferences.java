package org.quorate.compose.naming;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.compose.naming.NameChanges.Renamed;
import org.quorate.model.AclRole;
import org.quorate.model.CibRule;
import org.quorate.model.ClusterElement;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.InnerIds;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NamePattern;
import org.quorate.model.Primitive;
import org.quorate.model.ResourcePattern;
import org.quorate.model.Term;
import org.quorate.model.Unmodelled;
import org.quorate.simulate.ids.AclCoverage;
import org.quorate.simulate.ids.ExportedIds;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Finds the references whose meaning a rename or a deletion changes, because they cannot be rewritten.
///
/// A rename changes only texts, so the parts of an object before and after it correspond one to one.
final class BrokenReferences {

    private static final Set<String> ORDERINGS = Set.of("lt", "lte", "gt", "gte");
    private static final int NAMED = 3;

    private final Facts before;
    private final Facts after;
    private final List<Renamed> nodes;
    /// The renamed resources that an `rsc-pattern` is matched against.
    private final List<Renamed> topLevel = new ArrayList<>();
    /// The old names of all that is renamed.
    private final Set<String> oldNames = new HashSet<>();
    /// The node attributes that agents no longer set, because they are named after their resources.
    private final Set<String> oldAttributes = new HashSet<>();

    BrokenReferences(NameChanges changes) {
        before = changes.before();
        after = changes.after();
        nodes = changes.nodes();
        nodes.forEach(node -> oldNames.add(node.old()));
        before.resources().topLevel().filter(this::isRenamed)
                .forEach(resource -> topLevel.add(new Renamed(resource.name(), now(resource).name())));
        for (ClusterElement old : before.asWritten().all(ClusterElement.class).toList()) {
            if (!(old instanceof Unmodelled) && isRenamed(old)) {
                oldNames.add(old.name());
                oldAttributes.addAll(attributesSetBy(before, old.id()));
                oldAttributes.removeAll(attributesSetBy(after, old.id()));
            }
        }
    }

    private boolean isRenamed(Element old) {
        return !now(old).name().equals(old.name());
    }

    private <E extends Element> List<E> surviving(Class<E> type) {
        return before.asWritten().all(type).filter(old -> after.asWritten().find(old.id(), type).isPresent()).toList();
    }

    private Element now(Element old) {
        return after.asWritten().find(old.id()).orElse(old);
    }

    private static Set<String> attributesSetBy(Facts facts, ElementId id) {
        return facts.topology().find(id, Primitive.class).map(resource -> facts.agent(resource).attributes().keySet()).orElse(Set.of());
    }

    Optional<String> objection(String edit) {
        Optional<String> taken = takenId();
        if (taken.isPresent()) {
            return taken.map(Naming::inUse);
        }
        List<String> broken = Stream.of(inRenamed(), inXpaths(), dangling()).flatMap(List::stream).distinct().toList();
        String references = Count.form(broken.size(), "that reference", "those references");
        return broken.isEmpty() ? Optional.empty()
                : Optional.of("%s would change the meaning of %s. Edit %s first".formatted(edit, Names.listed(broken, NAMED), references));
    }

    /// Returns an id that only the renamed design has twice.
    private Optional<String> takenId() {
        return oldNames.isEmpty() ? Optional.empty() : duplicates(after).filter(id -> duplicates(before).noneMatch(id::equals)).findFirst();
    }

    private static Stream<String> duplicates(Facts facts) {
        return ExportedIds.of(facts).duplicates().stream().map(same -> same.getFirst().id());
    }

    /// Describes each reference, as in `the pattern ^db- in location constraint no-db`.
    private List<String> inRenamed() {
        if (oldNames.isEmpty()) {
            return List.of();
        }
        List<String> broken = new ArrayList<>(inParts(before.asWritten().cluster(), after.asWritten().cluster(), Optional.empty()));
        for (ClusterElement old : surviving(ClusterElement.class)) {
            broken.addAll(inParts(old, now(old), Optional.of(old.id())));
        }
        before.topology().all(LocationConstraint.class).filter(location -> after.asWritten().elements().contains(location.id()))
                .forEach(location -> inResourcePattern(location).ifPresent(broken::add));
        return broken;
    }

    private List<String> dangling() {
        List<String> broken = new ArrayList<>();
        for (ExportedIds.Use use : ExportedIds.of(after).dangling()) {
            ExportedIds earlier = ExportedIds.of(before);
            if (earlier.defines(use.id()) && earlier.dangling().stream().noneMatch(each -> each.id().equals(use.id()))) {
                broken.add("the reference to " + use.id() + in(use.owner()));
            }
        }
        return broken;
    }

    private List<String> inParts(Object old, Object now, Optional<ElementId> owner) {
        List<Record> oldParts = Components.records(old);
        List<Record> newParts = old.equals(now) ? oldParts : Components.records(now);
        List<String> broken = new ArrayList<>();
        for (int i = 0; i < Math.min(oldParts.size(), newParts.size()); i++) {
            inPart(oldParts.get(i), newParts.get(i)).ifPresent(what -> broken.add(what + in(owner)));
        }
        return broken;
    }

    private Optional<String> inPart(Record old, Record now) {
        if (old instanceof FencingLevel.PatternTarget(String was) && now instanceof FencingLevel.PatternTarget(String is)) {
            boolean differs = nodes.stream().anyMatch(node -> NamePattern.finds(was, node.old()) != NamePattern.finds(is, node.now()));
            return differs ? Optional.of("the pattern " + was) : Optional.empty();
        }
        if (old instanceof CibRule.NodeExpression was && now instanceof CibRule.NodeExpression is && ordersNames(was)) {
            boolean differs = nodes.stream().anyMatch(node -> order(node.old(), was) != order(node.now(), is));
            String text = "#uname " + was.operation() + " " + was.value().orElse("");
            return differs ? Optional.of("the expression " + text) : Optional.empty();
        }
        if (now instanceof CibRule rule) {
            return rule.attributes().filter(oldAttributes::contains).findFirst().map(name -> "the node attribute " + name);
        }
        return InnerIds.preservedXml(now).filter(this::refersToOldName).map(_ -> "the preserved XML");
    }

    private static boolean ordersNames(CibRule.NodeExpression expression) {
        return expression.attribute().equals("#uname") && ORDERINGS.contains(expression.operation());
    }

    private static int order(String node, CibRule.NodeExpression expression) {
        return Integer.signum(node.compareToIgnoreCase(expression.value().orElse("")));
    }

    /// A reference in an attribute `id` is found as one to nothing.
    private boolean refersToOldName(String xml) {
        String names = oldNames.stream().map(Pattern::quote).collect(Collectors.joining("|"));
        return Pattern.compile("(?<!\\sid|\\sname)=[\"'](" + names + ")[\"']").matcher(xml).find();
    }

    private Optional<String> inResourcePattern(LocationConstraint old) {
        if (!(old.subject() instanceof LocationConstraint.Pattern(String was)) || !(now(old) instanceof LocationConstraint now)
                || !(now.subject() instanceof LocationConstraint.Pattern(String is))) {
            return Optional.empty();
        }
        List<String> attributes = old.rules().stream().flatMap(CibRule::attributes).toList();
        ResourcePattern oldPattern = new ResourcePattern(was);
        ResourcePattern newPattern = new ResourcePattern(is);
        boolean differs = topLevel.stream()
                .anyMatch(each -> !effect(oldPattern, attributes, each.old()).equals(effect(newPattern, attributes, each.now())));
        return differs ? Optional.of("the pattern " + was + in(Optional.of(old.id()))) : Optional.empty();
    }

    /// Returns the node attributes that a constraint reads for a resource, with submatches such as `%1`. Empty if it does not apply.
    private static Optional<List<String>> effect(ResourcePattern pattern, List<String> attributes, String resource) {
        return pattern.matches(resource) ? Optional.of(attributes.stream().map(name -> pattern.expand(name, resource)).toList())
                : Optional.empty();
    }

    private List<String> inXpaths() {
        List<String> broken = new ArrayList<>();
        Lazy<AclCoverage> coverage = new Lazy<>(() -> new AclCoverage(before, after));
        for (AclRole role : surviving(AclRole.class)) {
            List<String> was = xpaths(role);
            List<String> is = xpaths((AclRole) now(role));
            for (int i = 0; was.size() == is.size() && i < was.size(); i++) {
                if (!coverage.get().isKept(was.get(i), is.get(i))) {
                    broken.add("the XPath " + was.get(i) + in(Optional.of(role.id())));
                }
            }
        }
        return broken;
    }

    private static List<String> xpaths(AclRole role) {
        return role.permissions().stream().flatMap(permission -> permission.xpath().stream()).toList();
    }

    private String in(Optional<ElementId> owner) {
        return owner.flatMap(id -> before.asWritten().find(id).or(() -> after.asWritten().find(id)))
                .map(object -> " in %s %s".formatted(Term.of(object, before.asWritten()).one(), object.name()))
                .orElse(" in the cluster's properties or defaults");
    }
}
