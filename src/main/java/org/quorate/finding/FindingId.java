package org.quorate.finding;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.quorate.model.ElementId;

/// Identifies the same finding in two checks, even if its wording or its numbers differ. Different findings have different ids.
///
/// @param failure the failure of a missed goal; else empty
public record FindingId(String rule, Optional<String> caseId, List<ElementId> subjects, Optional<String> option, Optional<String> value,
        Optional<String> failure) {

    public FindingId {
        subjects = List.copyOf(subjects);
    }

    /// Whether the other id differs only in that some of the subjects were added, removed or replaced.
    boolean overlaps(FindingId other) {
        return !Collections.disjoint(subjects, other.subjects) && equals(other.withSubjects(subjects));
    }

    private FindingId withSubjects(List<ElementId> others) {
        return new FindingId(rule, caseId, others, option, value, failure);
    }
}
