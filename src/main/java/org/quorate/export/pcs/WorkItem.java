package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// One entry of a work list: the steps of one procedure, or a step that belongs to none.
public record WorkItem(List<ManualStep> steps) {

    /// Names each procedure once, in the place of its first step. The result is an overview, and not the order of the work.
    public static List<WorkItem> of(List<ManualStep> steps) {
        List<WorkItem> items = new ArrayList<>();
        for (ManualStep step : steps) {
            if (step.procedure().isEmpty()) {
                items.add(new WorkItem(List.of(step)));
            } else if (items.stream().noneMatch(item -> item.procedure().equals(step.procedure()))) {
                items.add(new WorkItem(steps.stream().filter(other -> other.procedure().equals(step.procedure())).toList()));
            }
        }
        return items;
    }

    public Optional<Procedure> procedure() {
        return steps.getFirst().procedure();
    }

    /// Returns the title of the procedure as a sentence, or the text of the single step.
    public String title() {
        return procedure().map(procedure -> procedure.title() + ".").orElse(steps.getFirst().text());
    }

    /// Returns the [#title] with the cautions of its cluster stop, which show when that happens. The other cautions are listed as risks.
    public String summary() {
        String cautions = steps.stream().filter(ManualStep::isOfStop).flatMap(step -> step.caution().stream()).distinct().map(" "::concat)
                .collect(Collectors.joining());
        return title() + cautions;
    }
}
