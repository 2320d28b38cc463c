package org.quorate.advice;

import java.util.List;
import java.util.Set;
import org.quorate.simulate.safety.CheckedDesign;

/// The question that the advisor answers: how to meet the goals, to remove errors, or how to get through some steps.
sealed interface Aim permits ErrorAim, GoalAim, ScenarioAim, SurvivalAim {

    /// Returns the weaknesses of a design, in the order in which they are treated.
    ///
    /// @param settled the keys of the symptoms to leave out
    List<Weakness> weaknesses(CheckedDesign design, Set<Object> settled);

    /// Searches a changed design completely. Returns what is left of a weakness, and what the change has made worse.
    List<Symptom> symptoms(Weakness weakness, CheckedDesign before, CheckedDesign after);

    /// Says what holds after a change that leaves no such symptom.
    Promise promise(Weakness weakness, CheckedDesign before, CheckedDesign after);

    /// Whether a change that makes another failure worse is shown, marked as unsafe, when there is no better one.
    boolean allowsWorseFailures();
}
