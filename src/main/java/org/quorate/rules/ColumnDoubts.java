package org.quorate.rules;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.whatif.fencing.FencingOutcome;

/// Decides whether a doubt can affect a service in the failures of one kind.
final class ColumnDoubts {

    /// The failures after which a doubt concerns the fencing, and the nodes that are fenced then.
    private record Concerned(Set<GoalFailure.Key> failures, Set<String> nodes) {
    }

    private final GoalColumn column;
    private final GoalSearch search;
    private final IdentityHashMap<DoubtScope, Concerned> concerned = new IdentityHashMap<>();
    private final Map<String, Set<String>> places = new HashMap<>();

    ColumnDoubts(GoalColumn column, GoalSearch search) {
        this.column = column;
        this.search = search;
    }

    /// @param scope concerns the service of the cell
    boolean canAffect(DoubtScope scope, GoalCell cell) {
        if (cell.trials().isEmpty() && !scope.affectsBystanders()) {
            return false;
        }
        if (!scope.needsNodeLoss()) {
            return true;
        }
        Concerned fencing = concerned.computeIfAbsent(scope, this::find);
        if (fencing.failures().isEmpty() || scope.affectsBystanders()) {
            return !fencing.failures().isEmpty();
        }
        // A trial can stand for the loss of an alike node, so the eligible nodes count too.
        return cell.trials().stream().anyMatch(trial -> fencing.failures().contains(trial.failure().key())) || !Collections
                .disjoint(fencing.nodes(), places.computeIfAbsent(cell.service().name(), _ -> scope.places(cell.service().resource())));
    }

    private Concerned find(DoubtScope scope) {
        Concerned found = new Concerned(new HashSet<>(), new HashSet<>());
        for (GoalFailure failure : column.failures()) {
            for (FencingOutcome fencing : search.fencing(failure)) {
                if (scope.mattersFor(fencing)) {
                    found.failures().add(failure.key());
                    found.nodes().add(fencing.node());
                }
            }
        }
        return found;
    }
}
