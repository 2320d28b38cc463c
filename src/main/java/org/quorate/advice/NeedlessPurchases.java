package org.quorate.advice;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate;
import org.quorate.advice.cure.Note;
import org.quorate.analysis.work.LongWork;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.comparison.CellChange;
import org.quorate.simulate.comparison.ResultComparison;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Groups;
import org.quorate.text.Names;

/// Takes each purchase of a growing plan out of its latest design, and keeps it only if the rest is worse.
///
/// The steps from the one that bought it to the latest one become a single step, because those in between were proved with it.
final class NeedlessPurchases {

    private static final int MOST_REPLAYED = 12;

    private final Aim aim;
    private final CheckedDesign start;
    /// The miss that last showed a purchase to be needed. Its replay usually saves a search.
    private final Map<List<ElementId>, Symptom> reasons = new HashMap<>();
    /// A sentence for each purchase that serves only a time limit.
    private final Map<List<ElementId>, String> timeSavers = new LinkedHashMap<>();

    NeedlessPurchases(Aim aim, CheckedDesign start) {
        this.aim = aim;
        this.start = start;
    }

    /// @param proposals the last one is advice, here and in the result
    List<Proposal> removedFrom(List<Proposal> proposals) {
        timeSavers.clear();
        for (Advice buyer : Plan.adviceIn(proposals).reversed()) {
            List<Proposal> later = proposals.subList(proposals.indexOf(buyer), proposals.size());
            for (Purchase purchase : Purchase.between(buyer.before().design().topology(), buyer.after().design().topology())) {
                LongWork.checkpoint();
                Optional<Advice> lean = without(purchase, Plan.adviceIn(later));
                if (lean.isPresent()) {
                    List<Proposal> shorter = new ArrayList<>(proposals);
                    shorter.removeAll(Plan.adviceIn(later));
                    shorter.add(lean.get());
                    return removedFrom(shorter);
                }
            }
        }
        return proposals;
    }

    /// Lets the step that buys only time say so.
    Proposal explained(Proposal proposal) {
        Proposal explained = proposal;
        for (Map.Entry<List<ElementId>, String> saver : timeSavers.entrySet()) {
            ElementId id = saver.getKey().getFirst();
            if (explained instanceof Advice step && step.before().design().topology().find(id).isEmpty()
                    && step.after().design().topology().find(id).isPresent()) {
                explained = reworded(step, step.changes(), step.promise().adding(saver.getValue()));
            }
        }
        return explained;
    }

    private Optional<Advice> without(Purchase purchase, List<Advice> steps) {
        CheckedDesign full = steps.getLast().after();
        CheckedDesign lean = purchase.removedFrom(full.design()).map(full::after).orElse(null);
        if (lean == null || failsKnownTrial(purchase, steps.getFirst().weakness(), lean)) {
            return Optional.empty();
        }
        ResultComparison comparison = new ResultComparison(full.facts(), lean.facts());
        List<CellChange> worse = comparison.cells(full.goals(), lean.misses()).stream().filter(each -> !each.addedMisses().isEmpty())
                .toList();
        if (!worse.isEmpty()) {
            noteReason(purchase, worse, full);
            return Optional.empty();
        }
        if (lean.findings().stream().anyMatch(finding -> isNew(finding, full)) || comparison.cells(full.goals(), lean.goals()).stream()
                .anyMatch(change -> change.breaksPromise() || !change.addedConditions().isEmpty())) {
            return Optional.empty();
        }
        return joined(steps, purchase, lean).filter(step -> !step.isUnsafe() || steps.stream().anyMatch(Advice::isUnsafe));
    }

    /// A recovery that is only too slow does not count here, because the search must show whether that is all.
    private boolean failsKnownTrial(Purchase purchase, Weakness weakness, CheckedDesign lean) {
        Stream<Symptom> cured = Groups.of(weakness.symptoms(), Symptom::simulation).stream().map(List::getFirst).limit(MOST_REPLAYED);
        return Stream.concat(Stream.ofNullable(reasons.get(purchase.ids())), cured).flatMap(each -> each.replay(lean.facts()).stream())
                .anyMatch(diagnosis -> diagnosis.effect().map(ServiceEffect::isDown).orElse(true));
    }

    private static boolean isNew(Finding finding, CheckedDesign full) {
        return finding.severity() != Severity.INFO
                && full.findings().stream().noneMatch(each -> each.id().equals(finding.id()) && each.severity() == finding.severity());
    }

    private void noteReason(Purchase purchase, List<CellChange> worse, CheckedDesign full) {
        List<GoalMiss> misses = worse.stream().flatMap(change -> change.addedMisses().stream()).sorted(GoalCell.WORST_FIRST).toList();
        reasons.put(purchase.ids(), new GoalSymptom(misses.getFirst()));
        boolean isExplained = timeSavers.keySet().stream().anyMatch(group -> group.containsAll(purchase.ids()));
        if (!isExplained && misses.stream().allMatch(SurvivalAim::isOnlySlow)) {
            List<String> names = purchase.ids().stream().flatMap(id -> full.design().topology().find(id).stream()).map(Element::name)
                    .toList();
            long without = longest(worse.stream().map(CellChange::now));
            long with = longest(worse.stream().flatMap(change -> change.old().stream()));
            timeSavers.put(purchase.ids(),
                    "Only the time limit requires %s: the longest outage is %d s without this purchase, and %d s with it."
                            .formatted(Names.listed(names), without, with));
        }
    }

    private static long longest(Stream<GoalCell> cells) {
        return cells.flatMap(cell -> cell.trials().stream()).flatMap(trial -> trial.effect().downtime().stream())
                .mapToLong(Downtime::seconds).max().orElse(0);
    }

    /// Proves some steps and the removal as one step. It keeps no note or assumed value that names a removed object.
    private Optional<Advice> joined(List<Advice> steps, Purchase purchase, CheckedDesign lean) {
        List<String> removed = removedNames(steps.getLast().after().design(), lean.design());
        Edit all = steps.stream().map(Advice::cure).reduce(Edit::and).orElseThrow();
        Edit edit = Edit.of(all.label(), all.change()).completed((_, bought) -> purchase.removedFrom(bought).orElse(bought))
                .assuming(all.assumed().stream().filter(each -> Collections.disjoint(each.objects(), removed)).toList());
        List<Note> notes = steps.stream().flatMap(step -> step.price().notes().stream())
                .filter(note -> Collections.disjoint(note.objects(), removed)).toList();
        Candidate candidate = new Candidate(edit, steps.getFirst().element(), Candidate.Effort.MACHINE, notes, false);
        ChangedDesign.Change change = new ChangedDesign.Change(_ -> List.of(candidate), false, List.of(candidate));
        Weakness weakness = steps.stream().map(Advice::weakness).reduce(Weakness::and).orElseThrow();
        boolean isLate = steps.stream().flatMap(step -> step.promise().tightest().stream()).anyMatch(each -> each.secondsLeft() < 0);
        AdviceProof.Result result = new AdviceProof(isLate ? new SurvivalAim(aim) : aim, weakness, start, steps.getFirst().before())
                .of(new ChangedDesign(List.of(change), lean.design(), lean.facts(), false, Set.of(), lean.editPath()));
        List<String> changes = steps.stream().flatMap(step -> step.changes().stream()).toList();
        return result instanceof AdviceProof.Proved(Advice step) ? Optional.of(reworded(step, changes, step.promise())) : Optional.empty();
    }

    private static Advice reworded(Advice step, List<String> changes, Promise promise) {
        return new Advice(step.weakness(), changes, step.cure(), step.element(), promise, step.price(), step.before(), step.after());
    }

    private static List<String> removedNames(Design full, Design lean) {
        List<String> kept = lean.topology().all(Element.class).map(Element::name).toList();
        return full.topology().all(Element.class).map(Element::name).filter(name -> !kept.contains(name)).toList();
    }
}
