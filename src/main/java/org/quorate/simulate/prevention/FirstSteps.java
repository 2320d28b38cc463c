package org.quorate.simulate.prevention;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.simulate.goal.cause.GoalCause;
import org.quorate.simulate.goal.cause.ReplayedMiss;
import org.quorate.simulate.safety.ChangeGuard;
import org.quorate.simulate.safety.CheckedDesign;

/// Chooses the closest attempt at a goal that the search does not meet. Each of its changes removes a cause, and nothing gets worse.
final class FirstSteps {

    private static final int MOST_ATTEMPTS = 4;
    private static final Comparator<Attempt> CLOSEST_FIRST =
            Comparator.comparing(Attempt::leavesOutage).thenComparingInt(attempt -> -attempt.design().changes().size());

    private record Attempt(ChangedDesign design, boolean leavesOutage) {}

    private final Set<Candidate> effective = new HashSet<>();
    private final List<Attempt> attempts = new ArrayList<>();

    /// Records whether a candidate removes the cause of a miss. Another failing fence device or slow step is the same cause.
    void rate(Candidate candidate, ReplayedMiss before, Optional<ReplayedMiss> after) {
        if (after.filter(left -> left.cause().root().kind() == before.cause().root().kind()).isEmpty()) {
            effective.add(candidate);
        }
    }

    void add(ChangedDesign design, ReplayedMiss left) {
        if (!design.changes().isEmpty() && design.changes().stream().map(List::getFirst).allMatch(effective::contains)) {
            attempts.add(new Attempt(design, left.miss().trial().effect().isDown()));
            attempts.sort(CLOSEST_FIRST);
            if (attempts.size() > MOST_ATTEMPTS) {
                attempts.removeLast();
            }
        }
    }

    Optional<GoalAdvice.Found> best(CheckedDesign unchanged, GoalTarget target) {
        for (Attempt attempt : attempts) {
            ChangedDesign changed = attempt.design();
            CheckedDesign checked = unchanged.after(changed.design(), changed.facts());
            ChangeGuard guard = ChangeGuard.ofFirstStep(unchanged, checked);
            if (guard.objection().isEmpty() && target.objection(checked.simulatedGoals()).isEmpty()) {
                return GoalCause.of(changed.facts(), target.missesIn(checked.simulatedGoals())).stream().findFirst()
                        .map(left -> "The goal is then still missed. %s. %s".formatted(left.title(), left.chain().summary()))
                        .map(result -> changed.advice(unchanged.design(), result, guard.prices()));
            }
        }
        return Optional.empty();
    }
}
