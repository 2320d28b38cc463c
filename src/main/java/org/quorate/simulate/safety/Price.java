package org.quorate.simulate.safety;

import java.util.Optional;
import org.quorate.finding.Finding;

/// One reason why a change is unsafe.
///
/// @param text    one or two sentences, such as `archive would stop.`
/// @param finding the new finding that shows it
public record Price(Kind kind, String text, Optional<Finding> finding) {

    public enum Kind {
        STOPPED_SERVICE, LOST_FENCING, REMOTE_WATCHDOG, WRONG_HOST, ERROR, WORSE_FAILURE, GOAL, SCENARIO, ERASED_FACT, CONDITION
    }

    Price(Kind kind, String text) {
        this(kind, text, Optional.empty());
    }

    /// Returns the line that the command and the window show.
    public String line() {
        return (kind == Kind.CONDITION ? "New condition: " : "Unsafe: ") + text;
    }
}
