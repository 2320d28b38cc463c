package org.quorate.advice;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.advice.ChangedDesign.Change;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;

/// Takes back the changes of a step that its later changes have made needless, such as a move that only shifted a weakness.
///
/// A change is reversed instead of left out, because the later edits were made for a design that has it.
///
/// @param symptoms those that the search knows. They reject most reversals without a proof
record NeedlessChanges(AdviceProof proof, List<Symptom> symptoms) {

    /// A design, and the advice that its proof gives.
    record Step(ChangedDesign changed, Advice advice) {}

    Step removedFrom(Step found) {
        Step leanest = found;
        List<Change> changes = found.changed().changes();
        Design before = ChangedDesign.of(proof.unchanged()).design();
        for (Change change : changes.subList(0, changes.size() - 1)) {
            Design after = change.edit(before.topology()).apply(before);
            Optional<Edit> reversal = isReversible(change) ? reversal(before, after, leanest.changed().design()) : Optional.empty();
            if (reversal.isPresent()) {
                leanest = with(reversal.get(), leanest).orElse(leanest);
            }
            before = after;
        }
        return leanest;
    }

    private static boolean isReversible(Change change) {
        return !change.cure().enablesOthers() && change.candidates().stream().allMatch(each -> each.notes().isEmpty());
    }

    /// Returns empty if the change does more than alter objects and make [#freeAdditions], or if a later change alters them again.
    private static Optional<Edit> reversal(Design before, Design after, Design finished) {
        List<Element> altered = before.topology().all(Element.class)
                .filter(old -> !after.topology().find(old.id()).equals(Optional.of(old))).toList();
        List<ElementId> added = freeAdditions(before, after);
        List<ElementId> touched = Stream.concat(altered.stream().map(Element::id), added.stream()).toList();
        Edit reversal = Edit.put("Reverse a needless change", altered).then(Edit.remove("", added));
        boolean isUntouched = touched.stream().allMatch(id -> after.topology().find(id).equals(finished.topology().find(id)));
        return Optional.of(reversal).filter(_ -> !touched.isEmpty() && isUntouched && reversal.apply(after).equals(before));
    }

    /// Returns the new constraints and resources. A fence device is never needless: it fences sooner than the levels behind it.
    static List<ElementId> freeAdditions(Design before, Design after) {
        return after.topology().all(Element.class).filter(each -> before.topology().find(each.id()).isEmpty())
                .filter(each -> each instanceof Constraint || (each instanceof Resource && !isFenceDevice(each, after))).map(Element::id)
                .toList();
    }

    private static boolean isFenceDevice(Element element, Design design) {
        return element instanceof Primitive primitive && design.topology().isFenceDevice(primitive);
    }

    private Optional<Step> with(Edit reversal, Step step) {
        ChangedDesign reversed = step.changed().withReversal(reversal);
        if (symptoms.stream().anyMatch(symptom -> symptom.replay(reversed.facts()).isPresent())) {
            return Optional.empty();
        }
        return proof.of(reversed) instanceof AdviceProof.Proved(Advice leaner) && isAsGood(leaner, step.advice())
                ? Optional.of(new Step(reversed, leaner)) : Optional.empty();
    }

    private static boolean isAsGood(Advice leaner, Advice full) {
        Promise promise = leaner.promise();
        return !leaner.isUnsafe() && promise.isCertain() && promise.metGoals().size() >= full.promise().metGoals().size()
                && full.promise().conditions().containsAll(promise.conditions())
                && leaner.price().drawbacks().size() <= full.price().drawbacks().size();
    }
}
