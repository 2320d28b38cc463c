package org.quorate.export.pcs;

import java.util.List;
import java.util.Optional;

/// One numbered step of a change: either manual work, or functions of the change script.
record ChangeStep(Optional<ManualStep> manual, List<String> functions) {

    static ChangeStep of(ManualStep work) {
        return new ChangeStep(Optional.of(work), List.of());
    }

    String text() {
        return manual.map(ManualStep::text).orElseGet(() -> "Run the change script: " + String.join(", ", functions) + ".");
    }
}
