package org.quorate.simulate.goal;

import java.util.List;
import java.util.Optional;
import org.quorate.model.FailureKind;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Names;

/// The demand of one goal or intention on a service, for one kind of failure.
///
/// @param entry       the position in `goals`, from 0; empty: it comes from `intentions`
/// @param mustSurvive false for `intentions.failOver` alone, which limits only the recoveries that succeed
/// @param within      the longest typical downtime, in seconds
/// @param loseData    false: a failure that may lose committed data misses the requirement
public record Requirement(Optional<Integer> entry, boolean mustSurvive, Optional<Integer> within, int instances,
        boolean duringMaintenance, boolean loseData) {

    public Requirement(Optional<Integer> entry, boolean mustSurvive, Optional<Integer> within, int instances, boolean duringMaintenance) {
        this(entry, mustSurvive, within, instances, duringMaintenance, true);
    }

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
        if (isDataLost(effect) || limited.filter(time -> time.seconds() > within.orElseThrow()).isPresent()) {
            return GoalVerdict.NOT_MET;
        }
        boolean isUnknown = limited.filter(Downtime::isPartial).isPresent() || (mustSurvive && effect.doubt().isPresent());
        return isUnknown || isDataUnverified(effect) ? GoalVerdict.UNKNOWN : GoalVerdict.MET;
    }

    /// Whether an effect can lose data that this requirement protects.
    public boolean isDataLost(ServiceEffect effect) {
        return !loseData && effect.dataRisk() == ServiceEffect.DataRisk.POSSIBLE;
    }

    public boolean isDataUnverified(ServiceEffect effect) {
        return !loseData && effect.dataRisk() == ServiceEffect.DataRisk.UNKNOWN;
    }

    /// Returns a phrase such as `survive any network failure within 120 s`.
    public String text(FailureKind kind) {
        return text(List.of(kind));
    }

    /// The same for several kinds of failure, with the limits once.
    public String text(List<FailureKind> kinds) {
        String failures = Names.listed(kinds.stream().map(Requirement::failure).toList());
        return (mustSurvive ? "survive " + failures : "complete each failover") + limit().map(" "::concat).orElse("")
                + (instances > 1 ? " with at least %d instances".formatted(instances) : "")
                + (loseData ? "" : " without data loss") + (duringMaintenance ? ", also during maintenance" : "");
    }

    private static String failure(FailureKind kind) {
        return switch (kind) {
            case CRASH -> "any crash";
            case NODES -> "the loss of cluster nodes";
            case RETURN -> "the failure and return of any host";
            case COLD_START -> "a cold start (all cluster nodes, or all but one)";
            default -> "any %s failure".formatted(kind.word());
        };
    }

    /// Returns a phrase such as `within 120 s`.
    public Optional<String> limit() {
        return within.map("within %d s"::formatted);
    }
}
