package org.quorate.advice;

import java.util.List;
import java.util.Optional;
import org.quorate.diff.instructions.Instructions;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;

/// Changes that were simulated to cure a weakness. Its text and edit are those of a [Plan] without further steps.
///
/// @param changes the names of the cures that the search has combined. Users read the instructions
/// @param cure    all of them as one edit. Users apply [#edit]
/// @param element the object to look at; empty: the cluster as a whole
/// @param before  the design that the edit is for
/// @param after   its result
public record Advice(Weakness weakness, List<String> changes, Edit cure, Optional<ElementId> element, Promise promise, AdvicePrice price,
        CheckedDesign before, CheckedDesign after) implements Proposal {

    public static final String BEYOND_GOALS = "Your goals do not need this change or its purchases.";

    /// Unsafe advice is given only if no safe change was found. The later steps of a [Plan] may remove its danger.
    public boolean isUnsafe() {
        return price.drawbacks().stream().anyMatch(Price::isUnsafe);
    }

    /// Words the difference between its two designs.
    public Instructions instructions() {
        return Instructions.brief(before, after);
    }

    /// Returns an edit that also saves the purchases, the manual work and any risk as tasks.
    public Edit edit() {
        return alone().edit().orElseThrow();
    }

    /// Names the change in one line, with the mark if it is unsafe.
    public String label() {
        return edit().label();
    }

    /// Returns the missing facts about existing objects, which the user can state before the change.
    public List<Assumption> questions() {
        return alone().questions();
    }

    @Override
    public List<Line> lines() {
        return alone().steps().getFirst().lines();
    }

    private Plan alone() {
        return new Plan(List.of(this), true);
    }
}
