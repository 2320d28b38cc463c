package org.quorate.advice;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.impact.ServiceEffect;

/// One thing that goes wrong in a simulation, and that can be simulated again in a changed design.
sealed interface Symptom permits GoalSymptom, StepSymptom {

    /// The simulation in which it shows.
    ///
    /// @param outcomes those of the steps up to the decisive one
    /// @param effect   on the service; empty for a symptom of the cluster
    record Diagnosis(List<Outcome> outcomes, CauseChain cause, Optional<ServiceEffect> effect) {

        /// Whether the earlier cause is removed, which can reveal another one, or has less effect.
        boolean isProgressFrom(Diagnosis earlier) {
            return !cause.root().equals(earlier.cause.root()) || (effect.isPresent() && earlier.effect.isPresent()
                    && ServiceEffect.BY_IMPACT.compare(effect.get(), earlier.effect.get()) < 0);
        }
    }

    /// Returns a value that is equal for the same symptom in another design.
    Object key();

    /// Returns a value that is equal for the symptoms of one simulation.
    Object simulation();

    /// Explains the symptom in the design in which it was found.
    Diagnosis explain(Facts facts);

    /// Returns empty if a changed design no longer shows it. Only [Aim#symptoms] proves that it is gone.
    Optional<Diagnosis> replay(Facts changed);
}
