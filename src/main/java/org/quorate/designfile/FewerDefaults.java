package org.quorate.designfile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.designfile.form.ElementList;
import org.quorate.designfile.form.Member;
import org.quorate.designfile.yaml.InPlace;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Node.Style;
import org.quorate.designfile.yaml.Place;
import org.quorate.designfile.yaml.Problems;
import org.quorate.designfile.yaml.YamlReader;
import org.quorate.model.ElementId;

/// Removes from `defaults` the values that all their objects have lost, such as the reference to a deleted switch.
final class FewerDefaults {

    private static final Mapping NOTHING = Mapping.of(List.of(), Style.FLOW);

    private FewerDefaults() {
    }

    /// A part of an object that takes values from the same part of the defaults.
    ///
    /// @param own the values that the object's item specifies itself
    private record Heir(Mapping own, Node old, Node next) {

        /// Empty if the object takes nothing from this entry of the defaults.
        Optional<Node> inherited(String key) {
            return own.value(key).orElse(NOTHING) instanceof Mapping ? value(old, key) : Optional.empty();
        }

        Optional<Heir> at(String key) {
            return inherited(key).flatMap(was -> value(next, key).map(now -> new Heir((Mapping) own.value(key).orElse(NOTHING), was, now)));
        }

        Optional<Heir> at(int index) {
            return old instanceof Sequence was && next instanceof Sequence now && was.items().size() == now.items().size()
                    && index < was.items().size() ? Optional.of(new Heir(NOTHING, was.items().get(index), now.items().get(index)))
                            : Optional.empty();
        }
    }

    /// Returns the changed text; empty if all defaults remain.
    ///
    /// @param present the tree of the design in the text
    static Optional<String> in(DesignText.Parsed old, Mapping present, Mapping next) {
        Map<String, Node> before = ShortForms.itemsByLabel(present);
        Map<String, Node> after = ShortForms.itemsByLabel(next);
        Map<Place, Node> changed = new HashMap<>();
        for (List<Member> list : old.shortForms().lists().values()) {
            List<Heir> heirs = new ArrayList<>();
            for (Member item : list.reversed()) {
                for (ElementId id : item.elements()) {
                    Node was = before.get(id.value());
                    Node now = after.get(id.value());
                    if (was != null && now != null) {
                        heirs.add(new Heir(item.written(), was, now));
                    }
                }
                if (item.elements().isEmpty() && item.written().value(ElementList.DEFAULTS).orElse(null) instanceof Mapping defaults) {
                    Node fewer = remaining(defaults, heirs);
                    if (!fewer.equals(defaults)) {
                        changed.put(defaults.place(), fewer);
                    }
                    heirs.clear();
                }
            }
        }
        String text = old.comments().text();
        return changed.isEmpty() ? Optional.empty()
                : YamlReader.read(text, new Problems()).map(document -> (Mapping) document.root())
                        .flatMap(root -> InPlace.change(text, root, (Mapping) replaced(root, changed), old.comments()));
    }

    /// One object alone does not change the defaults, which may be meant for later objects too.
    private static Node remaining(Node defaults, List<Heir> heirs) {
        if (heirs.size() < 2) {
            return defaults;
        }
        return switch (defaults) {
            case Node.Scalar _ -> defaults;
            case Sequence list -> new Sequence(list.place(), IntStream.range(0, list.items().size())
                    .mapToObj(i -> remaining(list.items().get(i), heirs.stream().flatMap(heir -> heir.at(i).stream()).toList())).toList(),
                    list.style());
            case Mapping mapping -> {
                List<Entry> entries = new ArrayList<>();
                for (Entry entry : mapping.entries()) {
                    long had = heirs.stream().filter(heir -> heir.inherited(entry.name()).isPresent()).count();
                    List<Heir> have = heirs.stream().flatMap(heir -> heir.at(entry.name()).stream()).toList();
                    if (had < 2 || !have.isEmpty()) {
                        entries.add(new Entry(entry.key(), remaining(entry.value(), have)));
                    }
                }
                yield mapping.withEntries(entries);
            }
        };
    }

    private static Optional<Node> value(Node node, String key) {
        return node instanceof Mapping mapping ? mapping.value(key) : Optional.empty();
    }

    private static Node replaced(Node node, Map<Place, Node> mappings) {
        return switch (node) {
            case Node.Scalar _ -> node;
            case Sequence list -> new Sequence(list.place(), list.items().stream().map(item -> replaced(item, mappings)).toList(), list
                    .style());
            case Mapping mapping -> mappings.getOrDefault(mapping.place(), mapping.withEntries(
                    mapping.entries().stream().map(entry -> new Entry(entry.key(), replaced(entry.value(), mappings))).toList()));
        };
    }
}
