package org.quorate.advice;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.advice.cure.Candidate;
import org.quorate.advice.cure.Cure;
import org.quorate.advice.cure.FixFinding;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.Correction;
import org.quorate.rules.Fixer;
import org.quorate.simulate.safety.CheckedDesign;

/// Turns the fixes of findings into steps of a plan. A step is empty unless it is proved safe.
///
/// @param start the design before the first step of the plan
record FixSteps(Checker checker, CheckedDesign start) {

    Optional<Advice> automatic(CheckedDesign current, Predicate<Finding> only) {
        List<Correction> applied = new Fixer(checker).fixMatching(current, only).applied();
        if (applied.isEmpty()) {
            return Optional.empty();
        }
        Edit edit = applied.stream().map(each -> each.fix().edit()).reduce(Edit::then).orElseThrow();
        String label = applied.size() == 1 ? applied.getFirst().fix().label() : "Apply the automatic fixes";
        return safeStep(current, applied.stream().map(Correction::finding).toList(), label, edit);
    }

    Optional<Advice> firstChoice(CheckedDesign current, Finding finding) {
        Fix fix = finding.fixes().getFirst();
        Edit edit = FixFinding.edit(finding, fix, current.design().topology());
        return safeStep(current, List.of(finding), fix.label(), edit).filter(step -> step.promise().isCertain());
    }

    private Optional<Advice> safeStep(CheckedDesign current, List<Finding> errors, String label, Edit edit) {
        Candidate fixes = new Candidate(Edit.of(label, edit::apply).assuming(edit.assumed()), Optional.empty(),
                Candidate.Effort.CONFIGURATION, List.of(), false);
        Cure cure = _ -> List.of(fixes);
        AdviceProof proof = new AdviceProof(ErrorAim.of(errors, List.of()), Weakness.of(errors), start, current);
        Optional<ChangedDesign> changed = ChangedDesign.of(current).with(new ChangedDesign.Change(cure, false, List.of(fixes)));
        return changed.map(proof::of).orElse(null) instanceof AdviceProof.Proved(Advice advice) && !advice.isUnsafe() ? Optional.of(advice)
                : Optional.empty();
    }
}
