package org.quorate.advice;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.goal.cause.GoalCause;

/// One numbered entry of a plan, as every front end shows it.
///
/// @param proposals several if the finished design keeps no separate change of some of them
/// @param lines     have every cable and command
/// @param overview  the same with each procedure as one entry
/// @param cure      its changes without their tasks, which [Plan#withOpenWork] saves; empty if no cure was found
public record PlanStep(List<Proposal> proposals, List<Proposal.Line> lines, List<Proposal.Line> overview, Optional<Edit> cure) {

    public List<Proposal.Line> lines(boolean isFull) {
        return isFull ? lines : overview;
    }

    /// Returns the line that says what its cure achieves.
    public Optional<Proposal.Line> result() {
        return overview.stream().filter(line -> line.role() == Proposal.Role.RESULT).findFirst();
    }

    /// Whether its [#description] has no other cause than these.
    public boolean isOnlyFor(List<GoalCause> causes) {
        List<CauseChain.Root> roots = causes.stream().map(cause -> cause.chain().root()).toList();
        return proposals.stream().map(Proposal::weakness).allMatch(each -> each.errors().isEmpty() && roots.contains(each.cause().root()));
    }

    /// Says what goes wrong without this step, and why.
    public String description() {
        return proposals.stream().map(each -> each.weakness().description()).collect(Collectors.joining(" "));
    }

    /// Returns the ids of the rules that report its causes in a plan for the goals.
    public String rules() {
        return proposals.stream().flatMap(each -> each.weakness().rules()).distinct().collect(Collectors.joining(", "));
    }

    public List<Advice> advice() {
        return Plan.adviceIn(proposals);
    }
}
