package org.quorate.simulate.goal;

import java.util.Optional;
import org.quorate.model.FailureKind;
import org.quorate.simulate.sweep.ServiceEffect;
import org.quorate.simulate.whatif.timeline.Downtime;

/// The demand of one goal or intention on a service, for one kind of failure.
///
/// @param entry       the position in `goals`, from 0; empty: it comes from `intentions`
/// @param mustSurvive false for `intentions.failOver` alone, which limits only the recoveries that succeed
/// @param within      the longest typical downtime, in seconds
public record Requirement(Optional<Integer> entry, boolean mustSurvive, Optional<Integer> within, int instances,
        boolean duringMaintenance) {

    /// Missing an entry of `goals` is an error. Missing an intention is a warning.
    public boolean isGoal() {
        return entry.isPresent();
    }

    /// Compares one simulated failure with the requirement. A partial time can miss a limit, but cannot meet it.
    public GoalVerdict verdict(ServiceEffect effect) {
        if (effect.isDown() || effect.instances() < instances) {
            return mustSurvive ? GoalVerdict.NOT_MET : GoalVerdict.MET;
        }
        Optional<Downtime> limited = effect.needing(instances).downtime().filter(_ -> within.isPresent());
        if (limited.filter(time -> time.seconds() > within.orElseThrow()).isPresent()) {
            return GoalVerdict.NOT_MET;
        }
        boolean isUnknown = limited.filter(Downtime::isPartial).isPresent() || (mustSurvive && effect.doubt().isPresent());
        return isUnknown ? GoalVerdict.UNKNOWN : GoalVerdict.MET;
    }

    /// Returns a phrase such as `survive any network failure within 120 s`.
    public String text(FailureKind kind) {
        String failure = switch (kind) {
            case CRASH -> "any crash";
            case NODES -> "the loss of cluster nodes";
            default -> "any %s failure".formatted(kind.word());
        };
        return (mustSurvive ? "survive " + failure : "complete each failover") + limit().map(" "::concat).orElse("")
                + (instances > 1 ? " with at least %d instances".formatted(instances) : "")
                + (duringMaintenance ? ", also during maintenance" : "");
    }

    /// Returns a phrase such as `within 120 s`.
    public Optional<String> limit() {
        return within.map("within %d s"::formatted);
    }
}
