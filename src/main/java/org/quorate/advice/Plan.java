package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.Assumption;
import org.quorate.text.Count;
import org.quorate.text.Names;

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
        return advice().stream().map(Advice::edit).reduce(Edit::and)
                .map(all -> Edit.of(all.label() + (isUnsafe() ? Advice.MARK : ""), all.change()).assuming(all.assumed()));
    }

    /// Returns the lines of all advice without the changes, for a preview that shows those itself.
    public List<String> remarks() {
        return advice().stream().flatMap(each -> each.lines().stream()).filter(line -> line.role() != Proposal.Role.CHANGE)
                .map(Proposal.Line::text).distinct().toList();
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
        if (all.size() > 1) {
            List<String> purchases =
                    NeededHardware.between(all.getFirst().before().design().topology(), all.getLast().after().design().topology());
            sentences.add("The plan has %d steps and needs %s.".formatted(all.size(),
                    purchases.isEmpty() ? "no purchase" : Names.listed(purchases)));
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
