package org.quorate.simulate.safety;

import java.util.Optional;
import org.quorate.finding.Finding;

/// A drawback of a change.
///
/// @param text    one or two sentences, such as `archive would stop.`
/// @param finding the new finding that shows it
public record Price(Kind kind, String text, Optional<Finding> finding) {

    public enum Kind {
        STOPPED_SERVICE, LOST_FENCING, REMOTE_WATCHDOG, WRONG_HOST, ERROR, WORSE_FAILURE, GOAL, SCENARIO, ERASED_FACT, CONDITION,
        OUTDATED_SCENARIO, SLOWER_RECOVERY, NEW_PLACE
    }

    Price(Kind kind, String text) {
        this(kind, text, Optional.empty());
    }

    public boolean isUnsafe() {
        return kind != Kind.CONDITION && kind != Kind.OUTDATED_SCENARIO && kind != Kind.SLOWER_RECOVERY;
    }

    /// Returns the line that the command and the window show.
    public String line() {
        return switch (kind) {
            case CONDITION -> "New condition: ";
            case OUTDATED_SCENARIO -> "Manual work: ";
            case SLOWER_RECOVERY -> "Slower afterwards: ";
            default -> "Unsafe: ";
        } + text;
    }
}
