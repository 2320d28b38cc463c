package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.EditPath;
import org.quorate.simulate.goal.Assumption;
import org.quorate.text.Count;

/// All advice for one question, in order. Each piece is proved on the design that the earlier ones leave.
///
/// Its text describes the [FinalEdit], and is written when it is first needed.
public final class Plan {

    public static final Plan EMPTY = new Plan(List.of(), true);

    private final List<Proposal> proposals;
    private final boolean isComplete;
    private final Lazy<Optional<FinalEdit>> finalEdit = new Lazy<>(() -> Optional.of(advice()).filter(all -> !all.isEmpty()).map(
            FinalEdit::new));
    private final Lazy<List<PlanStep>> steps = new Lazy<>(this::wordSteps);

    /// @param isComplete false if further weaknesses are still to be treated
    public Plan(List<? extends Proposal> proposals, boolean isComplete) {
        this.proposals = List.copyOf(proposals);
        this.isComplete = isComplete;
    }

    /// Returns the results of the search. Users read the [#steps].
    public List<Proposal> proposals() {
        return proposals;
    }

    public boolean isComplete() {
        return isComplete;
    }

    public List<Advice> advice() {
        return adviceIn(proposals);
    }

    static List<Advice> adviceIn(List<Proposal> proposals) {
        return proposals.stream().filter(Advice.class::isInstance).map(Advice.class::cast).toList();
    }

    /// Whether the finished design keeps the danger of a step.
    public boolean isUnsafe() {
        return advice().stream().anyMatch(Advice::isUnsafe) && finalEdit.get().orElseThrow().isUnsafe();
    }

    /// Returns the entries to show after the [#summary].
    public List<PlanStep> steps() {
        return steps.get();
    }

    /// Writes the text now, so that the window's thread does not have to.
    public Plan worded() {
        steps();
        return this;
    }

    private List<PlanStep> wordSteps() {
        List<PlanStep> result = new ArrayList<>();
        for (Proposal proposal : proposals) {
            if (proposal instanceof NoAdvice) {
                result.add(new PlanStep(List.of(proposal), proposal.lines(), proposal.lines(), Optional.empty()));
                continue;
            }
            FinalEdit edit = finalEdit.get().orElseThrow();
            edit.parts().stream().filter(part -> part.advice().getFirst() == proposal).forEach(part -> result.add(step(edit, part)));
        }
        return List.copyOf(result);
    }

    private static PlanStep step(FinalEdit edit, FinalEdit.Part part) {
        StepText text = new StepText(edit, part);
        return new PlanStep(List.copyOf(part.advice()), text.lines(true), text.lines(false),
                Optional.of(EditPath.whole(Edit.of(part.label(), cures(part.advice()).change()))));
    }

    private static Edit cures(List<Advice> advice) {
        return advice.stream().map(Advice::cure).reduce(Edit::then).orElseThrow();
    }

    /// Returns all changes and their tasks as one edit; empty if there is no advice.
    public Optional<Edit> edit() {
        UnaryOperator<Design> change = design -> withOpenWork(cures(advice()).apply(design));
        return finalEdit.get().map(edit -> EditPath.whole(Edit.of(edit.label(), change).assuming(edit.assumed())));
    }

    /// Saves the purchases, the manual work and any risk as tasks of a design that has all changes.
    public Design withOpenWork(Design changed) {
        return finalEdit.get().map(edit -> OpenWork.saved(edit, changed)).orElse(changed);
    }

    /// Returns the shopping list of a plan with several steps. The lines of a single step include it.
    List<Proposal.Line> shoppingList() {
        return finalEdit.get().filter(edit -> edit.parts().size() > 1).map(FinalEdit::shoppingList).orElse(List.of());
    }

    /// Returns the full text of all advice without the changes.
    public List<String> remarks() {
        return PlanOutline.of(this, true).ofAdvice().stream().filter(line -> line.role() != Proposal.Role.CHANGE).map(Proposal.Line::text)
                .toList();
    }

    /// Returns the missing facts that the user can state before the first change.
    public List<Assumption> questions() {
        List<Advice> all = advice();
        return all.stream().flatMap(each -> each.promise().conditions().stream()).distinct()
                .filter(each -> StepText.isAboutObjectOf(all.getFirst().before(), each)).toList();
    }

    /// Returns the whole shopping list and what stays open; empty if the only step says it all.
    public Optional<String> summary() {
        List<String> sentences = new ArrayList<>(shoppingList().stream().map(Proposal.Line::text).toList());
        long cured = steps().stream().filter(step -> step.cure().isPresent()).count();
        if (cured > 1) {
            sentences.add("The plan has %d steps.".formatted(cured));
        }
        sentences.addAll(openCauses());
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }

    List<String> openCauses() {
        List<String> sentences = new ArrayList<>();
        int open = proposals.size() - advice().size();
        if (open > 0 && proposals.size() > 1) {
            sentences.add("The plan has no cure for %s.".formatted(Count.of(open, "cause")));
        }
        if (!isComplete) {
            sentences.add("Further causes follow.");
        }
        return sentences;
    }
}
