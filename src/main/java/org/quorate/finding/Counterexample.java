package org.quorate.finding;

import java.util.List;
import java.util.Optional;
import org.quorate.model.ElementId;
import org.quorate.model.Settings;

/// The simulated failure behind a finding about a goal or a saved scenario.
///
/// @param risks      every service and failure that the finding covers; the first is the one that it describes
/// @param replay     the arguments of `simulate` after the design
/// @param reportedBy the finding of another rule that reports the cause
public record Counterexample(List<Risk> risks, List<String> replay, Optional<FindingId> reportedBy) {

    /// The scope of one waiver.
    ///
    /// @param service empty for a scenario
    /// @param failure the name of a failure or scenario
    /// @param label   its short form, which a waiver may use instead
    public record Risk(Optional<ElementId> service, String failure, String label) {

        public boolean isCoveredBy(Settings.Waiver waiver) {
            return service.map(waiver::covers).orElse(true) && waiver.failure().map(List.of(failure, label)::contains).orElse(true);
        }
    }
}
