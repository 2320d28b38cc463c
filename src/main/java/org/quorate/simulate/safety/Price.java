package org.quorate.simulate.safety;

import java.util.Optional;
import org.quorate.finding.Finding;
import org.quorate.simulate.whatif.event.Event;

/// A drawback of a change.
///
/// @param text    one or two sentences, such as `archive would stop.`
/// @param finding the new finding that shows it
/// @param failure the failure that gets worse
public record Price(Kind kind, String text, Optional<Finding> finding, Optional<Event> failure) {

    public enum Kind {
        STOPPED_SERVICE, LOST_FENCING, REMOTE_WATCHDOG, WRONG_HOST, ERROR, WORSE_FAILURE, GOAL, SCENARIO, ERASED_FACT, CONDITION,
        OUTDATED_SCENARIO, SLOWER_RECOVERY, NEW_PLACE, MANAGED_AGAIN, REFUSED
    }

    Price(Kind kind, String text) {
        this(kind, text, Optional.empty());
    }

    Price(Kind kind, String text, Optional<Finding> finding) {
        this(kind, text, finding, Optional.empty());
    }

    public boolean isUnsafe() {
        return kind != Kind.CONDITION && kind != Kind.OUTDATED_SCENARIO && kind != Kind.SLOWER_RECOVERY && kind != Kind.MANAGED_AGAIN;
    }

    /// Returns the line that the command and the window show.
    public String line() {
        return switch (kind) {
            case CONDITION -> "New condition: ";
            case OUTDATED_SCENARIO -> "Note: ";
            case SLOWER_RECOVERY -> "Slower afterwards: ";
            case MANAGED_AGAIN -> "Risk: ";
            case REFUSED -> "Not possible: ";
            default -> "Unsafe: ";
        } + text;
    }
}
