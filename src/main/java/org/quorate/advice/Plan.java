package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.Assumption;
import org.quorate.text.Count;

/// All advice for one question, in order. Each piece is proved on the design that the earlier ones leave.
///
/// @param isComplete false if further weaknesses are still to be treated
public record Plan(List<Proposal> proposals, boolean isComplete) {

    public static final Plan EMPTY = new Plan(List.of(), true);

    public List<Advice> advice() {
        return proposals.stream().filter(Advice.class::isInstance).map(Advice.class::cast).toList();
    }

    public boolean isUnsafe() {
        return advice().stream().anyMatch(Advice::isUnsafe);
    }

    /// Returns all changes as one step; empty if there is no advice.
    public Optional<Edit> edit() {
        List<String> instructions = advice().stream().flatMap(each -> each.instructions().all().stream()).toList();
        return advice().stream().map(Advice::edit).reduce(Edit::then)
                .map(all -> Edit.of(Advice.label(instructions, isUnsafe()), all.change()).assuming(all.assumed()));
    }

    /// Returns the shopping list of a plan with several steps. The lines of a single step have their own.
    private Optional<Proposal.Line> shoppingList() {
        List<Advice> all = advice();
        if (all.size() < 2) {
            return Optional.empty();
        }
        List<String> purchases =
                NeededHardware.between(all.getFirst().before().design().topology(), all.getLast().after().design().topology());
        return purchases.isEmpty() ? Optional.empty() : Optional.of(Proposal.Line.buying(purchases));
    }

    /// Returns the lines of one of its proposals, without the purchases if [#summary] lists them.
    public List<Proposal.Line> lines(Proposal step) {
        boolean hasOneList = advice().size() > 1;
        return step.lines().stream().filter(line -> !hasOneList || line.role() != Proposal.Role.PURCHASE).toList();
    }

    /// Returns the lines of all advice without the changes, for a preview that shows those itself.
    public List<String> remarks() {
        return Stream.concat(shoppingList().stream(), advice().stream().flatMap(each -> lines(each).stream()))
                .filter(line -> line.role() != Proposal.Role.CHANGE).map(Proposal.Line::text).distinct().toList();
    }

    /// Returns the missing facts that the user can state before the first change.
    public List<Assumption> questions() {
        List<Advice> all = advice();
        return all.stream().flatMap(each -> each.questions().stream()).distinct()
                .filter(each -> each.object().filter(all.getFirst().before().design().topology().elements()::contains).isPresent())
                .toList();
    }

    /// Returns the whole shopping list and what stays open; empty if the only proposal says it all.
    public Optional<String> summary() {
        List<Advice> all = advice();
        List<String> sentences = new ArrayList<>();
        shoppingList().ifPresent(line -> sentences.add(line.text()));
        if (all.size() > 1) {
            sentences.add("The plan has %d steps.".formatted(all.size()));
        }
        int open = proposals.size() - all.size();
        if (open > 0 && proposals.size() > 1) {
            sentences.add("%s your decision.".formatted(Count.of(open, "cause needs", "causes need")));
        }
        if (!isComplete) {
            sentences.add("Further causes follow.");
        }
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }
}
