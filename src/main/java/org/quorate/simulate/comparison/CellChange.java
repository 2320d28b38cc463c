package org.quorate.simulate.comparison;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.timeline.Downtime;

/// The results for one service and one kind of failure in two designs.
///
/// @param old empty: the service or the kind is new
public record CellChange(Optional<GoalCell> old, GoalCell now) {

    private enum Gravity {
        DEGRADED, DOWN, TWO_WRITERS;

        static Gravity of(GoalTrial trial) {
            return switch (trial.effect().state()) {
                case SERVES -> DEGRADED;
                case TWO_WRITERS -> TWO_WRITERS;
                default -> DOWN;
            };
        }
    }

    /// Returns a negative number if the verdict is worse, or the goal is missed by more.
    public int direction() {
        GoalVerdict was = old.flatMap(GoalCell::verdict).orElse(GoalVerdict.MET);
        if (was == GoalVerdict.NOT_MET && now.is(was)) {
            return Math.min(0, Long.compare(downtime(old.orElseThrow()), downtime(now)));
        }
        return now.verdict().orElse(was).compareTo(was);
    }

    private static long downtime(GoalCell cell) {
        return cell.worst().map(GoalTrial::effect).filter(effect -> !effect.isDown()).flatMap(ServiceEffect::downtime)
                .map(Downtime::seconds).orElse(Long.MAX_VALUE);
    }

    /// Whether the goal was met, at least on conditions, and is now missed or unknown.
    public boolean breaksPromise() {
        return old.filter(GoalCell::isPromised).isPresent() && now.verdict().isPresent() && !now.isPromised();
    }

    /// Returns the open counterexamples that the earlier cell did not have, or had with a milder effect.
    public List<GoalMiss> addedMisses() {
        Map<String, Gravity> known = new HashMap<>();
        List<GoalTrial> earlierTrials = new ArrayList<>();
        old.ifPresent(cell -> cell.openMisses().forEach(miss -> earlierTrials.add(miss.trial())));
        // A limit on the failover time begins to apply when a service recovers at all. That is no new miss.
        old.ifPresent(cell -> cell.trials().stream().filter(trial -> trial.effect().isDown()).forEach(earlierTrials::add));
        for (GoalTrial trial : earlierTrials) {
            known.merge(trial.failure().name(), Gravity.of(trial), BinaryOperator.maxBy(Comparator.naturalOrder()));
        }
        return now.openMisses().stream().filter(miss -> {
            Gravity earlier = known.get(miss.trial().failure().name());
            return earlier == null || Gravity.of(miss.trial()).compareTo(earlier) > 0;
        }).toList();
    }

    /// Returns the open conditions that the earlier cell did not have.
    public List<Assumption> addedConditions() {
        List<Assumption> known = old.map(GoalCell::conditions).orElse(List.of());
        return now.conditions().stream().filter(condition -> now.isConditional() && condition.isOpen())
                .filter(condition -> known.stream()
                        .noneMatch(each -> each.fact() == condition.fact() && each.part().equals(condition.part())))
                .toList();
    }
}
