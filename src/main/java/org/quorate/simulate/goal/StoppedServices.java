package org.quorate.simulate.goal;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.model.FailureKind;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Finds the services without a goal that stay down after a single failure. No verdict draws attention to them.
public final class StoppedServices {

    private static final int NAMED = 3;

    private final GoalMatrix matrix;
    private final Set<String> withGoals;

    public StoppedServices(GoalMatrix matrix) {
        this.matrix = matrix;
        withGoals = matrix.required().stream().filter(GoalCell::mustSurvive)
                .map(cell -> cell.service().name()).collect(Collectors.toSet());
    }

    /// Whether the cell shows such a failure. A service that does not run even without a failure does not count.
    public boolean marks(GoalCell cell) {
        return cell.verdict().isEmpty() && !withGoals.contains(cell.service().name()) && FailureKind.SINGLE.contains(cell.kind())
                && cell.worst().filter(trial -> trial.effect().isDown() && !trial.failure().events().isEmpty()).isPresent();
    }

    /// Returns a sentence that names them; empty if there are none.
    public Optional<String> summary() {
        List<String> names = matrix.cells().stream().filter(this::marks).map(cell -> cell.service().name()).distinct().toList();
        return names.isEmpty() ? Optional.empty()
                : Optional.of("One failure can stop %s without a goal: %s.".formatted(Count.of(names.size(), "service"),
                        Names.listed(names, NAMED)));
    }
}
