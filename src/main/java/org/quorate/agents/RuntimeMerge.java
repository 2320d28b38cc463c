package org.quorate.agents;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.RuntimeValue.Place;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NaturalId;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Topology;

/// Replaces the values and constraints that agents write in one configuration, the target, with those of another, the source.
final class RuntimeMerge {

    /// One written value on both sides.
    ///
    /// @param owner       the node or resource in the target; empty: the cluster
    /// @param isNewWriter whether the source lacks the owner, or an agent that writes the value
    record Sides(RuntimeValue value, Optional<Element> owner, Optional<Nv> target, Optional<Nv> source, boolean isNewWriter) {
    }

    private final RuntimeWriters writers;
    private final Topology source;
    private final RuntimeWriters sourceWriters;
    private final Function<Sides, Optional<Nv>> choice;
    private final Map<List<?>, Element> sourceElements = new HashMap<>();

    /// @param choice returns the pair that the result has
    RuntimeMerge(RuntimeWriters writers, Topology source, Function<Sides, Optional<Nv>> choice) {
        this.writers = writers;
        this.source = source;
        this.choice = choice;
        sourceWriters = new RuntimeWriters(source);
        source.elements().forEach(element -> sourceElements.putIfAbsent(key(element), element));
    }

    private static List<?> key(Element element) {
        return List.of(element.getClass(), element.name());
    }

    Topology into(Topology target) {
        if (writers.isEmpty()) {
            return target;
        }
        Map<String, LocationConstraint> constraints = sourceConstraints();
        List<Element> elements = new ArrayList<>();
        for (Element element : target.elements()) {
            if (element instanceof LocationConstraint own
                    && (constraints.containsKey(own.name()) || writers.find(own).isPresent())) {
                Optional.ofNullable(constraints.remove(own.name())).ifPresent(kept -> elements.add(Components.with(kept, "id", own.id())));
            } else {
                merged(element).ifPresent(elements::add);
            }
        }
        Set<ElementId> ids = new HashSet<>(target.elements().ids());
        constraints.values().forEach(constraint -> elements.add(withFreeId(constraint, ids)));
        missingEntries(target).forEach(entry -> elements.add(withFreeId(entry, ids)));
        List<NvSet> properties = merged(Place.PROPERTY, Optional.empty(), target.cluster().properties(), source.cluster().properties());
        Topology result = target.withElements(Elements.of(elements)).withCluster(target.cluster().withProperties(properties));
        return result.equals(target) ? target : result;
    }

    private static <E extends Record & Element> E withFreeId(E element, Set<ElementId> ids) {
        Class<? extends Element> type = element.getClass().asSubclass(Element.class);
        ElementId id = ids.contains(element.id()) ? NaturalId.free(ids::contains, type, element.name()) : element.id();
        ids.add(id);
        return Components.with(element, "id", id);
    }

    private Map<String, LocationConstraint> sourceConstraints() {
        Map<String, LocationConstraint> constraints = new LinkedHashMap<>();
        source.all(LocationConstraint.class).forEach(constraint -> sourceWriters.find(constraint)
                .flatMap(value -> writers.cloneFor(value).map(clone -> forClone(constraint, value.outermost(), clone)))
                .ifPresent(kept -> constraints.put(kept.name(), kept)));
        return constraints;
    }

    /// The ids follow a renamed clone, because DRBD's handler finds its constraint by the name of the clone.
    private static LocationConstraint forClone(LocationConstraint constraint, String formerClone, String clone) {
        Function<String, String> renamed = id -> id.replaceFirst(Pattern.quote(formerClone) + "$", Matcher.quoteReplacement(clone));
        LocationConstraint moved =
                Components.with(constraint, "name", renamed.apply(constraint.name())).withSubject(new LocationConstraint.Named(clone));
        if (constraint.place() instanceof LocationConstraint.ByRules place) {
            return moved.withPlace(new LocationConstraint.ByRules(
                    place.rules().stream().map(rule -> Components.with(rule, "id", rule.id().map(renamed))).toList()));
        }
        return moved;
    }

    /// A remote or guest node can have an entry only because an agent has written to it.
    private Stream<RemoteNodeEntry> missingEntries(Topology target) {
        Set<String> excluded = remoteNodes(source);
        excluded.removeAll(remoteNodes(target));
        target.all(RemoteNodeEntry.class).forEach(entry -> excluded.add(entry.name()));
        return source.all(RemoteNodeEntry.class).filter(entry -> !excluded.contains(entry.name()))
                .map(entry -> mergedEntry(entry.withAttributes(List.of()).withUtilization(List.of()).withPlatform(Optional.empty())))
                .filter(RuntimeMerge::hasValues);
    }

    private static Set<String> remoteNodes(Topology topology) {
        return topology.all(Primitive.class)
                .flatMap(each -> topology.isRemoteConnection(each) ? Stream.of(each.name()) : each.guestNode().stream())
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static boolean hasValues(RemoteNodeEntry entry) {
        return !entry.attributes().isEmpty() || !entry.utilization().isEmpty();
    }

    private Optional<? extends Element> merged(Element element) {
        return switch (element) {
            case Primitive primitive -> {
                List<NvSet> utilization = merged(Place.RESOURCE_UTILIZATION, primitive, Primitive.class, Primitive::utilization);
                yield Optional.of(
                        utilization.equals(primitive.utilization()) ? primitive : Components.with(primitive, "utilization", utilization));
            }
            case ClusterNode node ->
                    Optional.of(node.withAttributes(merged(Place.NODE_ATTRIBUTE, node, ClusterNode.class, ClusterNode::attributes))
                            .withUtilization(merged(Place.NODE_UTILIZATION, node, ClusterNode.class, ClusterNode::utilization)));
            case RemoteNodeEntry entry -> Optional.of(mergedEntry(entry))
                    .filter(rest -> hasValues(rest) || rest.platform().isPresent() || !hasValues(entry)
                            || sourceElements.containsKey(key(entry)));
            default -> Optional.of(element);
        };
    }

    private RemoteNodeEntry mergedEntry(RemoteNodeEntry entry) {
        return entry.withAttributes(merged(Place.NODE_ATTRIBUTE, entry, RemoteNodeEntry.class, RemoteNodeEntry::attributes))
                .withUtilization(merged(Place.NODE_UTILIZATION, entry, RemoteNodeEntry.class, RemoteNodeEntry::utilization));
    }

    private <E extends Element> List<NvSet> merged(Place place, E owner, Class<E> type, Function<E, List<NvSet>> sets) {
        return merged(place, Optional.of(owner), sets.apply(owner),
                Optional.ofNullable(sourceElements.get(key(owner))).map(type::cast).map(sets).orElse(List.of()));
    }

    private List<NvSet> merged(Place place, Optional<Element> owner, List<NvSet> own, List<NvSet> others) {
        String ownerName = owner.map(Element::name).orElse("");
        boolean isNewOwner = owner.filter(each -> !(each instanceof RemoteNodeEntry) && !sourceElements.containsKey(key(each))).isPresent();
        List<NvSet> result = own;
        for (String name : Stream.concat(pairs(others), pairs(own)).map(Nv::name).distinct().toList()) {
            Optional<RuntimeValue> value = writers.find(place, ownerName, name);
            if (value.isEmpty()) {
                continue;
            }
            Optional<Nv> present = pair(own, name);
            boolean isNewWriter = isNewOwner || sourceWriters.find(place, ownerName, name).isEmpty();
            Optional<Nv> chosen = choice.apply(new Sides(value.get(), owner, present, pair(others, name), isNewWriter));
            if (!chosen.equals(present)) {
                result = present.isPresent() ? replaced(result, name, chosen) : added(result, chosen.orElseThrow(), others, place);
            }
        }
        return result;
    }

    private static Stream<Nv> pairs(List<NvSet> sets) {
        return sets.stream().flatMap(set -> set.pairs().stream());
    }

    private static Optional<Nv> pair(List<NvSet> sets, String name) {
        return pairs(sets).filter(pair -> pair.name().equals(name)).findFirst();
    }

    /// A set is removed with its last pair.
    private static List<NvSet> replaced(List<NvSet> sets, String name, Optional<Nv> replacement) {
        List<NvSet> result = new ArrayList<>();
        for (NvSet set : sets) {
            List<Nv> pairs =
                    set.pairs().stream().flatMap(pair -> pair.name().equals(name) ? replacement.stream() : Stream.of(pair)).toList();
            if (!pairs.isEmpty() || set.pairs().isEmpty()) {
                result.add(set.withPairs(pairs));
            }
        }
        return result;
    }

    /// Adds a pair at the position that it has in the source. Agents look for their properties in a set of their own.
    private static List<NvSet> added(List<NvSet> sets, Nv pair, List<NvSet> sourceSets, Place place) {
        NvSet origin = sourceSets.stream().filter(set -> set.pairs().contains(pair)).findFirst().orElseThrow();
        List<NvSet> result = new ArrayList<>(sets);
        for (int index = 0; index < sets.size(); index++) {
            NvSet set = sets.get(index);
            boolean appliesAlike = set.reference().isEmpty() && set.rule().equals(origin.rule()) && set.score().equals(origin.score());
            if (appliesAlike && (place != Place.PROPERTY || set.id().equals(origin.id()))) {
                List<Nv> pairs = new ArrayList<>(set.pairs());
                pairs.add(Math.min(origin.pairs().indexOf(pair), pairs.size()), pair);
                result.set(index, set.withPairs(pairs));
                return result;
            }
        }
        result.add(origin.withPairs(List.of(pair)));
        return result;
    }
}
