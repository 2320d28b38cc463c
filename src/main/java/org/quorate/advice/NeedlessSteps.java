package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;

/// Finds the steps of a plan that its later steps may have made needless. Only another search proves that.
final class NeedlessSteps {

    private NeedlessSteps() {
    }

    static List<Advice> suspectedIn(Plan plan) {
        List<Advice> steps = plan.advice();
        List<Advice> suspected = new ArrayList<>();
        for (int i = 0; i < steps.size() - 1; i++) {
            Advice step = steps.get(i);
            Design finished = steps.getLast().after().design();
            boolean buys = cost(step, step) > 0;
            if (buys ? isCuredWithoutHardware(step, finished) : isReworked(step, finished) || isCuredWithoutAdditions(step, finished)) {
                suspected.add(step);
            }
        }
        return suspected;
    }

    /// A free change can merely shift a weakness to a failure that is missed anyway. A later step then changes its hardware again.
    private static boolean isReworked(Advice step, Design finished) {
        Optional<PhysicalElement> object = step.after().design().topology().find(step.element(), PhysicalElement.class);
        return object.isPresent() && !object.equals(finished.topology().find(step.element(), PhysicalElement.class));
    }

    private static boolean isCuredWithoutHardware(Advice step, Design finished) {
        Topology before = step.before().design().topology();
        List<ElementId> bought = new ArrayList<>();
        List<PhysicalElement> restored = new ArrayList<>();
        for (PhysicalElement object : step.after().design().topology().all(PhysicalElement.class).toList()) {
            Optional<PhysicalElement> earlier = before.find(object.id(), PhysicalElement.class);
            Optional<PhysicalElement> last = finished.topology().find(object.id(), PhysicalElement.class);
            if (earlier.isEmpty()) {
                last.ifPresent(_ -> bought.add(object.id()));
            } else if (!earlier.get().equals(object) && last.equals(Optional.of(object))) {
                restored.add(earlier.get());
            }
        }
        return isCuredIn(Edit.put("", restored).then(Edit.remove("", bought)).apply(finished), step);
    }

    private static boolean isCuredWithoutAdditions(Advice step, Design finished) {
        List<ElementId> added = NeedlessChanges.freeAdditions(step.before().design(), step.after().design()).stream()
                .filter(finished.topology().elements()::contains).toList();
        return !added.isEmpty() && isCuredIn(Edit.remove("", added).apply(finished), step);
    }

    private static boolean isCuredIn(Design design, Advice step) {
        Facts facts = step.before().after(design).facts();
        return step.weakness().symptoms().stream().allMatch(symptom -> symptom.replay(facts).isEmpty());
    }

    /// Whether a plan has fewer purchases or changes than another one for the same question, and is no worse in safety or what it leaves
    /// open.
    static boolean isLeaner(Plan second, Plan first) {
        if (second.advice().isEmpty() || (first.isComplete() && !second.isComplete()) || (second.isUnsafe() && !first.isUnsafe())
                || openCount(second) > openCount(first)) {
            return false;
        }
        long saving = cost(first.advice().getFirst(), first.advice().getLast()) - cost(second.advice().getFirst(), second.advice()
                .getLast());
        return saving > 0 || (saving == 0 && changeCount(second) < changeCount(first));
    }

    private static int openCount(Plan plan) {
        return plan.proposals().size() - plan.advice().size();
    }

    private static int changeCount(Plan plan) {
        return plan.advice().stream().mapToInt(each -> each.changes().size()).sum();
    }

    private static long cost(Advice first, Advice last) {
        return NeededHardware.weight(first.before().design().topology(), last.after().design().topology());
    }
}
