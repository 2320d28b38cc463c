package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.advice.Symptom.Diagnosis;
import org.quorate.advice.cure.Candidate;
import org.quorate.advice.cure.Cure;
import org.quorate.advice.cure.Cures;
import org.quorate.advice.cure.FixDoubt;
import org.quorate.advice.cure.FixSideEffect;
import org.quorate.advice.cure.Note;
import org.quorate.advice.cure.Trouble;
import org.quorate.analysis.hardware.Part;
import org.quorate.diff.Interruptions;
import org.quorate.finding.Finding;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.safety.ChangeGuard;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;
import org.quorate.simulate.sweep.FailureList;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;

/// Checks a changed design completely, and prices it if it cures the weakness.
///
/// @param start     the design before the first step of the plan
/// @param unchanged the design before this step
record AdviceProof(Aim aim, Weakness weakness, CheckedDesign start, CheckedDesign unchanged) {

    sealed interface Result {}

    /// @param symptoms what is left of the weakness, and what the change has made worse
    record Open(List<Symptom> symptoms) implements Result {}

    /// @param revealed see [#revealed]
    record Rejected(Price objection, List<Symptom> revealed) implements Result {}

    record Proved(Advice advice) implements Result {}

    Trouble trouble(ChangedDesign design, Diagnosis diagnosis) {
        return new Trouble(unchanged, design.design(), WhatIf.of(design.facts()), diagnosis.outcomes(), diagnosis.cause());
    }

    Result of(ChangedDesign changed) {
        CheckedDesign after = unchanged.after(changed.design(), changed.facts());
        List<Symptom> open = aim.symptoms(weakness, unchanged, after);
        if (!open.isEmpty()) {
            return new Open(open);
        }
        ChangeGuard guard = ChangeGuard.ofAdvice(start, unchanged, after);
        Optional<Price> objection = guard.objection().or(() -> guard.prices().stream()
                .filter(price -> price.kind() == Price.Kind.WORSE_FAILURE && !aim.allowsWorseFailures()).findFirst());
        if (objection.isPresent()) {
            boolean isAboutFailure = objection.get().failure().isPresent()
                    || objection.get().finding().filter(finding -> finding.has(Trait.ADVISED)).isPresent();
            return new Rejected(objection.get(), isAboutFailure ? revealed(guard.prices(), changed) : List.of());
        }
        Edit edit = changed.edit();
        Design before = unchanged.design();
        List<Note> notes = changed.candidates().flatMap(each -> each.notes().stream()).distinct().toList();
        AdvicePrice price = new AdvicePrice(new Purchases(unchanged.facts().topology(), changed.facts().topology()).phrases(),
                Interruptions.ofAdvice(unchanged, edit.apply(before), changed.facts()), notes, guard.prices(),
                weakness.remainingHarm(unchanged.facts(), changed.facts()));
        Optional<ElementId> element = changed.candidates().flatMap(each -> each.element().stream()).findFirst();
        return new Proved(new Advice(weakness, changed.edits().stream().map(Edit::label).toList(), edit,
                element.filter(before.topology().elements()::contains), aim.promise(weakness, unchanged, after), price, unchanged, after));
    }

    /// Returns what newly goes wrong in the failure that a change makes worse. A further change may cure that.
    List<Symptom> revealed(List<Price> prices, ChangedDesign changed) {
        List<Symptom> revealed = new ArrayList<>();
        for (Event failure : prices.stream().flatMap(price -> price.failure().stream()).toList()) {
            List<List<Event>> instants = List.of(List.of(failure));
            boolean isOfOldPart = FailureList.parts(List.of(failure)).stream().map(Part::element)
                    .allMatch(unchanged.facts().topology().elements()::contains);
            List<StepSymptom> known = isOfOldPart ? StepSymptom.in(WhatIf.of(unchanged.facts()), instants) : List.of();
            StepSymptom.in(WhatIf.of(changed.facts()), instants).stream().filter(each -> !known.contains(each)).forEach(revealed::add);
        }
        return revealed;
    }

    /// Adds the automatic fix of the error for which a change was rejected.
    Optional<ChangedDesign> withoutSideEffect(ChangedDesign changed, Price objection) {
        Finding error = objection.finding().filter(each -> objection.kind() == Price.Kind.ERROR && !each.fixes().isEmpty()).orElse(null);
        if (error == null) {
            return Optional.empty();
        }
        Cure cure = new FixSideEffect(error);
        Diagnosis original = weakness.symptoms().getFirst().explain(unchanged.facts());
        return cure.against(trouble(changed, original)).stream().findFirst()
                .flatMap(candidate -> changed.with(new ChangedDesign.Change(cure, false, List.of(candidate))));
    }

    /// Completes advice that leaves a verdict unknown, if automatic fixes make it certain.
    Optional<Advice> withoutDoubt(ChangedDesign changed, Advice advice) {
        Diagnosis original = weakness.symptoms().getFirst().explain(unchanged.facts());
        int metGoals = advice.promise().metGoals().size();
        return extended(changed, new FixDoubt(advice.after()), original, promise -> promise.metGoals().size() > metGoals)
                .map(longer -> withSpareTime(longer.changed(), longer.advice()));
    }

    /// Adds a free setting to proved advice, if that leaves more time.
    Advice withSpareTime(ChangedDesign changed, Advice advice) {
        Promise.Recovery thin = advice.promise().tightest().orElse(null);
        if (thin == null) {
            return advice;
        }
        Diagnosis slow = new GoalSymptom(thin.trial()).explain(changed.facts());
        Predicate<Promise> isFaster = promise -> promise.tightest().filter(each -> each.secondsLeft() <= thin.secondsLeft()).isEmpty();
        return extended(changed, Cures.FREE_TIME_SAVER, slow, isFaster).map(Extension::advice).orElse(advice);
    }

    private record Extension(ChangedDesign changed, Advice advice) {}

    /// Returns the advice with one more change, if that is proved safe and certain, and promises more.
    private Optional<Extension> extended(ChangedDesign changed, Cure cure, Diagnosis diagnosis, Predicate<Promise> isBetter) {
        for (Candidate candidate : cure.against(trouble(changed, diagnosis))) {
            ChangedDesign next = changed.with(new ChangedDesign.Change(cure, false, List.of(candidate))).orElse(null);
            if (next != null && of(next) instanceof Proved(Advice longer) && !longer.isUnsafe() && longer.promise().isCertain()
                    && isBetter.test(longer.promise())) {
                return Optional.of(new Extension(next, longer));
            }
        }
        return Optional.empty();
    }
}
