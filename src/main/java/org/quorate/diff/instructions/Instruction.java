package org.quorate.diff.instructions;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.export.change.HardwareChange;
import org.quorate.export.change.HardwareChange.Added;
import org.quorate.export.change.HardwareChange.Unconfirmed;
import org.quorate.export.pcs.ManualStep;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.ElementIds;
import org.quorate.model.PlaceTree;

/// One imperative, with the objects that it is about.
///
/// @param subjects   empty: the cluster as a whole
/// @param isAddition whether it creates its subjects
/// @param needs      what the objects that it creates refer to
/// @param step       empty if the script does the work
record Instruction(String text, Set<ElementId> subjects, boolean isAddition, Set<ElementId> needs, Optional<ManualStep> step) {

    static Instruction ofCluster(String text) {
        return about(text, List.of());
    }

    static Instruction about(String text, Collection<ElementId> subjects) {
        return new Instruction(text, Set.copyOf(subjects), false, Set.of(), Optional.empty());
    }

    static Instruction changing(String text, Collection<? extends Element> subjects) {
        return new Instruction(text, ids(subjects), false, Set.of(), Optional.empty());
    }

    static Instruction adding(String text, Collection<? extends Element> added) {
        return new Instruction(text, ids(added), true, references(added), Optional.empty());
    }

    static Instruction of(ManualStep step) {
        List<HardwareChange> changes = step.hardware().map(ManualStep.Hardware::changes).orElse(List.of());
        List<Element> added = changes.stream().filter(change -> change.work() instanceof Added).map(HardwareChange::object).toList();
        return new Instruction(step.hardware().map(ManualStep.Hardware::action).orElse(step.text()),
                ids(changes.stream().map(HardwareChange::object).toList()), !added.isEmpty(), references(added), Optional.of(step));
    }

    private static Set<ElementId> references(Collection<? extends Element> elements) {
        return elements.stream().flatMap(ElementIds::within).collect(Collectors.toUnmodifiableSet());
    }

    String sentences() {
        return step.map(ManualStep::text).orElse(text + ".");
    }

    /// Keeps the procedure only if it has an outage, or if the work may be done already.
    String brief() {
        boolean causesOutage = step.flatMap(ManualStep::hardware).filter(ManualStep.Hardware::causesOutage).isPresent();
        return causesOutage || isAddition || hardware().anyMatch(Unconfirmed.class::isInstance) ? sentences() : text + ".";
    }

    Stream<HardwareChange> hardware() {
        return step.flatMap(ManualStep::hardware).stream().flatMap(work -> work.changes().stream());
    }

    /// Whether it puts new objects into places, and has nothing to add.
    boolean isPlainInstallation() {
        return step.flatMap(ManualStep::hardware).filter(work -> !work.hasDetails()).isPresent()
                && hardware().allMatch(change -> change instanceof Added && PlaceTree.place(change.object()).isPresent());
    }

    private static Set<ElementId> ids(Collection<? extends Element> elements) {
        return elements.stream().map(Element::id).collect(Collectors.toUnmodifiableSet());
    }

    Instruction followedBy(String end) {
        return new Instruction(text + end, subjects, isAddition, needs, step);
    }

    boolean sharesSubjectWith(Instruction other) {
        return subjects.isEmpty() ? other.subjects.isEmpty() : !Collections.disjoint(subjects, other.subjects);
    }

    boolean isNeededBy(Instruction other) {
        return isAddition && !Collections.disjoint(subjects, other.needs);
    }
}
