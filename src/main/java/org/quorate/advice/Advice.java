package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.diff.instructions.Instructions;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;
import org.quorate.text.Count;

/// Changes that were simulated to cure a weakness.
///
/// @param changes      the names of the cures that the search has combined. Users read the instructions
/// @param cure         all of them as one edit. Users apply [#edit]
/// @param element      the object to look at; empty: the cluster as a whole
/// @param before       the design that the edit is for
/// @param after        its result
/// @param instructions the difference between these two
public record Advice(Weakness weakness, List<String> changes, Edit cure, Optional<ElementId> element, Promise promise, AdvicePrice price,
        CheckedDesign before, CheckedDesign after, Instructions instructions) implements Proposal {

    private static final String MARK = " (unsafe)";

    Advice(Weakness weakness, List<String> changes, Edit cure, Optional<ElementId> element, Promise promise, AdvicePrice price,
            CheckedDesign before, CheckedDesign after) {
        this(weakness, changes, cure, element, promise, price, before, after, Instructions.between(before.design(), after.design()));
    }

    /// Unsafe advice is given only if no safe change was found.
    public boolean isUnsafe() {
        return price.drawbacks().stream().anyMatch(Price::isUnsafe);
    }

    Advice without(Predicate<Price> isVoid) {
        AdvicePrice lower = new AdvicePrice(price.purchases(), price.interruptions(), price.manualWork(),
                price.drawbacks().stream().filter(isVoid.negate()).toList(), price.remainingHarm());
        return new Advice(weakness, changes, cure, element, promise, lower, before, after, instructions);
    }

    /// Returns the edit that every front end applies. It also saves the purchases, the manual work and any risk as tasks.
    public Edit edit() {
        return Edit.of(label(), design -> OpenWork.saved(this, cure.apply(design))).assuming(cure.assumed());
    }

    /// Names the change in one line, with the mark if it is unsafe.
    public String label() {
        return label(instructions.all(), isUnsafe());
    }

    static String label(List<String> instructions, boolean isUnsafe) {
        int more = instructions.size() - 1;
        return instructions.getFirst() + (more == 0 ? "" : ", and " + Count.of(more, "more change")) + (isUnsafe ? MARK : "");
    }

    /// Installing hardware is unsafe only if the advice does nothing else.
    List<String> unsafeInstructions() {
        List<String> configuration = instructions.configuration();
        return !isUnsafe() ? List.of() : configuration.isEmpty() ? instructions.hardware() : configuration;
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
        if (!price.purchases().isEmpty()) {
            lines.add(Line.buying(price.purchases()));
        }
        List<String> unsafe = unsafeInstructions();
        instructions.all().forEach(each -> lines.add(new Line(Role.CHANGE, each + (unsafe.contains(each) ? MARK : "") + ".")));
        price.drawbacks().stream().filter(Price::isUnsafe).forEach(each -> lines.add(new Line(Role.WARNING, each.line())));
        detail("Result", List.of(promise.text()), lines);
        List<Assumption> ofNewObjects = promise.conditions().stream().filter(each -> !isAboutExistingObject(each)).toList();
        detail("Condition", ofNewObjects.isEmpty() ? List.of() : List.of("This holds " + Assumption.onlyIf(ofNewObjects) + "."), lines);
        detail("Interruption", price.interruptions(), lines);
        detail("Manual work", price.manualWork(), lines);
        Assumed.said(cure.assumed()).ifPresent(values -> lines.add(new Line(Role.DETAIL, values)));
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
