package org.quorate.simulate.goal;

import java.util.List;
import java.util.Optional;
import org.quorate.model.FailureKind;
import org.quorate.simulate.sweep.ServiceEffect;

/// The result for one service and one kind of failure.
///
/// @param requirement the one that decides the verdict; empty: the cell is plain
/// @param verdict     present with a requirement
/// @param worst       the trial to show, which is the counterexample of a missed goal; empty: no failure affects the service
/// @param misses      one for each failure that misses a requirement, open ones first, then the worst first
/// @param trials      the worst trial of each failure that affects the service, the worst first
/// @param gap         the data that is missing for a certain result, also in a plain cell
/// @param conditions  the open and the accepted assumptions without which the requirement may be missed
public record GoalCell(GoalService service, FailureKind kind, Optional<Requirement> requirement, Optional<GoalVerdict> verdict,
        Optional<GoalTrial> worst, List<GoalMiss> misses, List<GoalTrial> trials, Optional<GoalGap> gap, List<Assumption> conditions) {

    public boolean is(GoalVerdict expected) {
        return verdict.filter(expected::equals).isPresent();
    }

    public GoalCell asUnknown(GoalGap reason) {
        return new GoalCell(service, kind, requirement, Optional.of(GoalVerdict.UNKNOWN), worst, misses, trials, Optional.of(reason),
                List.of());
    }

    /// Whether the verdict is unknown only because of open [#conditions]. The gap then says "Met if…".
    public boolean isConditional() {
        return is(GoalVerdict.UNKNOWN) && conditions.stream().anyMatch(Assumption::isOpen);
    }

    /// Whether the search ended before it had tried everything for this cell.
    public boolean isCutShort() {
        return gap.filter(GoalGap::isCutShort).isPresent();
    }

    public boolean mayLoseData() {
        return trials.stream().anyMatch(trial -> trial.effect().mayLoseData());
    }

    /// Returns the first line of the cell: `41 s`, `12 s + ?`, `39 of 40`, `Stops`, `No outage`.
    public String value() {
        if (worst.isEmpty()) {
            return gap.isPresent() && !isCutShort() && !isConditional() ? "Unknown" : ServiceEffect.State.SERVES.label();
        }
        ServiceEffect effect = worst.get().effect();
        boolean isTooFew = effect.instances() < requirement.map(Requirement::instances).orElse(1);
        if (!effect.isDown() && (isTooFew || (effect.downtime().isEmpty() && effect.uninterrupted() < service.instances()))) {
            return (isTooFew ? effect.instances() : effect.uninterrupted()) + " of " + service.instances();
        }
        return effect.downtime().map(time -> time.seconds() + (time.isPartial() ? " s + ?" : " s")).orElse(effect.state().label());
    }

    /// Returns the second line: the failure, `accepted`, or the missing data. It can be empty.
    public String detail() {
        if (is(GoalVerdict.ACCEPTED)) {
            return GoalVerdict.ACCEPTED.text();
        }
        return gap.filter(_ -> worst.isEmpty() || is(GoalVerdict.UNKNOWN) || isCutShort()).map(GoalGap::label)
                .or(() -> worst.map(trial -> trial.failure().events().isEmpty() ? "without failure" : trial.failure().label())).orElse("");
    }
}
