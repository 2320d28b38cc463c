package org.quorate.designfile.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;

/// Brings together what two have made of one tree: what only one has changed is taken over, entry by entry and item by item.
///
/// [MatchedItems] decides which items are the same.
public final class TreeMerge {

    /// Whose word counts where both have changed the same.
    public enum Side {
        BASE,
        OURS,
        THEIRS
    }

    private final Side side;
    private final MergeRules rules;
    private final List<MergePath> conflicts = new ArrayList<>();

    private TreeMerge(Side side, MergeRules rules) {
        this.side = side;
        this.rules = rules;
    }

    /// @param conflicts where both have changed the same, by keys and labels
    public record Merged(Mapping tree, List<MergePath> conflicts) {}

    /// The three versions of a node.
    private record Versions(Optional<Node> base, Optional<Node> ours, Optional<Node> theirs) {

        static Versions at(Object key, Map<Object, Node> base, Map<Object, Node> ours, Map<Object, Node> theirs) {
            return new Versions(Optional.ofNullable(base.get(key)), Optional.ofNullable(ours.get(key)),
                    Optional.ofNullable(theirs.get(key)));
        }

        Versions map(UnaryOperator<Node> change) {
            return new Versions(base.map(change), ours.map(change), theirs.map(change));
        }

        List<Node> present() {
            return Stream.of(ours, theirs, base).flatMap(Optional::stream).toList();
        }

        boolean areAll(Class<? extends Node> type) {
            return present().stream().allMatch(type::isInstance);
        }

        boolean areChangedDifferently() {
            return !ours.equals(theirs) && !theirs.equals(base) && !ours.equals(base);
        }

        boolean isRemoved() {
            return ours.isEmpty() || theirs.isEmpty();
        }
    }

    public static Merged merge(Mapping base, Mapping ours, Mapping theirs, MergeRules rules, Side side) {
        TreeMerge merge = new TreeMerge(side, rules);
        Optional<Node> tree = merge.merge(new Versions(Optional.of(base), Optional.of(ours), Optional.of(theirs)), MergePath.ROOT, true);
        return new Merged((Mapping) tree.orElseThrow(), List.copyOf(merge.conflicts));
    }

    /// @param isDivisible whether changes of both sides may be merged within the node
    private Optional<Node> merge(Versions versions, MergePath path, boolean isDivisible) {
        if (!versions.areChangedDifferently()) {
            return versions.ours().equals(versions.base()) ? versions.theirs() : versions.ours();
        }
        Node model = versions.present().getFirst();
        if (isDivisible && model instanceof Mapping mapping && versions.areAll(Mapping.class)) {
            List<Entry> entries = entries(versions, path);
            return entries.isEmpty() && versions.isRemoved() ? Optional.empty() : Optional.of(mapping.withEntries(entries));
        }
        if (isDivisible && model instanceof Sequence sequence && versions.areAll(Sequence.class)) {
            List<Node> items = items(versions, path);
            return items.isEmpty() && versions.isRemoved() ? Optional.empty() : Optional.of(Sequence.of(items, sequence.style()));
        }
        conflicts.add(path);
        return switch (side) {
            case BASE -> versions.base();
            case OURS -> versions.ours();
            case THEIRS -> versions.theirs();
        };
    }

    private List<Entry> entries(Versions mappings, MergePath path) {
        Map<Object, Node> base = values(mappings.base());
        Map<Object, Node> ours = values(mappings.ours());
        Map<Object, Node> theirs = values(mappings.theirs());
        List<Entry> entries = new ArrayList<>();
        for (Object key : MergedOrder.ofEntries(base.keySet(), ours.keySet(), theirs.keySet()).keys()) {
            Versions versions = Versions.at(key, base, ours, theirs);
            boolean isDivisible = !versions.isRemoved() || rules.isOmittedIfEmpty(path.then(key), versions.areAll(Sequence.class));
            merge(versions, path.then(key), isDivisible).ifPresent(value -> entries.add(Entry.of(key.toString(), value)));
        }
        return entries;
    }

    private static Map<Object, Node> values(Optional<Node> node) {
        Map<Object, Node> values = new LinkedHashMap<>();
        if (node.orElse(null) instanceof Mapping mapping) {
            mapping.entries().forEach(entry -> values.put(entry.name(), entry.value()));
        }
        return values;
    }

    private List<Node> items(Versions lists, MergePath path) {
        ListRules list = rules.listAt(path);
        MatchedItems matched =
                new MatchedItems(compared(lists.base(), list), compared(lists.ours(), list), compared(lists.theirs(), list), list);
        Map<Object, Node> base = matched.byKey(Side.BASE, items(lists.base()));
        Map<Object, Node> ours = matched.byKey(Side.OURS, items(lists.ours()));
        Map<Object, Node> theirs = matched.byKey(Side.THEIRS, items(lists.theirs()));
        MergedOrder order = MergedOrder.ofItems(base.keySet(), ours.keySet(), theirs.keySet(), matched, side);
        if (order.isConflict()) {
            conflicts.add(path);
        }
        List<Node> items = new ArrayList<>();
        for (Object key : order.keys()) {
            Versions versions = Versions.at(key, base, ours, theirs);
            boolean isDivisible = !versions.isRemoved() && !matched.isIndivisible(key);
            if (list.identity().isEmpty() || versions.areAll(Scalar.class) || versions.areAll(Mapping.class)) {
                merge(versions, path.then(key), isDivisible).ifPresent(items::add);
            } else {
                String textKey = list.identity().getFirst();
                merge(versions.map(item -> expanded(item, textKey)), path.then(key), isDivisible)
                        .ifPresent(item -> items.add(shortened(item, textKey)));
            }
        }
        return items;
    }

    private static List<Node> items(Optional<Node> node) {
        return node.orElse(null) instanceof Sequence sequence ? sequence.items() : List.of();
    }

    private static List<MergeItem> compared(Optional<Node> node, ListRules list) {
        return items(node).stream()
                .map(item -> MergeItem.of(item instanceof Mapping mapping ? mapping.label().orElse("") : "",
                        MergeItem.contentOf(item), list))
                .toList();
    }

    /// Returns the long form of an item that is plain text.
    private static Node expanded(Node item, String textKey) {
        return item instanceof Scalar ? Mapping.of(List.of(Entry.of(textKey, item)), Node.Style.FLOW) : item;
    }

    private static Node shortened(Node item, String textKey) {
        return item instanceof Mapping mapping && mapping.entries().size() == 1 ? mapping.value(textKey).orElse(item) : item;
    }
}
