package org.quorate.designfile.yaml;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;

/// A list item as a merge compares it.
///
/// @param label    the id of the object; empty if the item has none
/// @param identity equal for items that describe the same object
/// @param content  a text, or a list or map of contents
record MergeItem(String label, Object identity, Object content) {

    static MergeItem of(String label, Object content, ListRules rules) {
        if (!label.isEmpty()) {
            return new MergeItem(label, label, content);
        }
        if (content instanceof String && !rules.identity().isEmpty()) {
            return of(label, Map.of(rules.identity().getFirst(), content), rules);
        }
        if (!(content instanceof Map<?, ?> entries)) {
            return new MergeItem(label, content, content);
        }
        Map<String, Object> identity = new LinkedHashMap<>();
        for (String key : rules.identity()) {
            Object value = entries.get(key);
            if (value != null && !value.equals(List.of())) {
                identity.put(key, value instanceof List<?> names ? new LinkedHashSet<>(names) : value);
            }
        }
        return new MergeItem(label, identity, content);
    }

    /// Returns the value of a node, independent of its style and of the order of its keys.
    static Object contentOf(Node node) {
        return switch (node) {
            case Scalar scalar -> scalar.text();
            case Sequence sequence -> sequence.items().stream().map(MergeItem::contentOf).toList();
            case Mapping mapping -> {
                Map<String, Object> entries = new LinkedHashMap<>();
                mapping.entries().forEach(entry -> entries.put(entry.name(), contentOf(entry.value())));
                yield entries;
            }
        };
    }

    boolean isLabelled() {
        return !label.isEmpty();
    }

    /// Items without an identity are compared by their content.
    boolean hasIdentityOf(MergeItem other) {
        return identity.equals(other.identity) && (!identity.equals(Map.of()) || content.equals(other.content));
    }

    /// Returns the name for messages, which can be empty.
    String name() {
        return name(identity);
    }

    private static String name(Object value) {
        return switch (value) {
            case Map<?, ?> entries -> name(entries.values());
            case Collection<?> values -> values.stream().map(MergeItem::name).collect(Collectors.joining(", "));
            default -> value.toString();
        };
    }

    /// Counts the values in which two items differ.
    int distance(MergeItem other) {
        if (content instanceof Map<?, ?> own && other.content instanceof Map<?, ?> others) {
            Set<Object> keys = new HashSet<>(own.keySet());
            keys.addAll(others.keySet());
            return (int) keys.stream().filter(key -> !Objects.equals(own.get(key), others.get(key))).count();
        }
        if (content instanceof List<?> own && other.content instanceof List<?> others) {
            return Math.max(own.size(), others.size()) - (int) own.stream().filter(others::contains).count();
        }
        return content.equals(other.content) ? 0 : 1;
    }

    /// Whether at least half of the entries, or of the words of a text, are equal.
    boolean resembles(MergeItem other) {
        Set<Object> own = features();
        Set<Object> others = other.features();
        return 2 * own.stream().filter(others::contains).count() >= Math.max(own.size(), others.size());
    }

    private Set<Object> features() {
        Collection<?> features = switch (content) {
            case Map<?, ?> entries when entries.size() != 1 -> entries.entrySet();
            case List<?> items -> items;
            default -> List.of(name(content).split("\\s+"));
        };
        return new HashSet<>(features);
    }
}
