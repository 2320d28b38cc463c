package org.quorate.advice;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.model.edit.Edit;

/// One numbered entry of a plan, as every front end shows it.
///
/// @param proposals several if the finished design keeps no separate change of some of them
/// @param cure      its changes without their tasks, which [Plan#withOpenWork] saves; empty if no cure was found
public record PlanStep(List<Proposal> proposals, List<Proposal.Line> lines, Optional<Edit> cure) {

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
