package org.quorate.finding;

import java.util.List;
import java.util.Optional;
import org.quorate.model.ElementId;

/// Identifies the part of a configuration that a finding concerns.
///
/// @param object empty: the cluster as a whole
/// @param option the name of an option of the object, as the CIB or corosync.conf spells it; empty: the whole object, or the value alone
/// @param value  the option's value, where the option can occur several times; without an option, a name or address in the object
public record FindingTarget(Optional<ElementId> object, Optional<String> option, Optional<String> value) {

    /// The option for an operation of a resource. Its value is the operation's name.
    public static final String OPERATION = "op";

    /// Returns the first subject as a whole, or the cluster if there is no subject.
    public static FindingTarget of(List<ElementId> subjects) {
        return new FindingTarget(subjects.stream().findFirst(), Optional.empty(), Optional.empty());
    }

    /// Whether neither an option nor a value is specified.
    public boolean isWhole() {
        return option.isEmpty() && value.isEmpty();
    }
}
