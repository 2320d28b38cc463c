package org.quorate.designfile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Sequence;

/// The position of a value or list item in any YAML tree.
///
/// @param indexes of the entries and items that lead to the value
/// @param keys    the keys that lead to the value, with `[]` for an item
record ValuePlace(List<Integer> indexes, List<String> keys, Node value) {

    static final String ITEM = "[]";

    /// Lists everything below the root.
    static List<ValuePlace> allIn(Node root) {
        List<ValuePlace> all = new ArrayList<>();
        new ValuePlace(List.of(), List.of(), root).collect(all);
        return all;
    }

    private void collect(List<ValuePlace> all) {
        List<Node> children = children(value);
        for (int i = 0; i < children.size(); i++) {
            String key = value instanceof Mapping mapping ? mapping.entries().get(i).name() : ITEM;
            ValuePlace child = new ValuePlace(appended(indexes, i), appended(keys, key), children.get(i));
            all.add(child);
            child.collect(all);
        }
    }

    private static <T> List<T> appended(List<T> list, T last) {
        List<T> longer = new ArrayList<>(list);
        longer.add(last);
        return longer;
    }

    private static List<Node> children(Node node) {
        return switch (node) {
            case Mapping mapping -> mapping.entries().stream().map(Entry::value).toList();
            case Sequence sequence -> sequence.items();
            case Node.Scalar _ -> List.of();
        };
    }

    /// Whether this value is the other one, or a part of it.
    boolean isWithin(ValuePlace other) {
        return indexes.size() >= other.indexes.size() && indexes.subList(0, other.indexes.size()).equals(other.indexes);
    }

    /// Cuts a large design down to this value and its surroundings. Lists keep the item on the way and one neighbour.
    ///
    /// @param keptDepth the depth from which mappings keep the collections that do not lead to the value
    Mapping excerptOf(Mapping root, int keptDepth) {
        return (Mapping) excerpt(root, 0, true, keptDepth);
    }

    private Node excerpt(Node node, int depth, boolean isOnWay, int keptDepth) {
        int way = isOnWay && depth < indexes.size() ? indexes.get(depth) : -1;
        if (node instanceof Mapping mapping) {
            List<Entry> entries = new ArrayList<>();
            for (int i = 0; i < mapping.entries().size(); i++) {
                Entry entry = mapping.entries().get(i);
                if (i == way || entry.value() instanceof Node.Scalar || depth >= keptDepth) {
                    entries.add(new Entry(entry.key(), excerpt(entry.value(), depth + 1, i == way, keptDepth)));
                }
            }
            return mapping.withEntries(entries);
        }
        if (node instanceof Sequence sequence) {
            List<Node> items = new ArrayList<>();
            for (int i = Math.max(0, way - 1); i < sequence.items().size() && items.size() < 2; i++) {
                items.add(excerpt(sequence.items().get(i), depth + 1, i == way, keptDepth));
            }
            return Sequence.of(items, sequence.style());
        }
        return node;
    }

    Mapping replacedIn(Mapping root, Node replacement) {
        return (Mapping) changed(root, 0, Optional.of(replacement));
    }

    Mapping removedFrom(Mapping root) {
        return (Mapping) changed(root, 0, Optional.empty());
    }

    private Node changed(Node node, int depth, Optional<Node> replacement) {
        int index = indexes.get(depth);
        Node child = children(node).get(index);
        Optional<Node> next = depth == indexes.size() - 1 ? replacement : Optional.of(changed(child, depth + 1, replacement));
        if (node instanceof Mapping mapping) {
            List<Entry> entries = new ArrayList<>(mapping.entries());
            Entry old = entries.remove(index);
            next.ifPresent(present -> entries.add(index, new Entry(old.key(), present)));
            return mapping.withEntries(entries);
        }
        List<Node> items = new ArrayList<>(children(node));
        items.remove(index);
        next.ifPresent(present -> items.add(index, present));
        return Sequence.of(items, ((Sequence) node).style());
    }

    @Override
    public String toString() {
        return String.join(".", keys) + " at " + indexes;
    }
}
