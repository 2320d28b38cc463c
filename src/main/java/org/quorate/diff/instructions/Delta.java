package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Topology;
import org.quorate.text.Ranges;

/// Finds and names the objects that differ between two topologies, and records which of them an instruction has covered.
final class Delta {

    /// An object that both topologies have, with different values.
    record Changed<E extends Element>(E old, E now) {}

    private final Topology before;
    private final Topology after;
    private final Facts earlier;
    private final Facts later;
    private final Set<ElementId> covered = new HashSet<>();

    Delta(Topology before, Facts earlier, Topology after, Facts later) {
        this.before = before;
        this.after = after;
        this.earlier = earlier;
        this.later = later;
    }

    Topology before() {
        return before;
    }

    Topology after() {
        return after;
    }

    Facts earlier() {
        return earlier;
    }

    Facts later() {
        return later;
    }

    <E extends Element> List<E> added(Class<E> type) {
        return after.all(type).filter(each -> isNew(each.id())).toList();
    }

    boolean isNew(ElementId id) {
        return !before.elements().contains(id);
    }

    <E extends Element> List<Changed<E>> changed(Class<E> type) {
        List<Changed<E>> changed = new ArrayList<>();
        for (E now : after.all(type).toList()) {
            before.find(now.id(), type).filter(old -> !old.equals(now)).ifPresent(old -> changed.add(new Changed<>(old, now)));
        }
        return changed;
    }

    List<Node> addedNodes() {
        return later.nodes().all().stream().filter(node -> earlier.nodes().find(node.name()).isEmpty()).toList();
    }

    void cover(ElementId id) {
        covered.add(id);
    }

    void cover(Collection<? extends Element> elements) {
        elements.forEach(each -> cover(each.id()));
    }

    boolean isCovered(ElementId id) {
        return covered.contains(id);
    }

    String name(ElementId id) {
        return after.find(id).or(() -> before.find(id)).map(Element::name).orElse(id.value());
    }

    static String names(Collection<? extends Element> elements) {
        return Ranges.sorted(elements.stream().map(Element::name).toList());
    }

    static List<ElementId> elements(List<Node> nodes) {
        return nodes.stream().map(Node::element).toList();
    }

    /// Returns ` in rack-1`, or nothing if the place is not known.
    String in(Optional<ElementId> place) {
        return place.map(id -> (after.find(id, Machine.class).isPresent() ? " on " : " in ") + name(id)).orElse("");
    }

    /// Returns the items of a list that another list lacks. Equal items are counted.
    static <T> List<T> without(List<T> items, List<T> others) {
        List<T> rest = new ArrayList<>(items);
        others.forEach(rest::remove);
        return rest;
    }
}
