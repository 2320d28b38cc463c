package org.quorate.importing.pcs.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.importing.draft.Part;

/// A mutable XML element that knows its parent and records each change in a [Journal].
final class Element {

    private final Journal journal;
    private final String name;
    private final Map<String, String> attributes = new LinkedHashMap<>();
    private final List<Element> children = new ArrayList<>();
    private @Nullable Element parent;
    private int line;

    Element(Journal journal, String name) {
        this.journal = journal;
        this.name = name;
        line = journal.line();
    }

    /// Returns the line of the command that created it or, for a pair, last set it.
    int line() {
        return line;
    }

    /// Takes over the lines of the listed element that it is a copy of.
    void locate(Part listed, int ofParent) {
        line = listed.line() == 0 ? ofParent : listed.line();
        List<Part> parts = listed.children();
        for (int i = 0; i < parts.size(); i++) {
            children.get(i).locate(parts.get(i), line);
        }
    }

    String name() {
        return name;
    }

    boolean is(String... names) {
        return Arrays.asList(names).contains(name);
    }

    String id() {
        return get("id");
    }

    /// Returns an attribute, or the empty string if it is not set.
    String get(String attribute) {
        return attributes.getOrDefault(attribute, "");
    }

    boolean has(String attribute, String value) {
        return get(attribute).equals(value);
    }

    Map<String, String> attributes() {
        return new LinkedHashMap<>(attributes);
    }

    /// Sets an attribute. As in pcs, an empty value removes it.
    Element set(String attribute, String value) {
        Refusal.unless(XmlText.isName(attribute), "an option name contains characters that XML does not allow");
        journal.put(attributes, attribute, value.isEmpty() ? null : value);
        if (is("nvpair")) {
            int former = line;
            line = journal.line();
            journal.record(() -> line = former);
        }
        return this;
    }

    Element set(Map<String, String> values) {
        values.forEach(this::set);
        return this;
    }

    Optional<Element> parent() {
        return Optional.ofNullable(parent);
    }

    /// Returns the parent if it has one of the given names.
    Optional<Element> parent(String... names) {
        return parent().filter(element -> element.is(names));
    }

    Element root() {
        return parent == null ? this : parent.root();
    }

    List<Element> children() {
        return List.copyOf(children);
    }

    List<Element> children(String... names) {
        return children.stream().filter(child -> child.is(names)).toList();
    }

    /// Returns the elements with the given names at any depth, in document order.
    List<Element> descendants(String... names) {
        List<Element> found = new ArrayList<>();
        collect(names, found);
        return found;
    }

    private void collect(String[] names, List<Element> found) {
        for (Element child : children) {
            if (child.is(names)) {
                found.add(child);
            }
            child.collect(names, found);
        }
    }

    Optional<Element> find(String attribute, String value) {
        return children.stream().filter(child -> child.has(attribute, value)).findFirst();
    }

    /// Returns the first child with that name, and creates it if necessary.
    Element child(String childName) {
        return children(childName).stream().findFirst().orElseGet(() -> add(childName));
    }

    Element add(String childName) {
        Element child = new Element(journal, childName);
        append(child);
        return child;
    }

    /// Adds a copy of an XML element's attributes and children.
    Element fill(XmlElement source) {
        source.attributes().forEach((attribute, value) -> journal.put(attributes, attribute, value));
        source.children().forEach(child -> add(child.name()).fill(child));
        return this;
    }

    XmlElement xml() {
        return new XmlElement(name, attributes(), children.stream().map(Element::xml).toList());
    }

    /// Moves an element to the end of this one.
    void append(Element child) {
        child.remove();
        insert(children.size(), child);
    }

    /// Moves this element directly before or after another one.
    void moveNextTo(Element sibling, boolean after) {
        remove();
        Element target = sibling.parent().orElseThrow();
        target.insert(target.children.indexOf(sibling) + (after ? 1 : 0), this);
    }

    private void insert(int position, Element child) {
        children.add(position, child);
        child.parent = this;
        journal.record(() -> {
            children.remove(position);
            child.parent = null;
        });
    }

    void remove() {
        Element former = parent;
        if (former != null) {
            int position = former.children.indexOf(this);
            former.children.remove(position);
            parent = null;
            journal.record(() -> {
                former.children.add(position, this);
                parent = former;
            });
        }
    }

    /// Returns a value from the first set of name-value pairs of that kind, or the empty string.
    String value(String set, String pairName) {
        return children(set).stream().limit(1).flatMap(first -> first.find("name", pairName).stream()).map(pair -> pair.get("value"))
                .findFirst().orElse("");
    }

    /// Changes the first set of that kind. An empty value removes its pair.
    void update(String set, Map<String, String> values) {
        child(set).updatePairs(values);
    }

    void updatePairs(Map<String, String> values) {
        values.forEach((pairName, value) -> {
            Optional<Element> pair = find("name", pairName);
            if (value.isEmpty()) {
                pair.ifPresent(Element::remove);
            } else {
                pair.orElseGet(() -> add("nvpair").set("name", pairName)).set("value", value);
            }
        });
    }

    /// Fills a new set. When pcs creates an object, it keeps pairs with an empty value.
    void addPairs(String set, Map<String, String> values) {
        values.forEach((pairName, value) -> journal.put(child(set).add("nvpair").set("name", pairName).attributes, "value", value));
    }
}
