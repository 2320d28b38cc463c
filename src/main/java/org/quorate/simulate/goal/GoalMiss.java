package org.quorate.simulate.goal;

import java.time.LocalDate;
import java.util.Optional;
import org.quorate.model.FailureKind;
import org.quorate.model.Settings;

/// A counterexample: the worst trial in which one failure makes one service miss a requirement.
///
/// @param waiver present if the risk is accepted
public record GoalMiss(GoalService service, FailureKind kind, Requirement requirement, GoalTrial trial, Optional<Settings.Waiver> waiver) {

    /// The rule that reports missed goals, and that their waivers name.
    public static final String RULE = "GOAL-01";

    public boolean isOpen() {
        return waiver.isEmpty();
    }

    /// Returns the waiver that would accept this risk, and no other.
    public Settings.Waiver acceptance(String reason, String by, Optional<LocalDate> until) {
        return new Settings.Waiver(RULE, Optional.of(service.resource().id()), reason, by, until, Optional.of(trial.failure().name()));
    }
}
