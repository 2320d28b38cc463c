package org.quorate.model.edit;

import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;

/// A change of a design.
///
/// @param label    what it does, as the undo menu says it: "Rename node1 to alpha"
/// @param mergeKey edits with the same key that follow each other quickly become one step of the history
/// @param assumed  what it fills in without knowing it
public record Edit(String label, Optional<String> mergeKey, UnaryOperator<Design> change, List<Assumed> assumed) {

    public Edit {
        assumed = List.copyOf(assumed);
    }

    public Edit(String label, Optional<String> mergeKey, UnaryOperator<Design> change) {
        this(label, mergeKey, change, List.of());
    }

    public static Edit of(String label, UnaryOperator<Design> change) {
        return new Edit(label, Optional.empty(), change);
    }

    /// Adds elements, or puts them in the place of those with their ids.
    public static Edit put(String label, List<? extends Element> elements) {
        return of(label, design -> design.withTopology(
                design.topology().withElements(design.topology().elements().with(elements))));
    }

    public static Edit put(String label, Element element) {
        return put(label, List.of(element));
    }

    /// The same for elements whose own values a user has edited. A new value takes effect, a removed one is inherited again, and no
    /// element that shares a changed part changes its meaning.
    public static Edit entered(String label, List<? extends Element> elements) {
        return of(label, design -> design.withTopology(OwnValues.stored(design.topology(), elements)));
    }

    /// Removes elements with all that refers to them: see [Removal].
    public static Edit remove(String label, List<ElementId> ids) {
        return of(label, design -> Removal.of(design, ids));
    }

    /// Gives an element another name, in every place that refers to it by name: see [Renaming].
    public static Edit rename(ElementId id, String name) {
        return new Edit("Rename to " + name, Optional.empty(), design -> Renaming.of(design, id, name));
    }

    public Edit merging(String key) {
        return new Edit(label, Optional.of(key), change, assumed);
    }

    public Edit assuming(List<Assumed> more) {
        return new Edit(label, mergeKey, change, Stream.concat(assumed.stream(), more.stream()).toList());
    }

    /// The same edit, with what follows from the designs before and after it.
    public Edit completed(BinaryOperator<Design> completion) {
        return new Edit(label, mergeKey, before -> completion.apply(before, apply(before)), assumed);
    }

    /// The same edit, which computes its result for one design now and only once.
    public Edit precomputed(Design known) {
        Design result = apply(known);
        return new Edit(label, mergeKey, design -> design == known ? result : apply(design), assumed);
    }

    /// Both, as one step.
    public Edit then(Edit next) {
        return new Edit(label, mergeKey, design -> next.change.apply(change.apply(design)), assumed).assuming(next.assumed);
    }

    /// The same with a label that names both.
    public Edit and(Edit next) {
        Edit both = then(next);
        return new Edit(label + ", and " + Character.toLowerCase(next.label.charAt(0)) + next.label.substring(1), mergeKey, both.change, both.assumed);
    }

    public Design apply(Design design) {
        return change.apply(design);
    }
}
