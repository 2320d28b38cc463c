package org.quorate.importing.draft;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.cib.CibPositions;
import org.quorate.cib.XmlElement;

/// An XML element that still grows.
public final class Part {

    private final String name;
    private final Map<String, String> attributes = new LinkedHashMap<>();
    private final List<Part> children = new ArrayList<>();
    /// in the text that was read; 0: the line of its parent
    private int line;

    Part(String name) {
        this.name = name;
    }

    public static Part named(String name) {
        return new Part(name);
    }

    public static Part of(XmlElement element) {
        Part part = new Part(element.name());
        part.attributes.putAll(element.attributes());
        element.children().forEach(child -> part.children.add(of(child)));
        return part;
    }

    /// Returns a deep copy with the same lines.
    public Part copy() {
        Part copy = new Part(name);
        copy.line = line;
        copy.attributes.putAll(attributes);
        children.forEach(child -> copy.children.add(child.copy()));
        return copy;
    }

    /// Records the line of this element and of those in it, unless they have one.
    public Part at(int number) {
        if (line == 0) {
            line = number;
            children.forEach(child -> child.at(number));
        }
        return this;
    }

    /// Records the line of a later change.
    public void changedAt(int number) {
        line = number;
    }

    public int line() {
        return line;
    }

    void record(CibPositions positions, int ofParent) {
        int own = line == 0 ? ofParent : line;
        positions.start(name, attributes, own);
        children.forEach(child -> child.record(positions, own));
        positions.end();
    }

    public String name() {
        return name;
    }

    public List<Part> children() {
        return List.copyOf(children);
    }

    /// @return the new child
    public Part add(String child) {
        Part part = new Part(child);
        children.add(part);
        return part;
    }

    public void add(Part child) {
        children.add(child);
    }

    /// Whether another one is this or stands in it.
    boolean has(Part other) {
        return equals(other) || children.stream().anyMatch(child -> child.has(other));
    }

    void insert(int position, Part child) {
        children.add(position, child);
    }

    public void remove(Part child) {
        children.remove(child);
    }

    /// The first child of that name, made if there is none.
    public Part the(String child) {
        return children.stream().filter(part -> part.name.equals(child)).findFirst().orElseGet(() -> add(child));
    }

    /// The same, put before all other children.
    public Part first(String child) {
        Part part = the(child);
        children.remove(part);
        children.addFirst(part);
        return part;
    }

    public Part set(String attribute, String value) {
        attributes.put(attribute, value);
        return this;
    }

    public Part set(String attribute, Optional<String> value) {
        value.ifPresent(text -> attributes.put(attribute, text));
        return this;
    }

    public Optional<String> get(String attribute) {
        return Optional.ofNullable(attributes.get(attribute));
    }

    /// Sets what is said of an agent: `ocf:heartbeat:VirtualDomain`, `stonith:fence_virsh`, and parts of it: `::Dummy`.
    public Part agent(String agent) {
        String[] parts = agent.split(":", -1);
        List<String> names = parts.length == 3 ? List.of("class", "provider", "type") : List.of("class", "type");
        for (int i = 0; i < Math.min(names.size(), parts.length); i++) {
            if (!parts[i].isEmpty()) {
                set(names.get(i), parts[i]);
            }
        }
        return this;
    }

    public void unset(String attribute) {
        attributes.remove(attribute);
    }

    /// Adds `<nvpair name= value=>`.
    public Part pair(String option, String value) {
        return add("nvpair").set("name", option).set("value", value);
    }

    public XmlElement element() {
        return new XmlElement(name, attributes, children.stream().map(Part::element).toList());
    }
}
