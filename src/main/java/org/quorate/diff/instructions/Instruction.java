package org.quorate.diff.instructions;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;

/// One imperative, with the objects that it is about.
///
/// @param subjects   empty: the cluster as a whole
/// @param isAddition whether it creates its subjects
/// @param needs      the places and power sources of the objects that it creates
record Instruction(String text, Set<ElementId> subjects, boolean isAddition, Set<ElementId> needs) {

    static Instruction ofCluster(String text) {
        return about(text, List.of());
    }

    static Instruction about(String text, Collection<ElementId> subjects) {
        return new Instruction(text, Set.copyOf(subjects), false, Set.of());
    }

    static Instruction changing(String text, Collection<? extends Element> subjects) {
        return new Instruction(text, ids(subjects), false, Set.of());
    }

    static Instruction adding(String text, Collection<? extends Element> added) {
        Set<ElementId> needs = new HashSet<>();
        for (Element element : added) {
            PlaceTree.place(element).ifPresent(needs::add);
            if (element instanceof Equipment equipment) {
                needs.addAll(PowerInstructions.sources(equipment));
            } else if (element instanceof Pdu pdu) {
                pdu.feed().ifPresent(needs::add);
            }
        }
        return new Instruction(text, ids(added), true, Set.copyOf(needs));
    }

    private static Set<ElementId> ids(Collection<? extends Element> elements) {
        return elements.stream().map(Element::id).collect(Collectors.toUnmodifiableSet());
    }

    Instruction followedBy(String end) {
        return new Instruction(text + end, subjects, isAddition, needs);
    }

    boolean sharesSubjectWith(Instruction other) {
        return subjects.isEmpty() ? other.subjects.isEmpty() : !Collections.disjoint(subjects, other.subjects);
    }

    boolean isNeededBy(Instruction other) {
        return isAddition && !Collections.disjoint(subjects, other.needs);
    }
}
