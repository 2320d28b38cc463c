package org.quorate.simulate.goal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import org.quorate.model.FailureKind;
import org.quorate.text.Ranges;

/// Services of one type with the same goals and the same results, apart from times and the names of failures.
///
/// @param cells those of all these services
public record GoalRow(List<GoalService> services, List<GoalCell> cells) {

    public String label() {
        return Ranges.of(services.stream().map(GoalService::name).toList());
    }

    /// Returns the type and the limits: `group of 3 · within 120 s`.
    public String description() {
        return services.getFirst().type() + limits().map(" · "::concat).orElse("");
    }

    /// Returns what its goals require beyond survival: `within 120 s · no data loss`.
    public Optional<String> limits() {
        GoalService first = services.getFirst();
        List<Requirement> all = cells.stream().flatMap(cell -> cell.requirement().stream()).distinct().toList();
        List<String> parts = new ArrayList<>();
        IntSummaryStatistics limits = all.stream().flatMap(each -> each.within().stream()).mapToInt(each -> each).summaryStatistics();
        if (limits.getCount() > 0) {
            parts.add("within %s%d s".formatted(limits.getMin() < limits.getMax() ? limits.getMin() + " to " : "", limits.getMax()));
        }
        all.stream().mapToInt(Requirement::instances).filter(count -> count > 1).max()
                .ifPresent(count -> parts.add("at least %d of %d".formatted(count, first.instances())));
        if (!all.stream().allMatch(Requirement::loseData)) {
            parts.add("no data loss");
        }
        if (all.stream().anyMatch(Requirement::duringMaintenance)) {
            parts.add("during maintenance");
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(" · ", parts));
    }

    public List<GoalCell> cells(FailureKind kind) {
        return cells.stream().filter(cell -> cell.kind() == kind).toList();
    }

    /// Returns the worst cell in one of the matrix's columns.
    public GoalCell cell(FailureKind kind) {
        return Collections.max(cells(kind), GoalCell.BY_RESULT);
    }
}
