package org.quorate.lesson;

import org.quorate.model.Scenario;

/// The failure that a lesson simulates again after the repair.
///
/// @param verdict its result in the repaired design, as one sentence
public record Replay(Scenario scenario, String verdict) {
}
