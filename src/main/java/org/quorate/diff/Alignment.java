package org.quorate.diff;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.analysis.Facts;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.PropertyMatch;
import org.quorate.model.ClusterElement;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.Resource;

/// Two designs that differ in the listed changes and in nothing else, so that each consequence has a listed cause. The order of
/// objects, ids, spellings and what a cluster records about itself can affect findings and placement, but are no changes.
///
/// @param before the later design with all changes undone
/// @param after  the later design in the order and spelling of the earlier one, as the change script leaves it
record Alignment(Design before, Design after) {

    static Alignment of(Design before, Design after, List<ObjectChange> changes) {
        Design ordered = inOrderOf(before, after.withTopology(PropertyMatch.asApplied(before.topology(), after.topology())));
        Design undone = undo(changes, before, ordered);
        boolean isFaithful = undone.topology().equals(before.topology()) || Differences.between(before, undone).isEmpty() && strays(before)
                == strays(undone);
        return new Alignment(isFaithful ? undone : before, ordered);
    }

    /// A node that is only in the CIB would count as a member in a design that has no corosync.conf of its own.
    private static int strays(Design design) {
        return Facts.of(design.topology()).strays().size();
    }

    /// The same from a variant of the earlier design that has some of the later names.
    Alignment from(Design renamed) {
        return new Alignment(inOrderOf(before, renamed), after);
    }

    /// The later design with some changes undone.
    Design without(List<ObjectChange> changes) {
        return undo(changes, before, after);
    }

    private static Design undo(List<ObjectChange> changes, Design before, Design after) {
        return inOrderOf(before, Restoration.of(changes, before).apply(after));
    }

    /// A resource that the model lacks comes last, as pcs appends it. Any other such element stays behind its predecessor.
    private static Design inOrderOf(Design model, Design design) {
        Map<Object, Integer> ranks = new HashMap<>();
        int count = 0;
        for (Element element : model.topology().elements()) {
            ranks.putIfAbsent(key(element), count++);
        }
        Map<Object, Integer> byId = new HashMap<>();
        int rank = -1;
        List<Element> elements = new ArrayList<>();
        for (Element element : design.topology().elements()) {
            rank = ranks.getOrDefault(key(element), rank);
            boolean isAppended = element instanceof Resource && !ranks.containsKey(key(element));
            byId.put(element.id(), isAppended ? count : rank);
            elements.add(element);
        }
        elements.sort(Comparator.comparingInt(element -> byId.getOrDefault(element.id(), 0)));
        return design.withTopology(design.topology().withElements(Elements.of(elements)));
    }

    private static Object key(Element element) {
        return element instanceof ClusterElement ? List.of(element.getClass(), element.name()) : element.id();
    }
}
