package org.quorate.cli.output;

import org.quorate.advice.recovery.RecoverySteps;
import org.quorate.analysis.Facts;
import org.quorate.simulate.StartState;
import org.quorate.simulate.found.FoundState;
import tools.jackson.core.JsonGenerator;

/// The state with which a prediction begins, for an input that has a status.
///
/// @param isAsFound false for a fresh start
/// @param facts     of the prediction
public record Beginning(FoundState found, boolean isAsFound, Facts facts) {

    /// What was found precedes the verdict.
    void printFound(TextOutput out) {
        if (isAsFound) {
            FoundText.printAll(found, RecoverySteps.of(facts), out);
        }
    }

    void printName(TextOutput out) {
        if (isAsFound) {
            out.field("Start:  ", StartState.AS_FOUND + ", after the pending actions that can succeed");
            return;
        }
        String degraded = found.entries().isEmpty() ? "" : " The CIB's status differs: " + found.headline();
        out.field("Start:  ", "%s (a fresh start).%s Use --now to start from the status.".formatted(StartState.ALL_NODES_UP, degraded));
    }

    /// The condition of a verdict without events.
    String condition() {
        if (isAsFound) {
            return found.recovery().text().isPresent() ? "After the pending actions" : "Without any event";
        }
        return found.entries().isEmpty() ? "Without any event" : "With all nodes up";
    }

    /// Whether the prediction begins with a cluster that has failed, or has actions pending.
    boolean isRecovering() {
        return isAsFound && (found.hasFailure() || found.recovery().text().isPresent());
    }

    void json(JsonGenerator json) {
        json.writeStringProperty("startState", isAsFound ? "imported" : "fresh");
        FoundJson.write(json, found);
    }
}
