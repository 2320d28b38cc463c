package org.quorate.analysis.values;

import java.util.List;
import java.util.Optional;
import org.quorate.model.ElementId;

/// An option whose value is not read as it is written.
///
/// @param subjects the elements that have it; empty: the cluster as a whole
/// @param owner    what has it, in words
/// @param expected what it takes
/// @param taken    what counts in its place; empty: nothing does
/// @param partly   whether that is the beginning of the value
public record Unread(List<ElementId> subjects, String owner, String option, String value, String expected, Optional<String> taken,
        boolean partly) {

    public Unread {
        subjects = List.copyOf(subjects);
    }

    /// Whether the option is one of corosync that takes 0 or 1.
    public boolean isSwitch() {
        return CorosyncNumbers.isSwitch(option);
    }
}
