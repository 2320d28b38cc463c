package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;
import org.quorate.text.Names;

/// Changes that were simulated to cure a weakness.
///
/// @param changes imperatives without a full stop, in their order
/// @param edit    all changes as one step
/// @param element the object to look at; empty: the cluster as a whole
/// @param before  the design that the edit is for
/// @param after   its result
public record Advice(Weakness weakness, List<String> changes, Edit edit, Optional<ElementId> element, Promise promise, AdvicePrice price,
        CheckedDesign before, CheckedDesign after) implements Proposal {

    static final String MARK = " (unsafe)";

    /// Unsafe advice is given only if no safe change was found.
    public boolean isUnsafe() {
        return price.drawbacks().stream().anyMatch(Price::isUnsafe);
    }

    /// Names all changes, with the mark if they are unsafe.
    public String label() {
        return edit.label() + (isUnsafe() ? MARK : "");
    }

    /// Returns the missing facts about existing objects, which the user can state before the change.
    public List<Assumption> questions() {
        return promise.conditions().stream().filter(this::isAboutExistingObject).toList();
    }

    private boolean isAboutExistingObject(Assumption condition) {
        return condition.object().filter(before.design().topology().elements()::contains).isPresent();
    }

    @Override
    public List<Line> lines() {
        List<Line> lines = new ArrayList<>();
        for (AlikeConditions alike : AlikeConditions.of(questions())) {
            lines.add(new Line(Role.QUESTION, "First specify the %s of %s. The advice holds only if %s."
                    .formatted(alike.fact().label(), alike.objects(), alike.clause())));
        }
        changes.forEach(change -> lines.add(new Line(Role.CHANGE, change + (isUnsafe() ? MARK : "") + ".")));
        price.drawbacks().stream().filter(Price::isUnsafe).forEach(each -> lines.add(new Line(Role.WARNING, each.line())));
        if (isUnsafe()) {
            lines.add(new Line(Role.DETAIL, "No safe change was found. Consider accepting the risk instead."));
        }
        detail("Result", List.of(promise.text()), lines);
        List<Assumption> ofNewObjects = promise.conditions().stream().filter(each -> !isAboutExistingObject(each)).toList();
        detail("Condition", ofNewObjects.isEmpty() ? List.of() : List.of("This holds " + Assumption.onlyIf(ofNewObjects) + "."), lines);
        if (!price.purchases().isEmpty()) {
            lines.add(new Line(Role.PURCHASE, "Buy: %s.".formatted(Names.listed(price.purchases()))));
        }
        detail("Interruption", price.interruptions(), lines);
        detail("Manual work", price.manualWork(), lines);
        price.drawbacks().stream().filter(each -> !each.isUnsafe()).forEach(each -> lines.add(new Line(Role.DETAIL, each.line())));
        detail("Still after this failure", price.remainingHarm().stream().toList(), lines);
        return lines;
    }

    private static void detail(String label, List<String> sentences, List<Line> lines) {
        if (!sentences.isEmpty()) {
            lines.add(new Line(Role.DETAIL, label + ": " + String.join(" ", sentences)));
        }
    }
}
