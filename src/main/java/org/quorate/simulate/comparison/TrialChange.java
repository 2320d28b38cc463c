package org.quorate.simulate.comparison;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.ServiceEffect.State;
import org.quorate.simulate.whatif.timeline.Downtime;

/// One aspect of what a failure does to a service in two designs.
///
/// @param earlier what the trial is compared with; empty: no failure of the kind affected the service
/// @param trial   one of the later cell
public record TrialChange(Aspect aspect, GoalCell old, GoalCell now, Optional<GoalTrial> earlier, GoalTrial trial) {

    /// A way to get worse.
    public enum Aspect {
        OUTAGE, INSTANCES, TIME, RESTARTS, DATA;

        /// The higher, the worse.
        public long of(ServiceEffect effect) {
            return switch (this) {
                case OUTAGE -> List.of(State.values()).indexOf(effect.state());
                case INSTANCES -> -effect.instances();
                case TIME -> effect.downtime().map(Downtime::seconds).orElse(-1L);
                case RESTARTS -> -effect.uninterrupted();
                case DATA -> effect.mayLoseData() ? 1 : 0;
            };
        }

        /// Whether it applies only to a service that serves after the failure.
        boolean isOfRecovery() {
            return this != OUTAGE && this != DATA;
        }

        /// The earlier results have no overloads. The comparisons of findings and verdicts report a new one.
        boolean appliesTo(ServiceEffect effect) {
            return isOfRecovery() ? !effect.isDown() : this == DATA || effect.state() != State.OVERLOADED;
        }

        Optional<GoalTrial> worst(List<GoalTrial> trials) {
            return trials.stream().max(Comparator.comparingLong((GoalTrial each) -> of(each.effect())).thenComparing(GoalTrial.BY_IMPACT));
        }
    }

    public ServiceEffect before() {
        return earlier.map(GoalTrial::effect).orElse(ServiceEffect.of(State.SERVES, old.service().instances()));
    }

    /// Returns a positive number if the later result is worse. A time is in seconds.
    public long increase() {
        return increase(trial.effect());
    }

    /// The same for the result in a third design.
    public long increase(ServiceEffect effect) {
        return aspect.of(effect) - aspect.of(before());
    }
}
