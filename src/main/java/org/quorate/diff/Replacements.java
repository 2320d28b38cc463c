package org.quorate.diff;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectChange.Kind;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.comparison.Counterparts;

/// Finds the nodes and resources that have a new name or role. Each is listed as a removal and an addition, but is one change.
final class Replacements {

    private record Replacement(Element old, Element now, boolean keepsRole) {

        boolean includes(ObjectChange change) {
            return change.element().filter(id -> id.equals(old.id()) || id.equals(now.id())).isPresent();
        }
    }

    private final List<ObjectChange> changes;
    private final List<Replacement> all = new ArrayList<>();

    Replacements(Facts before, Facts after, List<ObjectChange> changes) {
        this.changes = changes;
        List<ObjectChange> removed = changes.stream().filter(change -> change.kind() == Kind.REMOVED).toList();
        if (removed.isEmpty()) {
            return;
        }
        Counterparts counterparts = new Counterparts(before, after);
        for (Node node : after.nodes().all()) {
            counterparts.earlier(node).filter(old -> old.kind() != node.kind() || !old.name().equals(node.name()))
                    .ifPresent(old -> add(before.topology().find(old.element()), after.topology().find(node.element()),
                            old.kind() == node.kind()));
        }
        counterparts.resourceNames().forEach((old, now) -> add(before.resources().find(old), after.resources().find(now), true));
        // A resource that was renamed in a text editor has a new id, but the same settings.
        Map<List<?>, List<ObjectChange>> added = changes.stream().filter(change -> change.kind() == Kind.ADDED)
                .collect(Collectors.groupingBy(Replacements::settings));
        for (ObjectChange gone : removed) {
            List<ObjectChange> alike = added.getOrDefault(settings(gone), List.of());
            if (alike.size() == 1) {
                add(before.topology().find(gone.element(), Resource.class),
                        after.topology().find(alike.getFirst().element(), Resource.class), true);
            }
        }
    }

    private static List<?> settings(ObjectChange change) {
        return List.of(change.key().type(), change.values().stream()
                .collect(Collectors.toMap(value -> value.key(), value -> value.after().or(value::before))));
    }

    private void add(Optional<? extends Element> old, Optional<? extends Element> now, boolean keepsRole) {
        if (old.isPresent() && now.isPresent()
                && all.stream().noneMatch(known -> known.old().equals(old.get()) || known.now().equals(now.get()))) {
            all.add(new Replacement(old.get(), now.get(), keepsRole));
        }
    }

    /// Adds the other half of each replacement. Undoing one half would leave two nodes on a machine, or none.
    List<ObjectChange> completed(List<ObjectChange> some) {
        List<Replacement> begun = all.stream().filter(each -> some.stream().anyMatch(each::includes)).toList();
        return begun.isEmpty() ? some
                : changes.stream().filter(change -> some.contains(change) || begun.stream().anyMatch(each -> each.includes(change)))
                        .toList();
    }

    /// Returns the earlier design with the new names.
    Design renamed(Design before) {
        Design design = before;
        for (Replacement each : all) {
            if (each.keepsRole() && !each.old().name().equals(each.now().name())) {
                design = Edit.rename(each.old().id(), each.now().name()).apply(design);
            }
        }
        return design;
    }

    /// Returns the id that a renamed object has in the later design.
    ElementId successor(ElementId id) {
        return all.stream().filter(each -> each.keepsRole() && each.old().id().equals(id)).findFirst().map(each -> each.now().id())
                .orElse(id);
    }
}
